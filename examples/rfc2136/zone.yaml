# A zone of a BIND, Knot DNS or PowerDNS server. The Secret bind-key holds the TSIG key (docs/providers/rfc2136.md).
apiVersion: rfc2136.dns.appthrust.io/v1alpha1
kind: Rfc2136Identity
metadata:
  namespace: dns-platform
  name: bind
spec:
  server: ns1.corp.example.com
  tsig:
    keyName: dnsapi
    algorithm: hmac-sha256
    secretRef: {name: bind-key, key: secret}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata:
  namespace: dns-platform
  name: inside
spec:
  provider: {name: rfc2136.dns.appthrust.io, version: v1alpha1}
  controllerName: rfc2136.dns.appthrust.io/controller
  identityRef: {name: bind}
  parameters: {}
  allowedZones:
    namespaces:
      from: Same
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata:
  namespace: dns-platform
  name: corp-inside
spec:
  domainName: corp.example.com
  protection: {}
  zoneClassRef: {name: inside}
  provider: {name: rfc2136.dns.appthrust.io, version: v1alpha1}
  allowedRecordSets:
    - namespaces:
        selector:
          matchLabels:
            dns.example.com/publishes: "true"
      records:
        - name: {pattern: "[a-z0-9-]+"}
          types: [A, AAAA, CNAME]
    # team-a and every name below it, including wildcards, SRV names and _acme-challenge.
    - namespaces:
        selector:
          matchLabels:
            kubernetes.io/metadata.name: team-a
      records:
        - name: {pattern: '(.+\.)?team-a'}
          types: [A, AAAA, CNAME, TXT, SRV]
