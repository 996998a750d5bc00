# The platform team's Zone. examples/quickstart explains the identity and the class.
apiVersion: v1
kind: Namespace
metadata: {name: dns-platform}
---
apiVersion: route53.dns.appthrust.io/v1alpha1
kind: Route53Identity
metadata: {namespace: dns-platform, name: main-account}
spec:
  accountID: "123456789012"
  region: us-east-1
  credentials:
    runtime: {}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata: {namespace: dns-platform, name: apps}
spec:
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  controllerName: route53.dns.appthrust.io/controller
  identityRef: {name: main-account}
  parameters: {}
  allowedZones:
    namespaces:
      from: Same
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata:
  namespace: dns-platform
  name: apps
spec:
  domainName: apps.example.com
  protection: {}
  zoneClassRef: {name: apps}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  allowedRecordSets:
    # Certificates for team-a.apps.example.com and all names below it, including wildcards.
    - namespaces:
        selector:
          matchLabels: {kubernetes.io/metadata.name: team-a}
      records:
        - name: {pattern: '_acme-challenge\.([a-z0-9-]+\.)*team-a'}
          types: [TXT]
    - namespaces:
        selector:
          matchLabels: {kubernetes.io/metadata.name: team-b}
      records:
        - name: {pattern: '_acme-challenge\.([a-z0-9-]+\.)*team-b'}
          types: [TXT]
