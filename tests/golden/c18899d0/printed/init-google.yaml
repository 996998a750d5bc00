# dnsapi init example.com --provider google --google-project dns-project --owner team-a --pipeline
---
apiVersion: v1
kind: Namespace
metadata:
  name: dns-platform
---
apiVersion: google.dns.appthrust.io/v1alpha1
kind: GoogleIdentity
metadata:
  namespace: dns-platform
  name: example.com-122db4
spec:
  projectID: dns-project
  visibility: Public
  credentials:
    runtime: {}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata:
  namespace: dns-platform
  name: example.com-122db4
spec:
  provider:
    name: google.dns.appthrust.io
    version: v1alpha1
  controllerName: google.dns.appthrust.io/controller
  identityRef:
    name: example.com-122db4
  parameters:
    zoneCreationPolicy: Create
    zoneDeletionPolicy: Retain
    sameNameZonePolicy: Deny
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
    name: google.dns.appthrust.io
    version: v1alpha1
  zoneClassRef:
    name: example.com-122db4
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
