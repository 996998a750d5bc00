# Which AWS account, and how to act in it. On a real cluster: your own account id, and credentials for the controller
# (or a role of `assumeRoleChain`).
apiVersion: route53.dns.appthrust.io/v1alpha1
kind: Route53Identity
metadata:
  namespace: dns-platform
  name: main-account
spec:
  accountID: "123456789012"
  region: us-east-1
  credentials:
    runtime: {}
---
# What zones of this class get. With Retain, the provider keeps a zone when its Zone is deleted.
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata:
  namespace: dns-platform
  name: public
spec:
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  controllerName: route53.dns.appthrust.io/controller
  identityRef: {name: main-account}
  parameters:
    zoneDeletionPolicy: Retain
    tags:
      example: quickstart
  allowedZones:
    namespaces:
      from: Same
---
# The zone, and who may publish what in it. On a real cluster: your own domain, because AWS refuses example.com
# and all names below it.
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata:
  namespace: dns-platform
  name: quickstart
spec:
  domainName: quickstart.example.com
  protection: {}    # a deleted RecordSet's record stays for five minutes
  zoneClassRef: {name: public}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  allowedRecordSets:
    # Each labelled namespace may take unused host names.
    - namespaces:
        selector:
          matchLabels:
            dns.example.com/publishes: "true"
      records:
        - name: {pattern: "[a-z0-9-]+"}
          types: [A, AAAA, CNAME]
    # The apex decides about mail and certificates, and NS about all names below it. So these go to one team, by name.
    - namespaces:
        selector:
          matchLabels:
            kubernetes.io/metadata.name: team-a
      records:
        - name: {pattern: "@"}
          types: [A, TXT, MX, CAA]
        - name: {pattern: labs}
          types: [NS]
