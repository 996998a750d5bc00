# Two aliases and a text in the public zone, and an address in the private one.
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: azure-app, name: apex}
spec:
  zoneRef: {name: shop}
  provider: {name: azure.dns.appthrust.io, version: v1alpha1}
  type: A
  name: "@"
  options:
    alias:
      resourceID: /subscriptions/22222222-2222-2222-2222-222222222222/resourceGroups/web/providers/Microsoft.Network/publicIPAddresses/ingress
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: azure-app, name: www}
spec:
  zoneRef: {name: shop}
  provider: {name: azure.dns.appthrust.io, version: v1alpha1}
  type: CNAME
  name: www
  options:
    alias:
      resourceID: /subscriptions/22222222-2222-2222-2222-222222222222/resourceGroups/web/providers/Microsoft.Network/trafficManagerProfiles/shop
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: azure-app, name: spf}
spec:
  zoneRef: {name: shop}
  provider: {name: azure.dns.appthrust.io, version: v1alpha1}
  type: TXT
  name: "@"
  ttl: 3600
  txt:
    values: ["v=spf1 -all"]
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: azure-app, name: db}
spec:
  zoneRef: {name: internal}
  provider: {name: azure.dns.appthrust.io, version: v1alpha1}
  type: A
  name: db
  ttl: 60
  a:
    addresses: [10.0.0.5]
