# Values of the chart dnsapi. Each component's own values stand in charts/<component>/values.yaml and are set below its
# name here, for example `core.replicas: 1`.

global:
  # A readable name for this cluster, such as blue. A Zone with spec.activePassive publishes it in a TXT record while
  # this cluster is active. Empty: other clusters show a hash. With activation: Automatic, a new cluster of the same
  # name takes over.
  clusterName: ""
  image:
    # Registry and path of the images. Empty: the registry for which the chart was packaged, which `helm show chart`
    # shows, unless image.repository has a slash. A chart from a checkout has no such registry.
    registry: ""
    # Tag of all images. Empty: the chart's appVersion.
    tag: ""
  # Secrets with registry credentials: [{name: registry}].
  imagePullSecrets: []
  # Names of the service accounts by component. Default: <release>-<component>. The webhook lets these accounts write
  # finalizers, status and ledgers.
  serviceAccountNames: {}
  # Service accounts of provider controllers in other Helm releases, as namespace:name. The webhook lets them write the
  # ledger.
  extraControllerAccounts: []
  # Additional labels of all objects and pods.
  commonLabels: {}
  # Address that pods listen on. "[::]" means IPv4 and IPv6, as far as the pod has them. "0.0.0.0" means only IPv4.
  bindAddress: "[::]"
  # Set this on OpenShift, which assigns users and groups itself. It leaves out runAsUser, runAsGroup and fsGroup below.
  platformAssignsUsers: false
  # Security context of every pod.
  podSecurityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    fsGroup: 65532
    seccompProfile:
      type: RuntimeDefault
  # Security context of every container. It meets the Pod Security Standard "restricted".
  containerSecurityContext:
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities:
      drop: [ALL]
  networkPolicy:
    # Create NetworkPolicies that admit traffic only to the health port and the webhook's ports.
    enabled: true
    # Who may reach the health port, as in a NetworkPolicy: [{namespaceSelector: {…}}]. Empty: everybody. The port
    # serves only health and metrics. Kubelets always reach it.
    healthFrom: []
    egress:
      # Also restrict where pods connect to. Test it first, because the API server's port and DNS differ between
      # clusters.
      enabled: false
      # TCP ports of the API server, AWS and conversion webhooks. Use the ports of pods, not of Services. If cluster DNS
      # does not listen on port 53, add a rule below.
      ports: [443, 6443]
      # Additional egress rules, as in a NetworkPolicy.
      extra: []
  prometheusRule:
    # Create alerts for the Prometheus operator. Its CRDs must be installed.
    enabled: false
    # Labels of the PrometheusRule. Prometheus must select them.
    labels: {}
    # Address of docs/alerts.md on your Git server. Each alert links to its section there. Empty: alerts
    # only name the file.
    runbookURL: ""
  dashboards:
    # Create a ConfigMap with the Grafana dashboard.
    enabled: false
    # Labels of the ConfigMap. Grafana's sidecar must select them.
    labels:
      grafana_dashboard: "1"
  podMonitor:
    # Create PodMonitors for the Prometheus operator. Its CRDs must be installed.
    enabled: false
    # Time between two reads of the metrics.
    interval: 30s
    # Labels of the PodMonitors. Prometheus must select them.
    labels: {}
  serviceMonitor:
    # Create ServiceMonitors, each with a Service for metrics, instead of PodMonitors.
    enabled: false
    # Time between two reads of the metrics.
    interval: 30s
    # Labels of the ServiceMonitors. Prometheus must select them.
    labels: {}

rbac:
  # Add RBAC permissions on RecordSets to the default roles admin, edit and view, so that application teams can publish
  # names. These roles may read Zones and ZoneClasses, but not write them.
  aggregateToDefaultRoles: true
  # Let the role admin write Zones too. Use this if namespaces have their own zones.
  zonesForAdmins: false
  # Create the ClusterRole <release>-platform for owners of zones. It may write identities, classes, Zones and
  # pipelines. Bind it to the users who need it.
  platformRole: true

uninstall:
  # After `helm uninstall`, run a Job that removes the finalizers of all dnsapi objects, so that you can delete them and
  # their namespaces. Hosted zones and records stay at the provider as unmanaged ones. The Job's pod takes the labels,
  # annotations, priority class, node selector, node affinity and tolerations of core's pods.
  release: false
  # More rules for the Job's ClusterRole. It needs `list` and `patch` on the identity kind of each provider
  # controller from another project.
  extraRules: []

# `helm test` starts a pod that sends a wrong Zone to the webhook and expects a refusal.
tests:
  # Add the test pod to the release. It is labelled and placed like the webhook's pods.
  enabled: true

core:
  # Install the core controller. A cluster must have exactly one.
  enabled: true

# Providers: generated by `python -m tools.provider_lists`; do not edit.

route53:
  # Install the Route 53 controller.
  enabled: true

cloudflare:
  # Install the Cloudflare controller.
  enabled: false

rfc2136:
  # Install the controller for DNS servers. It works with BIND, Knot DNS and PowerDNS.
  enabled: false

google:
  # Install the Google Cloud DNS controller.
  enabled: false

azure:
  # Install the Azure controller.
  enabled: false

bridge:
  # Install the bridge to webhook providers. It runs one Deployment for each entry of bridge.instances.
  enabled: false

# End of providers.

webhook:
  # Install the admission webhook. A cluster must have exactly one.
  enabled: true

sources:
  # Install the sources controller. It creates RecordSets from Gateway routes, Services and Ingresses, like ExternalDNS.
  # auto: install it if core.enabled is true. Set false if another Helm release has the sources.
  enabled: auto

acme:
  # Solve cert-manager's DNS-01 challenges with RecordSets. The webhook gets the solver, and the pods of the sources get
  # the controller. With sources.enabled=false, these pods run only that controller.
  enabled: false
  certManager:
    # Service account of cert-manager's controller, as namespace:name. It may call the solver.
    serviceAccount: cert-manager:cert-manager
