# Three AWS accounts, three objects, one deployment. Each finds the hosted zones of its account below its domain filter
# and adopts them; nothing is created or deleted at AWS. Needs the chart's value sources.managed.enabled.
apiVersion: externaldns.k8s.io/v1alpha1
kind: ClusterDNSProvider
metadata:
  name: prod
spec:
  type: aws
  protection: {}
  config:
    aws-assume-role: arn:aws:iam::111122223333:role/external-dns
  domainFilter:
    include: [prod.example.com]
    exclude: [internal.prod.example.com]
  allowedNamespaces:
    selector:
      matchLabels: {dns.example.com/publishes: "true"}
  allowedRecords: {}
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: ClusterDNSProvider
metadata:
  name: internal
spec:
  type: aws
  protection: {}
  config:
    aws-assume-role: arn:aws:iam::444455556666:role/external-dns
    aws-assume-role-external-id: internal-dns
  domainFilter:
    include: [internal.prod.example.com]
  allowedNamespaces:
    selector:
      matchLabels: {dns.example.com/publishes: "true"}
  allowedRecords: {}
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: ClusterDNSProvider
metadata:
  name: staging
spec:
  type: aws
  protection: {}
  config:
    aws-assume-role: arn:aws:iam::777788889999:role/external-dns
    aws-region: eu-central-1
  domainFilter:
    include: [staging.example.com]
  policy: upsert-only
  defaults:
    ttl: 60
  allowedNamespaces:
    selector:
      matchLabels: {dns.example.com/publishes: "true"}
  allowedRecords:
    # Wildcards too, which the default does not grant.
    name: {pattern: "\\*|(\\*\\.)?[a-z0-9.-]+"}
    types: [A, AAAA, CNAME, TXT]
