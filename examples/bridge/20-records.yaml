apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: bridge-platform
  name: www
spec:
  zoneRef: {name: example-net}
  provider: {name: bridge.dns.appthrust.io, version: v1alpha1}
  type: A
  name: www
  ttl: 300
  a:
    addresses: [192.0.2.10]
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: bridge-platform
  name: shop
spec:
  zoneRef: {name: example-net}
  provider: {name: bridge.dns.appthrust.io, version: v1alpha1}
  type: CNAME
  name: shop
  ttl: 300
  cname:
    target: shop.example.org
---
# Write text without quotes. The identity says whether the provider needs them.
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: bridge-platform
  name: note
spec:
  zoneRef: {name: example-net}
  provider: {name: bridge.dns.appthrust.io, version: v1alpha1}
  type: TXT
  name: note
  ttl: 3600
  txt:
    values: [published by dnsapi]
