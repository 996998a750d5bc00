# Published as www.shop.example.com with the Gateway's addresses.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: team-a
  name: www
spec:
  parentRefs:
    - {namespace: ingress, name: public, sectionName: stores}
  hostnames: [www.shop.example.com]
---
# Names nothing itself, so the listener's name is used: status.shop.example.com.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: team-a
  name: status
spec:
  parentRefs:
    - {namespace: ingress, name: public, sectionName: status}
---
# A target of its own wins over the Gateway's addresses, for this route only.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: team-a
  name: cdn
  annotations:
    external-dns.kubernetes.io/target: d111111abcdef8.cloudfront.net
    external-dns.kubernetes.io/ttl: 1m
spec:
  parentRefs:
    - {namespace: ingress, name: public, sectionName: stores}
  hostnames: [cdn.shop.example.com]
