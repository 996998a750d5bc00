# One pipeline for a Zone that exists: everything below shop.example.com goes there.
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata:
  namespace: dns-platform
  name: shop
spec:
  domainName: shop.example.com
  protection: {}
  zoneClassRef: {name: public}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  allowedRecordSets:
    - namespaces:
        selector:
          matchLabels: {dns.example.com/publishes: "true"}
      records:
        # The apex, wildcards and hosts, but no name with an underscore, such as _acme-challenge.
        - name: {pattern: "[@*a-z0-9.-]+"}
          types: [A, AAAA, CNAME]
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: ClusterDNSProvider
metadata:
  name: shop
spec:
  type: dns-api
  zones:
    refs:
      - {namespace: dns-platform, name: shop}
