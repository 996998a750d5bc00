# The namespaces web and new on the local stack, without the fields that `explain` does not read. Core, the sources and
# the Route 53 controller wrote the RecordSets' statuses, the ZoneGrants and the Events. The other statuses stand in
# for other projects; the Challenge has the message of our solver. Each uid is the object's name.
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneGrant
metadata: {namespace: web, name: dns-platform.labs.test, generation: 2}
spec:
  domainName: labs.test
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  records:
  - name: {pattern: .+}
    types: [A]
  visibility: Public
  zoneRef: {name: labs.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneGrant
metadata: {namespace: web, name: dns-platform.shop.test, generation: 5}
spec:
  deletions:
    omitted: 0
    provider: {name: route53.dns.appthrust.io, version: v1alpha1}
    records:
    - a:
        addresses: [192.0.2.5]
      deletedAt: '2026-12-31T01:00:56Z'
      dueAt: '2026-12-31T01:05:57Z'
      name: gone.web
      recordSetName: gone
      ttl: 300
      type: A
      waitsFor: {cause: DeletionDelay, needsPerson: false}
  domainName: shop.test
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  records:
  - name: {pattern: '([a-z0-9-]+\.)?web|shared'}
    types: [A, AAAA, CNAME, TXT, MX]
  visibility: Public
  zoneRef: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: new
  name: first.shop.test-a-2aac1e16e9dbc36b
  generation: 1
  annotations: {sources.dns.appthrust.io/contributors: Ingress/new/first, sources.dns.appthrust.io/hostname: first.shop.test,
    sources.dns.appthrust.io/owner-id: main, sources.dns.appthrust.io/pipeline: ClusterDNSProvider/main}
spec:
  a:
    addresses: [192.0.2.1]
  name: first
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet namespace is not allowed by the referenced Zone, observedGeneration: 1, reason: NotAllowedByZone,
    status: 'False', type: Accepted}
  - {message: RecordSet namespace is not allowed by the referenced Zone, observedGeneration: 1, reason: NotAllowedByZone,
    status: 'True', type: Stalled}
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: new, name: mine, generation: 1}
spec:
  a:
    addresses: [192.0.2.5]
  name: mine
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet namespace is not allowed by the referenced Zone, observedGeneration: 1, reason: NotAllowedByZone,
    status: 'False', type: Accepted}
  - {message: RecordSet namespace is not allowed by the referenced Zone, observedGeneration: 1, reason: NotAllowedByZone,
    status: 'True', type: Stalled}
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: web
  name: api
  generation: 1
  finalizers: [dns.appthrust.io/recordset-finalizer]
spec:
  a:
    addresses: [192.0.2.5]
  name: api.web
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet type=A name=api.web in Zone dns-platform/shop.test was accepted., observedGeneration: 1, reason: Accepted,
    status: 'True', type: Accepted}
  - {message: 'api.web.shop.test: The record set is live as it is written here.', observedGeneration: 1, reason: Programmed,
    status: 'True', type: Programmed}
  fqdn: api.web.shop.test
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: web, name: api-alias, generation: 1}
spec:
  cname: {target: lb.example.net}
  name: api.web
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: CNAME
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet type=CNAME name=api.web is already allocated to RecordSet web/api. A name with a CNAME can have
      no other type., observedGeneration: 1, reason: RecordSetConflict, status: 'False', type: Accepted}
  - {message: RecordSet type=CNAME name=api.web is already allocated to RecordSet web/api. A name with a CNAME can have
      no other type., observedGeneration: 1, reason: RecordSetConflict, status: 'True', type: Reconciling}
  fqdn: api.web.shop.test
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: web, name: caa, generation: 1}
spec:
  caa:
    records:
    - {flags: 0, tag: issue, value: ca.example.net}
  name: web
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: CAA
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet type is not allowed for this RecordSet name by the referenced Zone, observedGeneration: 1, reason: NotAllowedByZone,
    status: 'False', type: Accepted}
  - {message: RecordSet type is not allowed for this RecordSet name by the referenced Zone, observedGeneration: 1, reason: NotAllowedByZone,
    status: 'True', type: Stalled}
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: web
  name: cart.shop.test-a-a32e69d65d5f0d10
  generation: 1
  annotations: {sources.dns.appthrust.io/contributors: Ingress/web/shop, sources.dns.appthrust.io/hostname: cart.shop.test,
    sources.dns.appthrust.io/owner-id: main, sources.dns.appthrust.io/pipeline: ClusterDNSProvider/main}
spec:
  a:
    addresses: [192.0.2.1]
  name: cart
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet name is not allowed by the referenced Zone, observedGeneration: 1, reason: NotAllowedByZone, status: 'False',
    type: Accepted}
  - {message: RecordSet name is not allowed by the referenced Zone, observedGeneration: 1, reason: NotAllowedByZone, status: 'True',
    type: Stalled}
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: web, name: full, generation: 1}
spec:
  a:
    addresses: [192.0.2.5]
  name: full.web.shop.test
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet name is not allowed by the referenced Zone. spec.name is relative to the Zone; for full.web.shop.test
      write full.web, observedGeneration: 1, reason: NotAllowedByZone, status: 'False', type: Accepted}
  - {message: RecordSet name is not allowed by the referenced Zone. spec.name is relative to the Zone; for full.web.shop.test
      write full.web, observedGeneration: 1, reason: NotAllowedByZone, status: 'True', type: Stalled}
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: web
  name: good.web.shop.test-a-00ce8174854f8cd3
  generation: 1
  annotations: {sources.dns.appthrust.io/contributors: DNSEndpoint/web/records, sources.dns.appthrust.io/hostname: good.web.shop.test,
    sources.dns.appthrust.io/owner-id: main, sources.dns.appthrust.io/pipeline: ClusterDNSProvider/main}
  finalizers: [dns.appthrust.io/recordset-finalizer]
spec:
  a:
    addresses: [192.0.2.7]
  name: good.web
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet type=A name=good.web in Zone dns-platform/shop.test was accepted., observedGeneration: 1, reason: Accepted,
    status: 'True', type: Accepted}
  - {message: 'good.web.shop.test: The record set is live as it is written here.', observedGeneration: 1, reason: Programmed,
    status: 'True', type: Programmed}
  fqdn: good.web.shop.test
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: web
  name: legacy.web.shop.test-a-f2d45fe1f086522b
  generation: 1
  annotations: {sources.dns.appthrust.io/contributors: Ingress/web/legacy, sources.dns.appthrust.io/hostname: legacy.web.shop.test,
    sources.dns.appthrust.io/owner-id: main, sources.dns.appthrust.io/pipeline: ClusterDNSProvider/main}
  finalizers: [dns.appthrust.io/recordset-finalizer]
spec:
  a:
    addresses: [192.0.2.1]
  name: legacy.web
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet type=A name=legacy.web in Zone dns-platform/shop.test was accepted., observedGeneration: 1, reason: Accepted,
    status: 'True', type: Accepted}
  - {message: 'Route 53 already has A (value not shown), which no RecordSet of this Zone owns. The Zone is protected: to
      adopt it, ask its owner for the annotation dns.appthrust.io/allow-adoption: "true". The Zone''s owner can take it
      over for this RecordSet with `kubectl dns take-over`.', observedGeneration: 1, reason: ProviderConflict, status: 'False',
    type: Programmed}
  - {message: 'Route 53 already has A (value not shown), which no RecordSet of this Zone owns. The Zone is protected: to
      adopt it, ask its owner for the annotation dns.appthrust.io/allow-adoption: "true". The Zone''s owner can take it
      over for this RecordSet with `kubectl dns take-over`.', observedGeneration: 1, reason: ProviderConflict, status: 'True',
    type: Stalled}
  fqdn: legacy.web.shop.test
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: web
  name: moved
  generation: 1
  annotations: {}
spec:
  a:
    addresses: [192.0.2.5]
  name: moved.web
  provider: {name: rfc2136.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: 'spec.provider.name is rfc2136.dns.appthrust.io, but the Zone uses Provider route53.dns.appthrust.io.', observedGeneration: 1,
    reason: ProviderMismatch, status: 'False', type: Accepted}
  - {message: 'spec.provider.name is rfc2136.dns.appthrust.io, but the Zone uses Provider route53.dns.appthrust.io.', observedGeneration: 1,
    reason: ProviderMismatch, status: 'True', type: Stalled}
  fqdn: moved.web.shop.test
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: web
  name: old
  generation: 1
  finalizers: [dns.appthrust.io/recordset-finalizer]
spec:
  a:
    addresses: [192.0.2.5]
  name: old.web
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet type=A name=old.web in Zone dns-platform/shop.test was accepted., observedGeneration: 1, reason: Accepted,
    status: 'True', type: Accepted}
  - {message: 'Route 53 already has A (value not shown), which no RecordSet of this Zone owns. The Zone is protected: to
      adopt it, ask its owner for the annotation dns.appthrust.io/allow-adoption: "true". The Zone''s owner can take it
      over for this RecordSet with `kubectl dns take-over`.', observedGeneration: 1, reason: ProviderConflict, status: 'False',
    type: Programmed}
  - {message: 'Route 53 already has A (value not shown), which no RecordSet of this Zone owns. The Zone is protected: to
      adopt it, ask its owner for the annotation dns.appthrust.io/allow-adoption: "true". The Zone''s owner can take it
      over for this RecordSet with `kubectl dns take-over`.', observedGeneration: 1, reason: ProviderConflict, status: 'True',
    type: Stalled}
  fqdn: old.web.shop.test
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: web, name: shared, generation: 1}
spec:
  a:
    addresses: [192.0.2.5]
  name: shared
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet type=A name=shared is already allocated to RecordSet other/shared., observedGeneration: 1, reason: RecordSetConflict,
    status: 'False', type: Accepted}
  - {message: RecordSet type=A name=shared is already allocated to RecordSet other/shared., observedGeneration: 1, reason: RecordSetConflict,
    status: 'True', type: Stalled}
  fqdn: shared.shop.test
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: web
  name: twice
  generation: 1
  finalizers: [dns.appthrust.io/recordset-finalizer]
spec:
  a:
    addresses: [192.0.2.5]
  name: twice.labs.test
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: labs.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet type=A name=twice.labs.test in Zone dns-platform/labs.test was accepted., observedGeneration: 1,
    reason: Accepted, status: 'True', type: Accepted}
  - {message: 'twice.labs.test.labs.test: The record set is live as it is written here.', observedGeneration: 1, reason: Programmed,
    status: 'True', type: Programmed}
  fqdn: twice.labs.test.labs.test
  observedGeneration: 1
  warnings:
  - {message: 'spec.name is relative to the Zone, so this is twice.labs.test.labs.test; for twice.labs.test write twice',
    reason: LikelyMistake}
  zone:
    ref: {name: labs.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata:
  namespace: web
  name: www.web.shop.test-a-4cde9dd04b92bfb4
  generation: 1
  annotations: {sources.dns.appthrust.io/contributors: Ingress/web/shop, sources.dns.appthrust.io/hostname: www.web.shop.test,
    sources.dns.appthrust.io/owner-id: main, sources.dns.appthrust.io/pipeline: ClusterDNSProvider/main}
  finalizers: [dns.appthrust.io/recordset-finalizer]
spec:
  a:
    addresses: [192.0.2.1]
  name: www.web
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: shop.test, namespace: dns-platform}
status:
  conditions:
  - {message: RecordSet type=A name=www.web in Zone dns-platform/shop.test was accepted., observedGeneration: 1, reason: Accepted,
    status: 'True', type: Accepted}
  - {message: 'www.web.shop.test: The record set is live as it is written here.', observedGeneration: 1, reason: Programmed,
    status: 'True', type: Programmed}
  fqdn: www.web.shop.test
  observedGeneration: 1
  zone:
    ref: {name: shop.test, namespace: dns-platform}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: web, name: zn, generation: 1}
spec:
  a:
    addresses: [192.0.2.5]
  name: zn.web
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  ttl: 300
  type: A
  zoneRef: {name: shop-test, namespace: dns-platform}
status:
  conditions:
  - {message: 'Zone dns-platform/shop-test does not exist. If spec.zoneRef is misspelt, delete this RecordSet and create
      it again: the field cannot be changed.', observedGeneration: 1, reason: ZoneNotResolved, status: Unknown, type: Accepted}
  - {message: 'Zone dns-platform/shop-test does not exist. If spec.zoneRef is misspelt, delete this RecordSet and create
      it again: the field cannot be changed.', observedGeneration: 1, reason: ZoneNotResolved, status: 'True', type: Reconciling}
  observedGeneration: 1
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {namespace: new, name: first, generation: 1, uid: first}
spec:
  rules:
  - {host: first.shop.test}
status:
  loadBalancer:
    ingress:
    - {ip: 192.0.2.1}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {namespace: web, name: lab, generation: 1, uid: lab}
spec:
  rules:
  - {host: try.labs.test}
status:
  loadBalancer:
    ingress:
    - {ip: 192.0.2.1}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {namespace: web, name: legacy, generation: 1, uid: legacy}
spec:
  rules:
  - {host: legacy.web.shop.test}
status:
  loadBalancer:
    ingress:
    - {ip: 192.0.2.1}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  namespace: web
  name: pinned
  generation: 1
  annotations: {external-dns.kubernetes.io/cluster-provider: mian}
  uid: pinned
spec:
  rules:
  - {host: pinned.web.shop.test}
status:
  loadBalancer:
    ingress:
    - {ip: 192.0.2.1}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {namespace: web, name: shop, generation: 1, uid: shop}
spec:
  rules:
  - {host: www.web.shop.test}
  - {host: cart.shop.test}
  - {host: www.shop.example}
status:
  loadBalancer:
    ingress:
    - {ip: 192.0.2.1}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {namespace: web, name: site, generation: 1, uid: site}
spec:
  rules:
  - {host: site.web.shop.test}
  - {host: store.shop.test}
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  namespace: web
  name: cache
  annotations: {external-dns.kubernetes.io/hostname: cache.web.shop.test}
  uid: cache
spec: {type: ClusterIP, clusterIP: 10.255.255.247}
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  namespace: web
  name: db
  annotations: {external-dns.kubernetes.io/hostname: db.web.shop.test}
  uid: db
spec: {type: LoadBalancer, clusterIP: 10.255.255.60}
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata: {namespace: web, name: plain, uid: plain}
spec: {type: ClusterIP, clusterIP: 10.255.255.211}
status:
  loadBalancer: {}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: web, name: blog, generation: 1, uid: blog}
spec:
  hostnames: [blog.web.shop.test]
  parentRefs:
  - {group: gateway.networking.k8s.io, kind: Gateway, name: public, namespace: gateways}
  rules:
  - matches:
    - path: {type: PathPrefix, value: /}
status:
  parents:
  - conditions:
    - {lastTransitionTime: '2026-01-01T00:00:00Z', message: No listener admits this namespace, reason: NotAllowedByListeners,
      status: 'False', type: Accepted}
    controllerName: example.net/gateways
    parentRef: {group: gateway.networking.k8s.io, kind: Gateway, name: public, namespace: gateways}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {namespace: web, name: docs, generation: 1, uid: docs}
spec:
  hostnames: [docs.web.shop.test]
  parentRefs:
  - {group: gateway.networking.k8s.io, kind: Gateway, name: public}
  rules:
  - matches:
    - path: {type: PathPrefix, value: /}
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: DNSEndpoint
metadata: {namespace: web, name: records, generation: 1, uid: records}
spec:
  endpoints:
  - dnsName: good.web.shop.test
    recordType: A
    targets: [192.0.2.7]
  - dnsName: bad.web.shop.test
    recordType: A
    targets: [192.0.2.300]
  - dnsName: good.web.shop.test
    recordType: MX
    targets: [mail.example.net]
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {namespace: web, name: www, generation: 1, uid: www}
spec:
  dnsNames: [www.web.shop.test]
  issuerRef: {kind: ClusterIssuer, name: acme}
  secretName: www
status:
  conditions:
  - {message: Issuing certificate as Secret does not exist, reason: DoesNotExist, status: 'False', type: Ready}
---
apiVersion: acme.cert-manager.io/v1
kind: Challenge
metadata: {namespace: web, name: www-1-2-3, generation: 1, uid: www-1-2-3}
spec:
  dnsName: www.web.shop.test
  issuerRef: {kind: ClusterIssuer, name: acme}
  key: abc
  solver:
    dns01:
      webhook: {groupName: acme.dns.appthrust.io, solverName: recordset}
status: {processing: true, reason: 'Zone dns-platform/shop.test does not allow namespace web the TXT record _acme-challenge.www.web.shop.test.
    Ask the Zone''s owner for this rule in spec.allowedRecordSets: {namespaces: {selector: {matchLabels: {kubernetes.io/metadata.name:
    ''web''}}}, records: [{name: {pattern: ''_acme-challenge\.www\.web''}, types: [TXT]}]}', state: pending}
---
apiVersion: v1
kind: Event
metadata: {namespace: new, name: first.18f630ce5e5be208}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T00:59:24.085568Z'
type: Warning
reason: NotAllowedByZone
message: 'RecordSet first.shop.test-a-2aac1e16e9dbc36b (A first) is not Accepted: RecordSet namespace is not allowed by
  the referenced Zone'
involvedObject: {kind: Ingress, name: first, uid: first}
---
apiVersion: v1
kind: Event
metadata: {namespace: web, name: blog.18f630e5fcd7a9c6}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T01:01:05.528728Z'
type: Warning
reason: RouteNotAccepted
message: 'blog.web.shop.test is not published: Gateway gateways/public does not accept the route'
involvedObject: {kind: HTTPRoute, name: blog, uid: blog}
---
apiVersion: v1
kind: Event
metadata: {namespace: web, name: cache.18f630ce80098e7b}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T00:59:24.650598Z'
type: Warning
reason: NoTarget
message: 'cache.web.shop.test is not published, because this object has no address for it. A ClusterIP Service is reached
  only inside the cluster: change its type, set the annotation target, or publish its cluster address with internal-hostname'
involvedObject: {kind: Service, name: cache, uid: cache}
---
apiVersion: v1
kind: Event
metadata: {namespace: web, name: db.18f630e4d8bb34e5}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T01:01:00.627916Z'
type: Warning
reason: NoTarget
message: db.web.shop.test is not published, because this object has no address for it
involvedObject: {kind: Service, name: db, uid: db}
---
apiVersion: v1
kind: Event
metadata: {namespace: web, name: docs.18f630e5fcd8bb37}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T01:01:05.528798Z'
type: Warning
reason: RouteNotAccepted
message: 'docs.web.shop.test is not published: Gateway web/public does not accept the route'
involvedObject: {kind: HTTPRoute, name: docs, uid: docs}
---
apiVersion: v1
kind: Event
metadata: {namespace: web, name: legacy.18f630ce6ece1689}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T00:59:24.361488Z'
type: Warning
reason: ProviderConflict
message: 'RecordSet legacy.web.shop.test-a-f2d45fe1f086522b (A legacy.web) is not Programmed: Route 53 already has A (value
  not shown), which no RecordSet of this Zone owns. The Zone is protected: to adopt it, ask its owner for the annotation
  dns.appthrust.io/allow-adoption: "true". The Zone''s owner can take it over for this RecordSet with `kubectl dns take-over`.'
involvedObject: {kind: Ingress, name: legacy, uid: legacy}
---
apiVersion: v1
kind: Event
metadata: {namespace: web, name: pinned.18f630ce3db1037c}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T00:59:23.537499Z'
type: Warning
reason: PipelineNotFound
message: 'pinned.web.shop.test: an annotation names ClusterDNSProvider mian, which does not exist'
involvedObject: {kind: Ingress, name: pinned, uid: pinned}
---
apiVersion: v1
kind: Event
metadata: {namespace: web, name: records.18f630ce859af4d4}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T00:59:24.744013Z'
type: Warning
reason: InvalidTarget
message: target "192.0.2.300" is neither an IP address nor a host name
involvedObject: {kind: DNSEndpoint, name: records, uid: records}
---
apiVersion: v1
kind: Event
metadata: {namespace: web, name: records.18f630ce8946b6f5}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T00:59:24.805601Z'
type: Normal
reason: RecordSetCreated
message: ClusterDNSProvider main requests A good.web in Zone dns-platform/shop.test
involvedObject: {kind: DNSEndpoint, name: records, uid: records}
---
apiVersion: v1
kind: Event
metadata: {namespace: web, name: records.18f630ce894c1dc6}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T00:59:24.805955Z'
type: Warning
reason: InvalidRecord
message: 'good.web MX: its values do not have the form of this type'
involvedObject: {kind: DNSEndpoint, name: records, uid: records}
---
apiVersion: v1
kind: Event
metadata: {namespace: web, name: shop.18f630ce36dbc2e3}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T00:59:23.422860Z'
type: Warning
reason: NotAllowedByZone
message: 'RecordSet cart.shop.test-a-a32e69d65d5f0d10 (A cart) is not Accepted: RecordSet name is not allowed by the referenced
  Zone'
involvedObject: {kind: Ingress, name: shop, uid: shop}
---
apiVersion: v1
kind: Event
metadata: {namespace: web, name: site.18f630e6015df538}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T01:01:05.604638Z'
type: Warning
reason: IngressWithoutAddress
message: 'site.web.shop.test is not published: Ingress site has no address'
involvedObject: {kind: Ingress, name: site, uid: site}
---
apiVersion: v1
kind: Event
metadata: {namespace: web, name: site.18f630e6015e85c1}
reportingComponent: dnsapi-sources
eventTime: '2026-12-31T01:01:05.604675Z'
type: Warning
reason: IngressWithoutAddress
message: 'store.shop.test is not published: Ingress site has no address'
involvedObject: {kind: Ingress, name: site, uid: site}
