# dnsapi init example.com --provider cloudflare --all-namespaces --pipeline --cloudflare-proxied
---
apiVersion: v1
kind: Namespace
metadata:
  name: dns-platform
---
apiVersion: cloudflare.dns.appthrust.io/v1alpha1
kind: CloudflareIdentity
metadata:
  namespace: dns-platform
  name: example.com-b5cc95
spec:
  accessToken:
    secretRef:
      name: example.com-credentials
      key: token
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata:
  namespace: dns-platform
  name: example.com-b5cc95
spec:
  provider:
    name: cloudflare.dns.appthrust.io
    version: v1alpha1
  controllerName: cloudflare.dns.appthrust.io/controller
  identityRef:
    name: example.com-b5cc95
  parameters:
    zoneCreationPolicy: Create
    zoneDeletionPolicy: Retain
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
    name: cloudflare.dns.appthrust.io
    version: v1alpha1
  zoneClassRef:
    name: example.com-b5cc95
  protection: {}
  allowedRecordSets:
  - namespaces:
      selector:
        matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: Exists
    records:
    - name:
        pattern: '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*'
      types:
      - A
      - AAAA
      - CNAME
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
  config:
    cloudflare-proxied: 'true'
