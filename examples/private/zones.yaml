# One domain, two answers: the internet gets the public address, and the VPC gets the private one.
apiVersion: v1
kind: Namespace
metadata:
  name: dns-split
---
apiVersion: route53.dns.appthrust.io/v1alpha1
kind: Route53Identity
metadata: {namespace: dns-split, name: main-account}
spec:
  accountID: "123456789012"
  region: us-east-1
  credentials:
    # The controller's own role. On a real cluster, add dns-split to the chart value
    # route53.settings.runtimeIdentityNamespaces.
    runtime: {}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata: {namespace: dns-split, name: public}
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
kind: ZoneClass
metadata: {namespace: dns-split, name: private}
spec:
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  controllerName: route53.dns.appthrust.io/controller
  identityRef: {name: main-account}
  parameters:
    zoneDeletionPolicy: Retain
    zoneType: Private
    vpcs:
      - {id: vpc-0a1b2c3d, region: eu-central-1}
  allowedZones:
    namespaces: {from: Same}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata: {namespace: dns-split, name: public}
spec:
  domainName: split.example.com
  protection: {}
  zoneClassRef: {name: public}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata: {namespace: dns-split, name: private}
spec:
  domainName: split.example.com
  protection: {}
  zoneClassRef: {name: private}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: dns-split, name: app-public}
spec:
  zoneRef: {name: public}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: app
  ttl: 300
  a:
    addresses: [192.0.2.10]
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: dns-split, name: app-private}
spec:
  zoneRef: {name: private}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: app
  ttl: 300
  a:
    addresses: [10.0.0.10]
