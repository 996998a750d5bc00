# dnsapi migrate external-dns --zone dns-platform/example.com, for ExternalDNS with --provider=aws --aws-zone-type=public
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
    - example.com
  managedRecordTypes:
  - A
  - AAAA
  - CNAME
  defaults:
    ttl: 300
  config:
    aws-zone-type: public
  zones:
    refs:
    - namespace: dns-platform
      name: example.com
