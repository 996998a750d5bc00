# Values of the component rfc2136. In the umbrella chart they are set below `rfc2136:`. Installed alone, this chart takes
# `global` beside them, with the same meaning and defaults as in the umbrella's values.yaml.

# Name of the objects; empty means <release>-rfc2136.
fullnameOverride: ""
# Number of pods. One works, the others wait to replace it.
replicas: 2

image:
  # Registry of this image. Empty: global.image.registry.
  registry: ""
  # Repository in the registry.
  repository: dnsapi-rfc2136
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

# CPU and memory. Measured: 85 MiB, and 2.5 KB for each RecordSet in the cluster; 320 MiB with 100,000 of them.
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
# Environment variables of the container, as in a pod, such as HTTPS_PROXY.
env: []
# ConfigMaps and Secrets with environment variables, as in a pod: [{secretRef: {name: proxy}}].
envFrom: []
# Additional volumes and their mounts, as in a pod: [{name: ca, configMap: {name: ca}}] and [{name: ca, mountPath:
# /etc/ssl/ca, readOnly: true}].
extraVolumes: []
extraVolumeMounts: []
# Additional command line arguments.
extraArgs: []

provider:
  # Install the Provider object. Turn this off in a second release. An uninstall keeps the object, because Zones refer
  # to it.
  install: true

# Settings of the controller: each key is the command line flag of the same name. null leaves the controller's default.
settings:
  # Least important level that is logged: debug, info, warning or error.
  logLevel: info
  # Serve /debug on the health port, for local callers only. It shows queues, caches, lease, tasks and recent errors.
  debugPage: false
  # ZoneClasses with this controllerName are served; default rfc2136.dns.appthrust.io/controller. Two controllers in one
  # cluster have two names, and two releases in two namespaces.
  controllerName: null
  # The Provider object that this controller implements; default rfc2136.dns.appthrust.io.
  providerName: null
  # The Provider's storage version that this controller reads; default v1alpha1.
  providerVersion: null
  # Zones that are processed at the same time, and connections for each server and key. A zone that waits for its
  # server does not count. Default: 32.
  workers: null
  # How often an unchanged zone is compared with its server, such as 10m, the default; spread by jitter.
  driftInterval: null
  # How often a zone's serial is asked for, to see edits of others soon; default 30s.
  serialInterval: null
  # Servers that identities may name: names (ns1.example.net, "*.example.net"), addresses or networks (10.0.0.0/8), each
  # with :PORT or :* if the port is not 53. Empty: all. Set it if tenants may write identities or DNSProviders.
  allowedServers: []
  # Timeout for one zone transfer. Default: 5m.
  transferTimeout: null
  # Maximum size of one zone transfer, in records and in bytes. Default: 200000 and 33554432 (32 MiB).
  maxTransferRecords: null
  maxTransferBytes: null
  # First and longest pause after a failure of a server that passes by itself; default 2s and 1m.
  retryInitial: null
  retryMax: null
  # How often keys that work, and those that failed, are checked again; default 10m and 1m.
  credentialCheckInterval: null
  credentialRetryInterval: null
  # Deletions in ten minutes that a zone may see before further ones are held: a number and a percentage of its record
  # sets, both must be passed; default 100 and 50. 0 turns the guard off.
  maxDeleteCount: null
  maxDeletePercent: null
  # Namespaces in which identities have their keys: only there an Rfc2136Identity is accepted. The controller gets a Role to read Secrets in these alone.
  secretNamespaces: []
