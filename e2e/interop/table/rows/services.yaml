# Services that need no pods or nodes.
lb: {LoadBalancer: {}, both: $ A 192.0.2.1}
lb-two: {LoadBalancer: {at: 192.0.2.2 192.0.2.1}, both: $ A 192.0.2.1 192.0.2.2}
lb-ipv6: {LoadBalancer: {at: 2001:db8::1}, both: $ AAAA 2001:db8::1}
lb-families: {LoadBalancer: {at: 192.0.2.1 2001:db8::1}, both: $ A 192.0.2.1; $ AAAA 2001:db8::1}
lb-host: {LoadBalancer: {at: lb.example.net}, both: $ CNAME lb.example.net}
lb-mixed: {LoadBalancer: {at: 192.0.2.1 lb.example.net}, both: $ A 192.0.2.1}
lb-pending: {LoadBalancer: [{at: ""}, {hostname: ok.$}], both: ok.$ A 192.0.2.1}
lb-pending-target: {LoadBalancer: {at: "", target: 203.0.113.9}, both: $ A 203.0.113.9}
lb-external-ips: {LoadBalancer: {spec: {externalIPs: [203.0.113.9]}}, both: $ A 203.0.113.9}
lb-internal:
  LoadBalancer: {internal-hostname: in.$, spec: {clusterIP: 10.255.255.2}}
  both: $ A 192.0.2.1; in.$ A 10.255.255.2
lb-internal-same:
  LoadBalancer: {internal-hostname: $, spec: {clusterIP: 10.255.255.3}}
  external-dns: $ A 10.255.255.3 192.0.2.1
  dnsapi: $ A 192.0.2.1
  difference: private-targets
lb-internal-target:
  LoadBalancer: {internal-hostname: in.$, target: 203.0.113.9}
  both: $ A 203.0.113.9; in.$ A 203.0.113.9
ci-internal: {ClusterIP: {internal-hostname: in.$, spec: {clusterIP: 10.255.255.4}}, both: in.$ A 10.255.255.4}
ci-target: {ClusterIP: {target: lb.example.net}, both: $ CNAME lb.example.net}
ci-external-ips: {ClusterIP: {spec: {externalIPs: [203.0.113.9]}}, Ingress: {hosts: ok.$}, both: ok.$ A 192.0.2.1}
en: {ExternalName: {}, both: $ CNAME lb.example.net}
en-dot: {ExternalName: {at: lb.example.net.}, both: $ CNAME lb.example.net}
en-address: {ExternalName: {at: 203.0.113.9}, both: $ A 203.0.113.9}
en-external-ips: {ExternalName: {spec: {externalIPs: [203.0.113.9]}}, both: $ A 203.0.113.9}
en-internal: {ExternalName: {hostname: null, internal-hostname: $}, both: $ CNAME lb.example.net}
en-cluster-name: {ExternalName: {at: web.apps.svc.cluster.local}, both: $ CNAME web.apps.svc.cluster.local}
# The marker of the apex would be outside the zone, so ExternalDNS writes none.
apex: {LoadBalancer: {}, both: $ A 192.0.2.1, preview: Unmarked}
