# Each of these has another obstacle.
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: second}
spec:
  zoneRef: {namespace: dns, name: example.com}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'store.apps'
  ttl: 300
  a: {addresses: [192.0.2.9]}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: root}
spec:
  zoneRef: {namespace: dns, name: example.com}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'root'
  ttl: 300
  a: {addresses: [192.0.2.9]}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: legacy}
spec:
  zoneRef: {namespace: dns, name: example.com}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'legacy.apps'
  ttl: 300
  a: {addresses: [192.0.2.9]}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: beside}
spec:
  zoneRef: {namespace: dns, name: example.com}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: CNAME
  name: 'www'
  ttl: 300
  cname: {target: example.net}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: retired}
spec:
  zoneRef: {namespace: dns, name: example.com}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'retired.apps'
  ttl: 300
  a: {addresses: [192.0.2.9]}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: nowhere}
spec:
  zoneRef: {namespace: dns, name: absent}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'www'
  ttl: 300
  a: {addresses: [192.0.2.9]}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: team-a, name: broken}
spec:
  zoneRef: {namespace: dns, name: example.com}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'broken.apps'
  ttl: 300
  a: {addresses: [192.0.2]}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: pr-1, name: fourth}
spec:
  zoneRef: {namespace: dns, name: example.com}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  type: A
  name: 'fourth.pr-1'
  ttl: 300
  a: {addresses: [192.0.2.9]}
