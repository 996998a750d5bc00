# The Gateway API.
rt: {Gateway: {}, HTTPRoute: {hosts: $ *.$}, both: $ A 192.0.2.1; *.$ A 192.0.2.1}
rt-families: {Gateway: {at: 192.0.2.1 2001:db8::1}, HTTPRoute: {}, both: $ A 192.0.2.1; $ AAAA 2001:db8::1}
rt-host: {Gateway: {at: lb.example.net}, HTTPRoute: {ttl: 60}, both: $ CNAME lb.example.net ttl=60}
rt-mixed: {Gateway: {at: 192.0.2.1 lb.example.net}, HTTPRoute: {}, both: $ A 192.0.2.1}
rt-gateway-target: {Gateway: {target: lb.example.net}, HTTPRoute: {}, both: $ CNAME lb.example.net}
rt-gateway-ttl: {Gateway: {ttl: 60}, HTTPRoute: {}, both: $ A 192.0.2.1}
rt-gateway-name: {Gateway: {hostname: a.$}, HTTPRoute: {}, both: $ A 192.0.2.1}
rt-gateway-controller: {Gateway: {controller: other}, HTTPRoute: {}, Ingress: {hosts: ok.$}, both: ok.$ A 192.0.2.1}
rt-own-target:
  Gateway: {target: lb.example.net}
  HTTPRoute: {target: old.example.net}
  external-dns: $ CNAME lb.example.net
  dnsapi: $ CNAME old.example.net
  difference: route-target
rt-gateway-ttl:
  Gateway: {ttl: "60"}
  HTTPRoute: {}
  external-dns: $ A 192.0.2.1
  dnsapi: $ A 192.0.2.1 ttl=60
  difference: gateway-settings
rt-controller: {Gateway: {}, HTTPRoute: [{controller: other}, {hosts: ok.$}], both: ok.$ A 192.0.2.1}
rt-refused: {Gateway: {}, HTTPRoute: [{accepted: {status: "False"}}, {hosts: ok.$}], both: ok.$ A 192.0.2.1}
rt-outdated:
  Gateway: {}
  EditedRoute: {}
  external-dns: $ A 192.0.2.1
  dnsapi: ""
  difference: outdated-routes
rt-annotation: {Gateway: {}, HTTPRoute: {hostname: a.$}, both: $ A 192.0.2.1; a.$ A 192.0.2.1}
rt-annotation-outside: {Gateway: {listeners: [{hostname: $}]}, HTTPRoute: {hostname: a.$}, both: $ A 192.0.2.1}
rt-only-annotation:
  Gateway: {}
  HTTPRoute: {hostname: a.$, gateway-hostname-source: annotation-only}
  both: a.$ A 192.0.2.1
rt-only-hosts:
  Gateway: {}
  HTTPRoute: {hostname: a.$, gateway-hostname-source: defined-hosts-only}
  both: $ A 192.0.2.1
rt-only-no-hosts:
  Gateway: {listeners: [{hostname: "*.$"}]}
  HTTPRoute: [{hosts: "", gateway-hostname-source: defined-hosts-only}, {hosts: ok.$}]
  both: ok.$ A 192.0.2.1
rt-source-mistyped: {Gateway: {}, HTTPRoute: {gateway-hostname-source: hosts}, both: $ A 192.0.2.1}
rt-nohost:
  Gateway: {listeners: [{hostname: $}, {hostname: "*.$"}]}
  HTTPRoute: {hosts: ""}
  both: $ A 192.0.2.1; *.$ A 192.0.2.1
rt-nohost-ann:
  Gateway: {listeners: [{hostname: "*.$"}]}
  HTTPRoute: {hosts: "", hostname: a.$}
  both: a.$ A 192.0.2.1
rt-below-wildcard: {Gateway: {listeners: [{hostname: "*.$"}]}, HTTPRoute: {hosts: $ a.b.$}, both: a.b.$ A 192.0.2.1}
rt-narrowed: {Gateway: {listeners: [{hostname: a.$}]}, HTTPRoute: {hosts: "*.$"}, both: a.$ A 192.0.2.1}
rt-section:
  Gateway: {listeners: [{hostname: a.$}, {hostname: b.$}]}
  HTTPRoute: {hosts: "", parents: [{sectionName: l2}]}
  both: b.$ A 192.0.2.1
rt-port:
  Gateway: {listeners: [{hostname: a.$}, {hostname: b.$}]}
  HTTPRoute: {hosts: "", parents: [{port: 1}]}
  both: a.$ A 192.0.2.1
rt-gateways: {Gateway: [{}, {at: 192.0.2.2}], HTTPRoute: {parents: [{}, {name: "%-2"}]}, both: $ A 192.0.2.1 192.0.2.2}
rt-gateways-target:
  Gateway: [{}, {target: 192.0.2.2}]
  HTTPRoute: {parents: [{}, {name: "%-2"}]}
  both: $ A 192.0.2.1 192.0.2.2
rt-gateway-pending: {Gateway: [{}, {at: ""}], HTTPRoute: {parents: [{}, {name: "%-2"}]}, both: $ A 192.0.2.1}
rt-gateway-missing: {Gateway: {}, HTTPRoute: {parents: [{}, {name: missing}]}, both: $ A 192.0.2.1}
rt-allowed:
  Gateway:
    namespace: infra
    listeners:
      - {hostname: same.$}
      - {hostname: all.$, allowedRoutes: {namespaces: {from: All}}}
      - {hostname: kind.$, allowedRoutes: {namespaces: {from: All}, kinds: [{kind: GRPCRoute}]}}
      - hostname: label.$
        allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {kubernetes.io/metadata.name: apps}}}}
  HTTPRoute: {hosts: "", parents: [{namespace: infra}]}
  both: all.$ A 192.0.2.1; label.$ A 192.0.2.1
rt-set:
  Gateway: {}
  ListenerSet: {listeners: [{hostname: a.$}]}
  HTTPRoute: {hosts: "", parents: [{kind: ListenerSet}]}
  both: a.$ A 192.0.2.1
rt-set-target:
  Gateway: {target: 203.0.113.1}
  ListenerSet: {target: 203.0.113.2}
  HTTPRoute: {parents: [{kind: ListenerSet}]}
  both: $ A 203.0.113.2
rt-grpc: {Gateway: {}, GRPCRoute: {}, both: $ A 192.0.2.1}
rt-tls: {Gateway: {listeners: [{protocol: TLS, tls: {mode: Passthrough}}]}, TLSRoute: {}, both: $ A 192.0.2.1}
rt-tcp: {Gateway: {listeners: [{protocol: TCP}]}, TCPRoute: {hostname: $}, both: $ A 192.0.2.1}
rt-tcp-at-tls:
  Gateway: {listeners: [{protocol: TLS, hostname: $, tls: {mode: Passthrough}}]}
  TCPRoute: {}
  both: $ A 192.0.2.1
rt-udp: {Gateway: {listeners: [{protocol: UDP}]}, UDPRoute: {hostname: $}, both: $ A 192.0.2.1}
rt-protocol: {Gateway: {}, UDPRoute: {hostname: $}, HTTPRoute: {hosts: ok.$}, both: ok.$ A 192.0.2.1}
