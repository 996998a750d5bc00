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
# What zones of this class get. Delete, so that the example leaves nothing behind; Retain is what one would use at work.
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
    zoneDeletionPolicy: Delete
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
    - namespaces:
        selector:
          matchLabels:
            dns.example.com/publishes: "true"
      records:
        - name: {pattern: ".+"}
          types: [A, AAAA, TXT, CNAME, MX, CAA, NS]
