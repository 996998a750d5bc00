apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
# Both clusters use the same AWS account. On a real cluster: your own account id.
apiVersion: route53.dns.appthrust.io/v1alpha1
kind: Route53Identity
metadata:
  namespace: shop
  name: main-account
spec:
  accountID: "123456789012"
  region: us-east-1
  credentials:
    # The controller's own role. On a real cluster, add shop to the chart value
    # route53.settings.runtimeIdentityNamespaces.
    runtime: {}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata:
  namespace: shop
  name: public
spec:
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  controllerName: route53.dns.appthrust.io/controller
  identityRef: {name: main-account}
  parameters:
    zoneDeletionPolicy: Retain
  allowedZones:
    namespaces:
      from: Same
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata:
  namespace: shop
  name: shop
spec:
  domainName: shop.example.com
  protection: {}
  zoneClassRef: {name: public}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
