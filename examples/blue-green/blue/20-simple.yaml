# The record before the move: one address, no routing policy.
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: shop
  name: www
spec:
  zoneRef: {name: shop}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: www
  ttl: 60
  a:
    addresses: [192.0.2.1]
