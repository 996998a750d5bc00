# Flags that leave something out.
namespace: {LoadBalancer: [{namespace: infra}, {hostname: ok.$}], both: ok.$ A 192.0.2.1}
label: {LoadBalancer: [{labels: {dns: "off"}}, {hostname: ok.$}], both: ok.$ A 192.0.2.1}
label-crd: {DNSEndpoint: [{labels: {dns: "off"}}, {records: ok.$ A 192.0.2.1}], both: ok.$ A 192.0.2.1}
label-gateway: {Gateway: {labels: {dns: "off"}}, HTTPRoute: {}, both: $ A 192.0.2.1}
annotation: {LoadBalancer: [{example.net/dns: "off"}, {hostname: ok.$}], both: ok.$ A 192.0.2.1}
annotation-gateway: {Gateway: {example.net/dns: "off"}, HTTPRoute: {}, both: $ A 192.0.2.1}
class: {Ingress: [{}, {hosts: ok.$, tls: tls.$, spec: {ingressClassName: public}}], both: ok.$ A 192.0.2.1}
class-annotation:
  Ingress: [{kubernetes.io/ingress.class: inner}, {hosts: ok.$, kubernetes.io/ingress.class: public}]
  both: ok.$ A 192.0.2.1
gateway-label:
  Gateway: [{}, {at: 192.0.2.2, labels: {edge: inner}}]
  HTTPRoute: {parents: [{}, {name: "%-2"}]}
  both: $ A 192.0.2.1
set-without-flag:
  Gateway: {}
  ListenerSet: {}
  HTTPRoute: {parents: [{kind: ListenerSet}]}
  external-dns: ""
  dnsapi: $ A 192.0.2.1
  difference: listener-sets
other-source: {Gateway: {}, GRPCRoute: {}, HTTPRoute: {hosts: ok.$}, both: ok.$ A 192.0.2.1}
network: {LoadBalancer: {at: 10.0.0.1 192.0.2.1}, both: $ A 192.0.2.1}
network-crd: {DNSEndpoint: {records: $ A 10.0.0.1 | 192.0.2.1}, both: $ A 192.0.2.1}
excluded: {LoadBalancer: {hostname: "in.$,a.in.$,login.$"}, both: login.$ A 192.0.2.1}
excluded-type: {LoadBalancer: {at: 192.0.2.1 2001:db8::1}, both: $ A 192.0.2.1}
router: {Route: {routers: one two}, both: $ CNAME two.example.net}
prefer-cname: {LoadBalancer: {at: ELB}, both: $ CNAME ELB}
prefer-cname-alias: {LoadBalancer: {at: ELB, alias: "true"}, both: $ A alias ELB no-health}
np-node-unready:
  Node: [{internal: 203.0.113.1}, {internal: 203.0.113.2, ready: false}]
  NodePort: {}
  external-dns: $ A 203.0.113.1 203.0.113.2
  dnsapi: $ A 203.0.113.1
  difference: unready-nodes
