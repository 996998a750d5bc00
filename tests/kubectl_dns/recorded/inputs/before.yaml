# With changes.yaml as the new state, `www-v6` and `held-0` are deleted.
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: docs}
spec:
  zoneRef: {namespace: dns, name: example.com}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: CNAME
  name: 'docs.apps'
  ttl: 300
  cname: {target: www.example.com}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: www-v6}
spec:
  zoneRef: {namespace: dns, name: example.com}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: AAAA
  name: 'www'
  ttl: 300
  aaaa: {addresses: ['2001:db8::1']}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: held-0}
spec:
  zoneRef: {namespace: dns, name: held.example}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'host-0'
  ttl: 300
  a: {addresses: [192.0.2.90]}
