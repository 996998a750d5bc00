site_name: dnsapi
site_description: Self-service DNS for Kubernetes
docs_dir: docs
site_dir: site
strict: true
theme:
  name: material
  font: false # nothing is fetched while reading
  features: [navigation.tabs, navigation.sections, navigation.footer, navigation.top, toc.integrate, content.code.copy]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, toggle: {icon: material/weather-night, name: dark}}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, toggle: {icon: material/weather-sunny, name: light}}
extra_css: [stylesheets/manual.css]
plugins:
  - search:
      # Dots and other punctuation end a word too, so that "ttl" finds spec.ttl. tools/manual/search.py has the weights.
      separator: '[\s\-,:;!?=\[\]()"/]+|\.(?!\d)|&[lg]t;'
hooks: [docs/hooks.py]
exclude_docs: |
  /hooks.py
  __pycache__/
markdown_extensions: [admonition, tables, toc, pymdownx.superfences, pymdownx.highlight]
validation:
  omitted_files: warn
  unrecognized_links: warn
  anchors: warn
# kubectl dns names some pages by these titles: see kubectl_dns/terminal/manual.py.
nav:
  - Start:
      - What it is: index.md
      - dnsapi or ExternalDNS?: comparison.md
      - Tutorial: tutorial.md
      - How it works: concepts.md
  - Install:
      - Install: how-to/install.md
      - Build the images: how-to/images.md
      - Import existing records: how-to/import.md
      - Your DNS provider:
          - Route 53: providers/route53.md
          - Cloudflare: providers/cloudflare.md
          - Google Cloud DNS: providers/google.md
          - Azure: providers/azure.md
          - BIND, Knot DNS and PowerDNS: providers/rfc2136.md
          - Other providers: providers/bridge.md
      - Move from ExternalDNS:
          - Migrate: how-to/migrate.md
          - Flags of ExternalDNS: reference/external-dns.md
          - Differences from ExternalDNS: reference/differences.md
  - Publish:
      - An Ingress or a route: teams/ingress.md
      - Publish a record: teams/records.md
      - Mail records: teams/mail.md
      - Get a certificate: teams/certificate.md
      - When a name does not work: teams/help.md
      - kubectl dns: how-to/kubectl-dns.md
  - Run a zone:
      - Zones: how-to/zones.md
      - Many teams in one Zone: how-to/many-teams.md
      - Quotas: how-to/quotas.md
      - Choose what is published: how-to/sources.md
      - Set up cert-manager: how-to/certificates.md
      - Deletions: how-to/deletions.md
      - History and undo: how-to/history.md
      - Take over a record: how-to/take-over.md
  - Operate:
      - Monitor: how-to/monitor.md
      - Alerts: alerts.md
      - Troubleshooting: troubleshooting.md
      - Argo CD and Flux: how-to/gitops.md
      - Back up and restore: how-to/restore.md
      - Upgrade: how-to/upgrade.md
      - Uninstall: how-to/uninstall.md
      - Network and API server: reference/network.md
  - Advanced:
      - Child, reverse and private zones: how-to/child-zones.md
      - Routing policies and shared zones: how-to/routing.md
      - Signed zones: how-to/dnssec.md
      - The same records in several zones: how-to/followers.md
      - Change providers: how-to/change-providers.md
      - Replace a cluster: how-to/replace-a-cluster.md
  - Reference:
      - Commands: reference/commands.md
      - States and output: reference/kubectl-dns.md
      - When a name works: reference/verdicts.md
      - File formats: reference/file-formats.md
      - All kinds: reference/api.md
      - RecordSet: reference/fields/recordset.md
      - Zone: reference/fields/zone.md
      - Annotations and labels: reference/annotations.md
      - Conditions: reference/conditions.md
      - Chart values: reference/values.md
      - Metrics and logs: reference/metrics.md
      - Limits: reference/limits.md
      - Exact rules:
          - Teams, quotas and certificates: reference/teams.md
          - Zones, deletions and history: reference/zones.md
          - Takeovers and restores: reference/ownership.md
          - Signed zones: reference/dnssec.md
          - Followers: reference/followers.md
          - Several clusters: reference/clusters.md
      - Pipelines:
          - ClusterDNSProvider: reference/fields/clusterdnsprovider.md
          - DNSProvider: reference/fields/dnsprovider.md
          - Annotations and rules of the sources: reference/sources.md
      - Classes and providers:
          - ZoneClass: reference/fields/zoneclass.md
          - Providers compared: reference/providers.md
          - Identities:
              - Route53Identity: reference/fields/route53identity.md
              - CloudflareIdentity: reference/fields/cloudflareidentity.md
              - GoogleIdentity: reference/fields/googleidentity.md
              - AzureIdentity: reference/fields/azureidentity.md
              - Rfc2136Identity: reference/fields/rfc2136identity.md
              - BridgeIdentity: reference/fields/bridgeidentity.md
          - Fields of each provider:
              - Route 53: reference/fields/providers/route53.md
              - Cloudflare: reference/fields/providers/cloudflare.md
              - Google Cloud DNS: reference/fields/providers/google.md
              - Azure: reference/fields/providers/azure.md
              - DNS servers: reference/fields/providers/rfc2136.md
              - Webhook providers: reference/fields/providers/bridge.md
  - Project:
      - Promises: reliability.md
      - What is tested: reference/support.md
      - Benchmarks: benchmarks.md
      - Security: reference/security.md
      - Report a vulnerability: repository/SECURITY.md
      - Changelog: repository/CHANGELOG.md
  - Develop:
      - Contributing: repository/CONTRIBUTING.md
      - Architecture: repository/ARCHITECTURE.md
      - Testing: develop/testing.md
      - Write a provider: providers/write-one.md
      - CEL: reference/cel.md
      - Internals of records: develop/records.md
      - Internals of features: develop/features.md
      - Design decisions: develop/decisions.md
      - Internal kinds:
          - ZoneUnit: reference/fields/internal/zoneunit.md
          - ZoneUnitSlice: reference/fields/internal/zoneunitslice.md
          - ZoneGrant: reference/fields/internal/zonegrant.md
          - ZoneHistory: reference/fields/internal/zonehistory.md
          - ZoneInventory: reference/fields/internal/zoneinventory.md
          - Provider: reference/fields/internal/provider.md
