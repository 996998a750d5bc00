# dnsapi init example.com --provider bridge --webhook-instance home --witness _dnsapi/TXT --owner team-a --pipeline
---
apiVersion: v1
kind: Namespace
metadata:
  name: dns-platform
---
apiVersion: bridge.dns.appthrust.io/v1alpha1
kind: BridgeIdentity
metadata:
  namespace: dns-platform
  name: example.com-a68004
spec:
  instance: home
  zones:
  - domain: example.com
    witness:
      name: _dnsapi
      type: TXT
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata:
  namespace: dns-platform
  name: example.com-a68004
spec:
  provider:
    name: bridge.dns.appthrust.io
    version: v1alpha1
  controllerName: bridge.dns.appthrust.io/home
  identityRef:
    name: example.com-a68004
  parameters: {}
  allowedZones:
    namespaces:
      from: Same
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata:
  namespace: dns-platform
  name: example.com
  annotations:
    dns.appthrust.io/list-unmanaged: 'true'
spec:
  domainName: example.com
  provider:
    name: bridge.dns.appthrust.io
    version: v1alpha1
  zoneClassRef:
    name: example.com-a68004
  protection: {}
  allowedRecordSets:
  - namespaces:
      selector:
        matchLabels:
          kubernetes.io/metadata.name: team-a
    records:
    - name:
        pattern: team-a|.*\.team-a
      types:
      - A
      - AAAA
      - CNAME
      - TXT
      - MX
      - SRV
      - CAA
      - HTTPS
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: ClusterDNSProvider
metadata:
  name: dns-platform.example.com
spec:
  type: dns-api
  zones:
    refs:
    - namespace: dns-platform
      name: example.com
  sources:
  - ingress
  - service
  - gateway-httproute
  - gateway-grpcroute
  - gateway-tlsroute
  - gateway-tcproute
  - gateway-udproute
  - crd
  rdataTypes:
  - SRV
  - PTR
  - DS
  - HTTPS
  - SVCB
  - TLSA
  - SSHFP
  - NAPTR
  - CERT
  - LOC
  - OPENPGPKEY
  - SMIMEA
  - URI
