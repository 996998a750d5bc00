apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: google-app
  name: www
spec:
  zoneRef: {name: example-org}
  provider: {name: google.dns.appthrust.io, version: v1alpha1}
  type: A
  name: www
  ttl: 300
  a:
    addresses: [192.0.2.10]
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: google-app
  name: shop
spec:
  zoneRef: {name: example-org}
  provider: {name: google.dns.appthrust.io, version: v1alpha1}
  type: CNAME
  name: shop
  ttl: 300
  cname:
    target: shop.example.net
---
# Write text without quotes. The controller adds them.
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: google-app
  name: spf
spec:
  zoneRef: {name: example-org}
  provider: {name: google.dns.appthrust.io, version: v1alpha1}
  type: TXT
  name: "@"
  ttl: 3600
  txt:
    values: [v=spf1 -all]
