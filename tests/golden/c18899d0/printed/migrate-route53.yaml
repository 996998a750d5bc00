# dnsapi migrate external-dns --aws-account-id 123456789012, for ExternalDNS with --provider=aws --aws-zone-type=public
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: ClusterDNSProvider
metadata:
  name: external-dns
spec:
  type: aws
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
    ttl: 300
  config:
    aws-zone-type: public
    aws-account-id: '123456789012'
  protection: {}
