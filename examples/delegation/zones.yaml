# The company's zone is on a DNS server, and team-a has its own zone at Route 53. Apply this in any order.
# It needs the ZoneClass `inside` of examples/rfc2136, and a Route 53 ZoneClass `public` that allows Zones of team-a.
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata:
  namespace: dns-platform
  name: example-org
spec:
  domainName: example.org
  protection: {}
  zoneClassRef: {name: inside}
  provider: {name: rfc2136.dns.appthrust.io, version: v1alpha1}
  allowedRecordSets:
    - namespaces:
        selector:
          matchLabels:
            kubernetes.io/metadata.name: team-a
      records:
        - name: {pattern: team-a}
          types: [NS]
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata:
  namespace: team-a
  name: team-a-example-org
spec:
  domainName: team-a.example.org
  protection: {}
  zoneClassRef: {namespace: dns-platform, name: public}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
---
# The RecordSet belongs to the parent Zone, so it names the parent's Provider.
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: team-a
  name: delegation
spec:
  zoneRef: {namespace: dns-platform, name: example-org}
  provider: {name: rfc2136.dns.appthrust.io, version: v1alpha1}
  type: NS
  name: team-a
  ttl: 300
  ns:
    fromZone: {name: team-a-example-org}
