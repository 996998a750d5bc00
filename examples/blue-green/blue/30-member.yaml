# The same address as a weighted member. It waits until the simple RecordSet is deleted.
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: shop
  name: www-blue
spec:
  zoneRef: {name: shop}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: www
  setIdentifier: blue
  ttl: 60
  a:
    addresses: [192.0.2.1]
  options:
    weight: 100
