# The template adds t.$, the annotation hostname is ignored, and only the Gateway apps/outer counts.
combined: {Ingress: {hostname: a.$}, both: $ A 192.0.2.1; t.$ A 192.0.2.1}
ignored-names: {LoadBalancer: {internal-hostname: in.$}, both: t.$ A 192.0.2.1}
gateway-name:
  Gateway:
    - {at: 192.0.2.2}
    - {name: outer}
    - {name: outer, namespace: infra, at: 192.0.2.3, listeners: [{allowedRoutes: {namespaces: {from: All}}}]}
  HTTPRoute: {parents: [{}, {name: outer}, {name: outer, namespace: infra}]}
  both: $ A 192.0.2.1; t.$ A 192.0.2.1
np-flags:
  Node:
    - {name: node-1, internal: 10.0.0.1 2001:db8::1, external: 203.0.113.1}
    - {name: node-2, internal: 10.0.0.2, external: 203.0.113.2, spec: {unschedulable: true}}
    - {name: node-3, internal: 10.0.0.3, external: 203.0.113.3, spec: {taints: [{key: karpenter.sh/disrupted, effect: NoSchedule}]}}
    - {name: node-4, internal: 10.0.0.4, external: 203.0.113.4, labels: {node.kubernetes.io/exclude-from-external-load-balancers: ""}}
  NodePort: {}
  external-dns: t.$ A 203.0.113.1 203.0.113.2 203.0.113.3 203.0.113.4; t.$ AAAA 2001:db8::1
  dnsapi: t.$ A 203.0.113.1 203.0.113.2 203.0.113.3; t.$ AAAA 2001:db8::1
  difference: unready-nodes
hl-flags: {Headless: {endpoints-type: NodeExternalIP, pods: [{}]}, both: t.$ A 203.0.113.1; t.$ AAAA 2001:db8::1}
