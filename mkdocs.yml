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
      - FAQ: faq.md
      - The local stack: quickstart.md
  - Install:
      - Install: how-to/install.md
      - Build the images: how-to/images.md
      - Zones: how-to/zones.md
      - Routes, Services and Ingresses: how-to/sources.md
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
      - Records that already exist:
          - Import a zone: how-to/import.md
          - Unmanaged records: how-to/unmanaged.md
          - Take over records: how-to/take-over.md
      - Optional parts:
          - Certificates: how-to/certificates.md
          - Traefik and OpenShift: how-to/traefik-openshift.md
          - Separate components: how-to/components.md
  - Publish:
      - An Ingress or a route: teams/ingress.md
      - Publish a record: teams/records.md
      - Mail records: teams/mail.md
      - Get a certificate: teams/certificate.md
      - When a name does not work: teams/help.md
      - More:
          - Change, move and delete records: how-to/records.md
          - Keep records: how-to/retain.md
          - DNSEndpoints: how-to/dnsendpoints.md
          - kubectl dns: how-to/kubectl-dns.md
  - Share a zone:
      - Many teams in one Zone: how-to/many-teams.md
      - Write safe rules: how-to/rules.md
      - Recipes for many teams: how-to/team-recipes.md
      - History and undo: how-to/history.md
      - The console: how-to/console.md
      - Rules:
          - Protected Zones: reference/protection.md
          - Quotas: reference/quotas.md
          - Records that stay: reference/records-that-stay.md
          - Dangling records: reference/dangling-records.md
  - Operate:
      - Monitor: how-to/monitor.md
      - Argo CD and Flux: how-to/gitops.md
      - Back up and restore: how-to/restore.md
      - Upgrade: how-to/upgrade.md
      - Roll back: how-to/rollback.md
      - Troubleshooting: troubleshooting.md
      - Uninstall: how-to/uninstall.md
      - Details:
          - Rules of a restore: reference/restore.md
          - Missing zones and CRDs: reference/missing.md
          - A busy API server: reference/busy-api-server.md
          - Ports, egress and private CAs: reference/network.md
  - Advanced:
      - Private zones: how-to/private-zones.md
      - Child zones and reverse zones: how-to/child-zones.md
      - Routing:
          - Weighted and failover records: how-to/routing.md
          - Rules of routing groups: reference/groups.md
      - DNSSEC:
          - Signed zones: how-to/dnssec.md
          - Rules of DNSSEC: reference/dnssec.md
      - A second provider:
          - The same records in several zones: how-to/followers.md
          - Change providers: how-to/change-providers.md
          - Followers: reference/followers.md
      - Several clusters:
          - Several clusters in one zone: how-to/shared-zones.md
          - Replace a cluster: how-to/replace-a-cluster.md
          - Active and passive clusters: reference/active-passive.md
  - Reference:
      - Commands: reference/commands.md
      - All kinds: reference/api.md
      - RecordSet: reference/fields/recordset.md
      - Zone: reference/fields/zone.md
      - Annotations and labels: reference/annotations.md
      - Conditions: reference/conditions.md
      - Chart values: reference/values.md
      - Metrics and logs: reference/metrics.md
      - Limits: reference/limits.md
      - Glossary: glossary.md
      - Pipelines:
          - ClusterDNSProvider: reference/fields/clusterdnsprovider.md
          - DNSProvider: reference/fields/dnsprovider.md
          - Annotations and rules of the sources: reference/sources.md
      - Classes and providers:
          - ZoneClass: reference/fields/zoneclass.md
          - Rules and limits of each provider: reference/providers.md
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
      - Details:
          - Output of kubectl dns: reference/kubectl-dns.md
          - File formats: reference/file-formats.md
          - Rare cases of certificates: reference/certificates.md
          - Edge cases: reference/edge-cases.md
  - Project:
      - Promises: reliability.md
      - Promises of single features: reference/further-promises.md
      - What is tested: reference/support.md
      - Benchmarks: benchmarks.md
      - Security: reference/security.md
      - Report a vulnerability: repository/SECURITY.md
      - Changelog: repository/CHANGELOG.md
      - Write a provider:
          - The steps: providers/write-one.md
          - Interface of a provider: reference/provider-interface.md
          - CEL: reference/cel.md
          - Python package: reference/package.md
      - For contributors:
          - Contributing: repository/CONTRIBUTING.md
          - Architecture: repository/ARCHITECTURE.md
          - Simulation: reference/simulation.md
          - Measurements: reference/measurements.md
          - Internal kinds:
              - ZoneUnit: reference/fields/internal/zoneunit.md
              - ZoneUnitSlice: reference/fields/internal/zoneunitslice.md
              - ZoneGrant: reference/fields/internal/zonegrant.md
              - ZoneHistory: reference/fields/internal/zonehistory.md
              - ZoneInventory: reference/fields/internal/zoneinventory.md
              - Provider: reference/fields/internal/provider.md
          - Internals:
              - DNSSEC: internals/dnssec.md
              - Followers: internals/followers.md
              - Active and passive clusters: internals/active_passive.md
              - Certificates: internals/acme.md
              - Quotas: internals/quotas.md
              - Deletion: internals/deletion.md
              - Why a deletion waits: internals/deletion_waits.md
              - Ownership: internals/ownership.md
              - Writes at a provider: internals/writes.md
              - Takeover: internals/takeover.md
              - Unmanaged names: internals/unmanaged_names.md
              - Restores: internals/restores.md
              - The sources: internals/sources.md
              - Many teams: internals/teams.md
              - History and undo: internals/history.md
              - Load and costs: internals/load.md
              - The plugin: internals/plugin.md
          - Decisions:
              - decisions/0001-line-length.md
              - decisions/0002-raw-bytes-in-caches.md
              - decisions/0003-ledgers-in-slices.md
              - decisions/0004-rules-in-crds.md
              - decisions/0005-writes-to-route53.md
              - decisions/0006-one-source-for-each-program.md
              - decisions/0007-cel-closures.md
              - decisions/0008-composition.md
              - decisions/0009-sources-hold.md
              - decisions/0010-rights-by-audit.md
              - decisions/0011-memory-of-large-zones.md
              - decisions/0012-late-batches.md
              - decisions/0013-what-was-tuned.md
              - decisions/0014-items-in-a-ledger-object.md
              - decisions/0015-partitions.md
              - decisions/0016-records-that-stay.md
              - decisions/0017-history.md
              - decisions/0018-protected-zones.md
              - decisions/0019-followers.md
              - decisions/0020-kubernetes-client.md
