# The values of one entry of `instances`, with their defaults.

# Namespaces whose identities this instance serves. Whoever may write an identity there can use the provider's
# credentials. Required.
identityNamespaces: []

# The provider's container, as provider.webhook in the chart of ExternalDNS. It gets no token of the cluster.
webhook:
  image:
    # Repository with its registry. Required.
    repository: ""
    # Tag, as a string. Required unless there is a digest.
    tag: ""
    # Digest, such as sha256:…. It replaces the tag.
    digest: ""
    # When to pull the image: IfNotPresent, Always or Never.
    pullPolicy: IfNotPresent
  # Replaces the image's entry point.
  command: []
  # Command line arguments.
  args: []
  # Environment variables, as in a pod. Their Secrets must be in the namespace of the release.
  env: []
  # ConfigMaps and Secrets with environment variables, as in a pod.
  envFrom: []
  # CPU and memory.
  resources: {}
  # Changes to global.containerSecurityContext for this container. It cannot be privileged.
  securityContext: {}
  # Port on which the provider serves the webhook protocol. The controller calls it at 127.0.0.1.
  port: 8888
  # Port of the provider's /healthz. Its name is http-webhook. ExternalDNS itself uses 7979.
  healthPort: 8080
  # As in a pod. It is merged with the default. {}: no probe.
  livenessProbe:
    httpGet: {path: /healthz, port: http-webhook}
    initialDelaySeconds: 10
    timeoutSeconds: 5
  # As in a pod. It is merged with the default. {}: no probe.
  readinessProbe:
    httpGet: {path: /healthz, port: http-webhook}
    timeoutSeconds: 5
  # As in a pod.
  startupProbe: {}
  # Mounts of this instance's extraVolumes. The container also has a writable /tmp.
  extraVolumeMounts: []

# Volumes for the provider's container, as in a pod. hostPath and service account tokens are refused.
extraVolumes: []
# Added to the component's value with the same name. The instance's entries win.
podLabels: {}
podAnnotations: {}
settings: {}
# Number of pods. null: the component's value. If that is 0, no instance has pods.
replicas: null
# Replaces the component's value with the same name. null: the component's value.
resources: null
nodeSelector: null
tolerations: null
affinity: null
