# A zone with one simple record. 20-weighted.yaml replaces that record.
apiVersion: v1
kind: Namespace
metadata:
  name: dns-routing
---
apiVersion: route53.dns.appthrust.io/v1alpha1
kind: Route53Identity
metadata: {namespace: dns-routing, name: main-account}
spec:
  accountID: "123456789012"
  region: us-east-1
  credentials:
    # The controller's own role. On a real cluster, add dns-routing to the chart value
    # route53.settings.runtimeIdentityNamespaces.
    runtime: {}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata: {namespace: dns-routing, name: public}
spec:
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  controllerName: route53.dns.appthrust.io/controller
  identityRef: {name: main-account}
  parameters:
    zoneDeletionPolicy: Retain
  allowedZones:
    namespaces: {from: Same}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata: {namespace: dns-routing, name: routing}
spec:
  domainName: routing.example.com
  protection: {}
  zoneClassRef: {name: public}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: dns-routing, name: shop}
spec:
  zoneRef: {name: routing}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: shop
  ttl: 60
  a: {addresses: [192.0.2.10]}
