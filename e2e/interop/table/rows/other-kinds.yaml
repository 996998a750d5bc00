# Istio, Traefik and OpenShift.
istio: {LoadBalancer: {hostname: null}, IstioGateway: {hosts: $ apps/a.$}, both: $ A 192.0.2.1; a.$ A 192.0.2.1}
istio-target: {IstioGateway: {target: lb.example.net, ttl: 60}, both: $ CNAME lb.example.net ttl=60}
istio-annotation: {LoadBalancer: {hostname: null}, IstioGateway: {hosts: "*", hostname: $}, both: $ A 192.0.2.1}
istio-ingress: {Ingress: {hosts: ""}, IstioGateway: {ingress: "%"}, both: $ A 192.0.2.1}
istio-external-ips:
  ClusterIP: {hostname: null, spec: {externalIPs: [203.0.113.9]}}
  IstioGateway: {}
  both: $ A 203.0.113.9
istio-elsewhere: {LoadBalancer: {hostname: null, namespace: infra}, IstioGateway: {}, both: $ A 192.0.2.1}
vs: {LoadBalancer: {hostname: null}, IstioGateway: {hosts: "*"}, VirtualService: {ttl: 60}, both: $ A 192.0.2.1 ttl=60}
vs-wildcard:
  IstioGateway: {hosts: "*.$", target: 192.0.2.1}
  VirtualService: {hosts: $ a.$}
  both: a.$ A 192.0.2.1; *.$ A 192.0.2.1
vs-target: {IstioGateway: {hosts: "*", target: 192.0.2.1}, VirtualService: {target: 203.0.113.9}, both: $ A 203.0.113.9}
vs-mesh:
  IstioGateway: {hosts: "*", target: 192.0.2.1}
  VirtualService: [{gateways: mesh}, {hosts: ok.$}]
  both: ok.$ A 192.0.2.1
vs-mesh-target: {VirtualService: {gateways: mesh, target: 203.0.113.9}, both: $ A 203.0.113.9}
vs-export:
  IstioGateway: {hosts: "*", target: 192.0.2.1, namespace: infra}
  VirtualService: [{gateways: infra/%, spec: {exportTo: [.]}}, {gateways: infra/%, hosts: ok.$}]
  both: ok.$ A 192.0.2.1
traefik: {IngressRoute: {match: Host(`$`) && PathPrefix(`/a`), ttl: 60}, both: $ A 192.0.2.1 ttl=60}
traefik-or: {IngressRoute: {match: Host(`a.$`) || HostHeader(`b.$`)}, both: a.$ A 192.0.2.1; b.$ A 192.0.2.1}
traefik-list: {IngressRoute: {match: "Host(`a.$`, `b.$`)"}, both: a.$ A 192.0.2.1; b.$ A 192.0.2.1}
traefik-no-target: {IngressRoute: [{match: Host(`$`), target: null}, {match: Host(`ok.$`)}], both: ok.$ A 192.0.2.1}
traefik-negated:
  IngressRoute: {match: "!Host(`$`)"}
  external-dns: $ A 192.0.2.1
  dnsapi: ""
  difference: negated-host
traefik-controller:
  IngressRoute: [{match: Host(`$`), controller: other}, {match: Host(`ok.$`)}]
  both: ok.$ A 192.0.2.1
traefik-tcp: {IngressRouteTCP: {match: HostSNI(`$`) || HostSNI(`*`)}, both: $ A 192.0.2.1}
traefik-udp: {IngressRouteUDP: {hostname: $}, both: $ A 192.0.2.1}
openshift: {Route: {routers: one two, ttl: 60}, both: $ CNAME one.example.net ttl=60}
openshift-second: {Route: {routers: one two, refusing: one}, both: $ CNAME two.example.net}
openshift-target: {Route: {hostname: a.$, target: 203.0.113.9}, both: $ A 203.0.113.9; a.$ A 203.0.113.9}
openshift-refused: {Route: {refusing: one, hostname: ok.$, target: 203.0.113.9}, both: ok.$ A 203.0.113.9}
