# Edits, an unchanged record, and new records: in a Zone with a follower, a paused Zone and a passive one.
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: www}
spec:
  zoneRef: {namespace: dns, name: example.com}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'www'
  ttl: 300
  a: {addresses: [192.0.2.2, 192.0.2.9]}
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
metadata: {namespace: team-a, name: new}
spec:
  zoneRef: {namespace: dns, name: example.com}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: TXT
  name: 'new.apps'
  ttl: 300
  txt: {values: [hello]}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: org}
spec:
  zoneRef: {namespace: dns, name: example.org}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'www'
  ttl: 300
  a: {addresses: [192.0.2.61]}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: paused}
spec:
  zoneRef: {namespace: dns, name: paused.example}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'www'
  ttl: 300
  a: {addresses: [192.0.2.82]}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: more}
spec:
  zoneRef: {namespace: dns, name: passive.example}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'more'
  ttl: 300
  a: {addresses: [192.0.2.73]}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: gone}
spec:
  zoneRef: {namespace: dns, name: example.com}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'gone.apps'
  ttl: 300
  a: {addresses: [192.0.2.20]}
