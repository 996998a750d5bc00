# The platform team's namespace has the client secret, and an identity and a class for each visibility.
apiVersion: v1
kind: Namespace
metadata: {name: azure-platform}
---
apiVersion: v1
kind: Namespace
metadata: {name: azure-app}
---
apiVersion: v1
kind: Secret
metadata: {namespace: azure-platform, name: azure}
stringData:
  clientSecret: put-your-client-secret-here
---
apiVersion: azure.dns.appthrust.io/v1alpha1
kind: AzureIdentity
metadata: {namespace: azure-platform, name: public}
spec:
  tenantID: 11111111-1111-1111-1111-111111111111
  subscriptionID: 22222222-2222-2222-2222-222222222222
  clientID: 33333333-3333-3333-3333-333333333333
  resourceGroup: dns-prod
  visibility: Public
  credentials:
    secretRef: {name: azure, key: clientSecret}
---
apiVersion: azure.dns.appthrust.io/v1alpha1
kind: AzureIdentity
metadata: {namespace: azure-platform, name: private}
spec:
  tenantID: 11111111-1111-1111-1111-111111111111
  subscriptionID: 22222222-2222-2222-2222-222222222222
  clientID: 33333333-3333-3333-3333-333333333333
  resourceGroup: dns-prod
  visibility: Private
  credentials:
    secretRef: {name: azure, key: clientSecret}
---
# With Retain, the provider keeps a zone when its Zone is deleted.
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata: {namespace: azure-platform, name: azure-public}
spec:
  provider: {name: azure.dns.appthrust.io, version: v1alpha1}
  controllerName: azure.dns.appthrust.io/controller
  identityRef: {name: public}
  parameters: {zoneDeletionPolicy: Retain}
  allowedZones:
    namespaces:
      from: Selector
      selector:
        matchLabels: {kubernetes.io/metadata.name: azure-app}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata: {namespace: azure-platform, name: azure-private}
spec:
  provider: {name: azure.dns.appthrust.io, version: v1alpha1}
  controllerName: azure.dns.appthrust.io/controller
  identityRef: {name: private}
  parameters: {zoneType: Private}
  allowedZones:
    namespaces:
      from: Selector
      selector:
        matchLabels: {kubernetes.io/metadata.name: azure-app}
    domainNames: [internal.example]
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata: {namespace: azure-app, name: shop}
spec:
  domainName: shop.example
  protection: {}
  zoneClassRef: {namespace: azure-platform, name: azure-public}
  provider: {name: azure.dns.appthrust.io, version: v1alpha1}
---
# A private zone must exist already, with its links to virtual networks.
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata: {namespace: azure-app, name: internal}
spec:
  domainName: internal.example
  protection: {}
  zoneClassRef: {namespace: azure-platform, name: azure-private}
  provider: {name: azure.dns.appthrust.io, version: v1alpha1}
  adoption:
    resourceID: /subscriptions/22222222-2222-2222-2222-222222222222/resourceGroups/dns-prod/providers/Microsoft.Network/privateDnsZones/internal.example
