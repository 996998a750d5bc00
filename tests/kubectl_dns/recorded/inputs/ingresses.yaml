# One Ingress changes its host, and one is new.
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {namespace: team-a, name: shop}
spec:
  rules: [{host: market.apps.example.com}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {namespace: team-a, name: fresh}
spec:
  rules: [{host: fresh.apps.example.com}, {host: blog.apps.example.com}, {host: fresh.unknown.example}]
