# Two Zones of one domain: Route 53 answers outside, a DNS server such as BIND inside. Each pipeline publishes the routes
# of its own Gateways, so that one route has another address in each Zone, and no annotation is needed.
apiVersion: externaldns.k8s.io/v1alpha1
kind: ClusterDNSProvider
metadata:
  name: outside
spec:
  type: dns-api
  zones:
    refs:
      - {namespace: dns-platform, name: corp-outside}
  gateways:
    classNames: [external]
  # Of Services and other sources, too, no private address gets out.
  targetNetFilter:
    exclude: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, "fd00::/8"]
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: ClusterDNSProvider
metadata:
  name: inside
spec:
  type: rfc2136
  zones:
    refs:
      - {namespace: dns-platform, name: corp-inside}
  # By reference instead of by class; a label selector would do, too.
  gateways:
    refs:
      - {namespace: ingress, name: internal}
  targetNetFilter:
    include: [10.0.0.0/8]
