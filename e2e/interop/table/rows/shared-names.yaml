# Several objects ask for one name.
two-services: {LoadBalancer: [{}, {at: 192.0.2.2}], both: $ A 192.0.2.1 192.0.2.2}
two-ingresses: {Ingress: [{}, {at: 192.0.2.2}], both: $ A 192.0.2.1 192.0.2.2}
two-routes: {Gateway: {}, HTTPRoute: [{}, {}], both: $ A 192.0.2.1}
two-hosts:
  Ingress: [{at: b.example.net}, {at: a.example.net}]
  external-dns: $ CNAME a.example.net
  dnsapi: $ CNAME b.example.net
  difference: shared-name
two-ttls:
  LoadBalancer: [{ttl: 120}, {ttl: 60}]
  external-dns: $ A 192.0.2.1 ttl=120
  dnsapi: $ A 192.0.2.1 ttl=60
  difference: shared-name
two-families: {Ingress: {}, LoadBalancer: {at: 2001:db8::1}, both: $ A 192.0.2.1; $ AAAA 2001:db8::1}
address-and-host: {Ingress: [{}, {at: lb.example.net}], both: $ A 192.0.2.1}
host-and-address: {Ingress: [{at: lb.example.net}, {}], both: $ A 192.0.2.1}
address-and-target:
  Ingress: [{}, {target: 192.0.2.2}]
  external-dns: $ A 192.0.2.1 192.0.2.2
  dnsapi: $ A 192.0.2.2
  difference: shared-name
ing-and-svc:
  Ingress: {}
  LoadBalancer: {at: 192.0.2.2}
  external-dns: $ A 192.0.2.1
  dnsapi: $ A 192.0.2.1 192.0.2.2
  difference: shared-name
ing-and-route:
  Ingress: {}
  Gateway: {at: 192.0.2.2}
  HTTPRoute: {}
  external-dns: $ A 192.0.2.1
  dnsapi: $ A 192.0.2.1 192.0.2.2
  difference: shared-name
ing-and-crd:
  Ingress: {}
  DNSEndpoint: {records: $ A 192.0.2.2}
  external-dns: $ A 192.0.2.1
  dnsapi: $ A 192.0.2.1 192.0.2.2
  difference: shared-name
# Each namespace gets a RecordSet, and only one of them gets the name.
two-namespaces:
  Ingress: [{}, {namespace: infra, at: 192.0.2.2}]
  external-dns: $ A 192.0.2.1 192.0.2.2
  dnsapi: $ A 192.0.2.1; $ A 192.0.2.2
  difference: shared-name
  preview: Blocked  # for the other RecordSet
