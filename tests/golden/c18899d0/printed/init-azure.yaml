# dnsapi init example.com --provider azure --azure-subscription-id 11111111-2222-3333-4444-555555555555 --azure-resource-group dns --azure-use-managed-identity --owner team-a --pipeline
---
apiVersion: v1
kind: Namespace
metadata:
  name: dns-platform
---
apiVersion: azure.dns.appthrust.io/v1alpha1
kind: AzureIdentity
metadata:
  namespace: dns-platform
  name: example.com-1d31b0
spec:
  cloud: Public
  subscriptionID: 11111111-2222-3333-4444-555555555555
  resourceGroup: dns
  visibility: Public
  credentials:
    runtime:
      type: ManagedIdentity
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata:
  namespace: dns-platform
  name: example.com-1d31b0
spec:
  provider:
    name: azure.dns.appthrust.io
    version: v1alpha1
  controllerName: azure.dns.appthrust.io/controller
  identityRef:
    name: example.com-1d31b0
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
    name: azure.dns.appthrust.io
    version: v1alpha1
  zoneClassRef:
    name: example.com-1d31b0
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
