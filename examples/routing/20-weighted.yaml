# Two weighted members. They wait until you delete the RecordSet shop; then one batch replaces its record with both.
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: dns-routing, name: shop-blue}
spec:
  zoneRef: {name: routing}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: shop
  setIdentifier: blue
  ttl: 60
  a: {addresses: [192.0.2.11]}
  options: {weight: 90}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: dns-routing, name: shop-green}
spec:
  zoneRef: {name: routing}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: shop
  setIdentifier: green
  ttl: 60
  a: {addresses: [192.0.2.12]}
  options: {weight: 10}
