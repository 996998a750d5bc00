# Weight 0 gets no traffic beside a member with another weight. The TTL must equal that of blue's member.
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: shop
  name: www-green
spec:
  zoneRef: {name: shop}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: www
  setIdentifier: green
  ttl: 60
  a:
    addresses: [192.0.2.2]
  options:
    weight: 0
