# Values of the component webhook. In the umbrella chart they are set below `webhook:`. Installed alone, this chart takes
# `global` beside them, with the same meaning and defaults as in the umbrella's values.yaml.

# Name of the objects; empty means <release>-webhook.
fullnameOverride: ""
# Number of pods. All of them serve requests. If none runs, nobody can write Zones and RecordSets.
replicas: 2

image:
  # Registry of this image. Empty: global.image.registry.
  registry: ""
  # Repository in the registry.
  repository: dnsapi-webhook
  # Tag of this image. Empty: global.image.tag, otherwise the chart's appVersion.
  tag: ""
  # Digest, such as sha256:…. It replaces the tag.
  digest: ""
  # When to pull the image: IfNotPresent, Always or Never.
  pullPolicy: IfNotPresent

serviceAccount:
  # Annotations of the service account.
  annotations: {}

# Additional labels of the pods.
podLabels: {}
# Annotations of the pods.
podAnnotations: {}
# Priority class of the pods. Empty: the cluster's default.
priorityClassName: ""
# Seconds that a pod has to finish its work when it stops.
terminationGracePeriodSeconds: 30
# Port of /healthz, /readyz and /metrics.
healthPort: 8080

# CPU and memory. The need grows with the number of RecordSets, and is highest while the pod starts.
resources:
  requests:
    cpu: 50m
    memory: 128Mi
  limits:
    memory: 512Mi

# Labels of the nodes that pods may run on.
nodeSelector: {}
# Taints that pods tolerate.
tolerations: []
# Affinity of the pods.
affinity: {}
# Topology spread constraints, such as [{topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule}].
# Without a labelSelector they apply to this component's pods. null: spread over nodes and zones if possible. []: no
# constraints.
topologySpreadConstraints: null
podDisruptionBudget:
  # Create a PodDisruptionBudget that allows one missing pod at a time.
  enabled: true
# Environment variables of the container, as in a pod.
env: []
# ConfigMaps and Secrets with environment variables, as in a pod: [{secretRef: {name: proxy}}].
envFrom: []
# Additional volumes and their mounts, as in a pod: [{name: ca, configMap: {name: ca}}] and [{name: ca, mountPath:
# /etc/ssl/ca, readOnly: true}].
extraVolumes: []
extraVolumeMounts: []
# Additional command line arguments.
extraArgs: []

# Port of the pods. The API server reaches it through the Service's port 443.
port: 9443
# Port of the solver, on the pods and the Service. It is open only with acme.enabled.
acmePort: 9444
# Run the pods in the network of their nodes, for a control plane that cannot reach pods. Each replica needs its own
# node, on which port, healthPort and acmePort are free. No NetworkPolicy protects these ports. The namespace must allow
# the Pod Security level "privileged". An update stops an old pod first, so with one replica it interrupts writes.
hostNetwork: false

tls:
  # Where the certificate comes from:
  # - `selfSigned`: The webhook creates and renews its own CA and certificate, and keeps them in a Secret.
  # - `certManager`: cert-manager issues the certificate with tls.certManager.issuerRef.
  # - `secret`: You provide a Secret of type kubernetes.io/tls.
  mode: selfSigned
  # Name of the Secret. Empty: <release>-webhook-tls. In mode secret it must exist.
  secretName: ""
  # PEM certificate of the authority that signed the certificate, in base64. Only for mode secret.
  caBundle: ""
  certManager:
    # The issuer: {kind: Issuer, name: internal} or {kind: ClusterIssuer, name: internal}.
    issuerRef: {}

# Seconds that the API server waits for a response.
timeoutSeconds: 10

# Users, groups and service accounts (system:serviceaccount:<namespace>:<name>) that may write ZoneUnits and
# ZoneUnitSlices, for restores. The webhook refuses everybody else except the controllers, whatever RBAC allows.
ledgerWriters: ["system:masters"]

# Settings of the webhook. Each is the command line flag with the same name. null: the webhook's default.
settings:
  # Least important level that is logged: debug, info, warning or error.
  logLevel: info
  # Serve /debug on the health port, for local callers only. It shows queues, caches, lease, tasks and recent errors.
  debugPage: false
  # Time that a stopping pod still serves requests, until all nodes know that it is gone. This time plus 10 seconds must be
  # shorter than terminationGracePeriodSeconds.
  drain: 5s
