# dnsapi migrate external-dns, for ExternalDNS with --provider=cloudflare --cloudflare-proxied
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: ClusterDNSProvider
metadata:
  name: external-dns
spec:
  type: cloudflare
  preview: true
  sources:
  - ingress
  - service
  policy: sync
  takeOver:
    txtOwnerId: blue
  domainFilter:
    include:
    - example.net
  managedRecordTypes:
  - A
  - AAAA
  - CNAME
  allowedNamespaces:
    selector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: Exists
  allowedRecords:
    name:
      pattern: '[^_.][^.]*(\.[^_.][^.]*)*'
    types:
    - A
    - AAAA
    - CNAME
  defaults:
    ttl: 1
  config:
    cloudflare-proxied: 'true'
  credentialsRef:
    name: external-dns-credentials
  protection: {}
