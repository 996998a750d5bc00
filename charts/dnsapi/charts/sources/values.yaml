# Values of the component sources. In the umbrella chart they are set below `sources:`. Installed alone, this chart takes
# `global` beside them, with the same meaning and defaults as in the umbrella's values.yaml.

# Name of the objects; empty means <release>-sources.
fullnameOverride: ""
# Number of pods. One works, the others wait to replace it.
replicas: 2

image:
  # Registry of this image. Empty: global.image.registry.
  registry: ""
  # Repository in the registry. The image of core also has the sources.
  repository: dnsapi-core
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

# CPU and memory. The need grows with the number of RecordSets, Ingresses, routes and Services.
resources:
  requests:
    cpu: 100m
    memory: 192Mi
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

# Create an identity, a class and Zones for each DNSProvider and ClusterDNSProvider without `zones`. The controller then
# gets the RBAC permission to create these objects in every namespace.
managed:
  enabled: false

dnsEndpoints:
  # Let teams publish records with DNSEndpoints. It adds the source `crd`, the teams' RBAC, and the CRD if the cluster
  # has none. With sources.enabled=false, the sources read only DNSEndpoints. Pipelines without spec.sources publish
  # all existing DNSEndpoints. An ExternalDNS that reads DNSEndpoints would publish them without the Zone's rules.
  enabled: false

# Kinds that the annotation target-from may read, as rules of a ClusterRole without verbs: {apiGroups:
# [networking.istio.io], resources: [gateways]}. Every team can then publish each field of these objects, in any
# namespace. Secrets are never allowed.
references: []

# Settings of the controller. Each is the command line flag with the same name, as in ExternalDNS. null: the
# controller's default.
settings:
  # Least important level that is logged: debug, info, warning or error.
  logLevel: info
  # Serve /debug on the health port, for local callers only. It shows queues, caches, lease, tasks and recent errors.
  debugPage: false
  # Kinds of sources. The controller gets RBAC permissions for these only. Choose from:
  # - Kubernetes: `service`, `ingress`
  # - Gateway API: `gateway-httproute`, `gateway-grpcroute`, `gateway-tlsroute`, `gateway-tcproute`, `gateway-udproute`
  # - Istio: `istio-gateway`, `istio-virtualservice`
  # - Others: `crd` (DNSEndpoint), `traefik-proxy`, `openshift-route`
  source: [gateway-httproute, gateway-grpcroute, gateway-tlsroute, gateway-tcproute, gateway-udproute, service, ingress]
  # Publish only source objects whose labels match this selector. Default: all.
  labelFilter: null
  # Publish only source objects whose annotations match this selector. Default: all.
  annotationFilter: null
  # Publish only routes of Gateways with this name. Default: all.
  gatewayName: null
  # Publish only routes of Gateways in this namespace. Default: all.
  gatewayNamespace: null
  # Publish only routes of Gateways whose labels match this selector. Default: all.
  gatewayLabelFilter: null
  # Publish only Routes that this router of OpenShift admits. Default: the first router that admits a Route.
  openshiftRouterName: null
  # Also read Traefik's kinds in the API group traefik.containo.us. Default: false.
  traefikEnableLegacy: null
  # Do not read Traefik's kinds in the API group traefik.io. Default: false.
  traefikDisableNew: null
  # Ignore the annotation hostname. Default: false.
  ignoreHostnameAnnotation: null
  # Go template for the DNS names of objects that have no hostname.
  fqdnTemplate: null
  # Also give the names of fqdnTemplate to objects that have a hostname. Default: false.
  combineFqdnAnnotation: null
  # Publish only addresses in these networks (CIDR). Empty: all.
  targetNetFilter: []
  # Never publish addresses in these networks (CIDR).
  excludeTargetNet: []
  # Time that records stay after their Gateway or load balancer has lost its addresses. Unless it is set, a
  # protected Zone keeps the last address of a load balancer until there is a new one. Default: 5m.
  gatewayAddressGrace: null
  # Time between two reads of target-from references that the controller may read but not watch. Default: 1m.
  targetFromPoll: null
  # Namespace for the objects that the controller creates for ClusterDNSProviders. Default: the release's namespace.
  pipelineNamespace: null
