# Values of the component @name@. In the umbrella chart they are set below `@name@:`. Installed alone, this chart
# takes `global` beside them, with the same meaning and defaults as in the umbrella's values.yaml.

# Name of the objects; empty means <release>-@name@.
fullnameOverride: ""
# Number of pods. One works, the others wait to replace it.
replicas: 2

image:
  # Registry of this image. Empty: global.image.registry.
  registry: ""
  # Repository in the registry.
  repository: dnsapi-@name@
  # Tag of this image. Empty: global.image.tag, otherwise the chart's appVersion.
  tag: ""
  # Digest, such as sha256:…. It replaces the tag.
  digest: ""
  # When to pull the image: IfNotPresent, Always or Never.
  pullPolicy: IfNotPresent

serviceAccount:
@serviceAccount.annotations@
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
healthPort: @healthPort@

@resources@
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
@groups@
provider:
  # Install the Provider object. Turn this off in a second release. An uninstall keeps the object, because Zones refer
  # to it.
  install: true

# Settings of the controller. Each is the command line flag with the same name. null: the controller's default.
settings:
  # Least important level that is logged: debug, info, warning or error.
  logLevel: info
  # Serve /debug on the health port, for local callers only. It shows queues, caches, lease, tasks and recent errors.
  debugPage: false
@settings@
