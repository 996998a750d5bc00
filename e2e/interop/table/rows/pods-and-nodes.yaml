# All rows share the nodes of the first. Pod N has the address 198.51.100.N and runs on node N.
np:
  Node:
    - {name: node-1, internal: 10.0.0.1, external: 203.0.113.1}
    - {name: node-2, internal: 10.0.0.2 2001:db8:2::2, external: 203.0.113.2}
    - {name: node-3, internal: 10.0.0.3, external: 203.0.113.3, spec: {unschedulable: true}}
    - {name: node-4, internal: 10.0.0.4}
  NodePort: {}
  both: $ A 203.0.113.1 203.0.113.2
np-public: {NodePort: {access: public}, both: $ A 203.0.113.1 203.0.113.2}
np-private: {NodePort: {access: private}, both: $ A 10.0.0.1 10.0.0.2 10.0.0.4; $ AAAA 2001:db8:2::2}
np-access-upper:
  NodePort: {access: Private, local: [{}]}
  external-dns: $ A 203.0.113.1
  dnsapi: $ A 10.0.0.1
  difference: own-annotations
np-target: {NodePort: {target: 203.0.113.9}, both: $ A 203.0.113.9}
np-local: {NodePort: {local: [{}, {ready: false}]}, both: $ A 203.0.113.1}
np-local-inside: {NodePort: {local: [{node: 4}]}, both: $ A 10.0.0.4}
np-local-unready:
  NodePort: {local: [{ready: false}]}
  external-dns: $ A 203.0.113.1
  dnsapi: ""
  difference: unready-nodes
np-local-cordoned:
  NodePort: {local: [{node: 3}]}
  external-dns: ""
  dnsapi: $ A 203.0.113.3
  difference: unready-nodes
np-internal:
  NodePort: {hostname: null, internal-hostname: $, spec: {clusterIP: 10.255.255.5}}
  external-dns: $ A 203.0.113.1 203.0.113.2
  dnsapi: $ A 10.255.255.5
  difference: node-port-internal
hl: {Headless: {ttl: 60}, both: $ A 198.51.100.1 198.51.100.2 ttl=60}
hl-names:
  Headless: {pods: [{hostname: a}, {hostname: b}]}
  both: $ A 198.51.100.1 198.51.100.2; a.$ A 198.51.100.1; b.$ A 198.51.100.2
hl-families: {Headless: {pods: [{at: 198.51.100.1 2001:db8::1}]}, both: $ A 198.51.100.1; $ AAAA 2001:db8::1}
hl-unready: {Headless: {pods: [{}, {hostname: b, ready: false}]}, both: $ A 198.51.100.1}
hl-unready-too: {Headless: {pods: [{ready: false}], spec: {publishNotReadyAddresses: true}}, both: $ A 198.51.100.1}
hl-target: {Headless: {target: 203.0.113.9, pods: [{hostname: a}]}, both: $ A 203.0.113.9}
hl-internal: {Headless: {hostname: null, internal-hostname: $}, both: $ A 198.51.100.1 198.51.100.2}
hl-second-svc: {Headless: {pods: [{hostname: a, subdomain: other}]}, both: $ A 198.51.100.1; a.$ A 198.51.100.1}
hl-pod-target:
  Headless: {pods: [{hostname: a, target: 203.0.113.50}, {}]}
  both: $ A 198.51.100.2 203.0.113.50; a.$ A 203.0.113.50
hl-pod-cname:
  Headless: {pods: [{hostname: a, target: lb.example.net}]}
  both: $ CNAME lb.example.net; a.$ CNAME lb.example.net
hl-pod-over-node: {Headless: {endpoints-type: HostIP, pods: [{target: 203.0.113.50}]}, both: $ A 203.0.113.50}
hl-external: {Headless: {endpoints-type: NodeExternalIP}, both: $ A 203.0.113.1 203.0.113.2}
hl-cordoned: {Headless: {endpoints-type: NodeExternalIP, pods: [{}, {node: 3}]}, both: $ A 203.0.113.1 203.0.113.3}
hl-hostip-ipv4: {Headless: {endpoints-type: HostIP, pods: [{hostname: a}]}, both: $ A 10.0.0.1; a.$ A 10.0.0.1}
hl-hostip:
  Headless: {endpoints-type: HostIP}
  external-dns: $ A 10.0.0.1 10.0.0.2
  dnsapi: $ A 10.0.0.1 10.0.0.2; $ AAAA 2001:db8:2::2
  difference: host-ip-families
hl-type-lower:
  Headless: {endpoints-type: hostip, pods: [{}]}
  external-dns: $ A 198.51.100.1
  dnsapi: $ A 10.0.0.1
  difference: own-annotations
hl-type-mistyped:
  Headless: {endpoints-type: Node, pods: [{}]}
  external-dns: $ A 198.51.100.1
  dnsapi: ""
  difference: invalid-values
hl-manual:
  Headless: {pods: [{manual: true}]}
  external-dns: ""
  dnsapi: $ A 198.51.100.1
  difference: endpoints-without-pods
