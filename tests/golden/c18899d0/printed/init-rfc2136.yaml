# dnsapi init example.com --provider rfc2136 --rfc2136-host 127.0.0.1 --rfc2136-tsig-keyname dnsapi --owner team-a --pipeline
---
apiVersion: v1
kind: Namespace
metadata:
  name: dns-platform
---
apiVersion: rfc2136.dns.appthrust.io/v1alpha1
kind: Rfc2136Identity
metadata:
  namespace: dns-platform
  name: example.com-22f5ad
spec:
  server: 127.0.0.1
  tsig:
    keyName: dnsapi
    algorithm: hmac-sha256
    secretRef:
      name: example.com-credentials
      key: secret
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata:
  namespace: dns-platform
  name: example.com-22f5ad
spec:
  provider:
    name: rfc2136.dns.appthrust.io
    version: v1alpha1
  controllerName: rfc2136.dns.appthrust.io/controller
  identityRef:
    name: example.com-22f5ad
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
    name: rfc2136.dns.appthrust.io
    version: v1alpha1
  zoneClassRef:
    name: example.com-22f5ad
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
