# What the chart, the CRD and the alerts need beyond the code. tools/providers/packaging.py explains the fields.
service: Azure DNS and Azure Private DNS
shortName: azid
columns: {Resource-Group: .spec.resourceGroup, Visibility: .spec.visibility}
nextStep: an AzureIdentity, a ZoneClass and a Zone (docs/providers/azure.md)
hints:
  settings.runtimeIdentityNamespaces: 'Workload identity also needs azure.workload.identity/use: "true" in podLabels.'
  settings.requestsPerSecond: Azure allows 10 writes a second. Each zone also has lower limits of its own.
metadataServers: # Azure Instance Metadata Service, for a managed identity
  169.254.169.254/32: [80]
alerts:
  TokenExpires: null # The controller renews its tokens, and cannot see when a client secret expires.
