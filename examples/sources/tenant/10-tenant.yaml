# A team publishes into the platform's Zone through a pipeline of its own. The Zone admits the team's namespace; no other
# namespace can use the pipeline, and it cannot make other namespaces' names ambiguous.
apiVersion: externaldns.k8s.io/v1alpha1
kind: DNSProvider
metadata:
  namespace: team-a
  name: ours
spec:
  type: dns-api
  zones:
    refs:
      - {namespace: dns-platform, name: team-a}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  namespace: team-a
  name: app
spec:
  rules:
    - host: app.team-a.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: app
                port: {number: 80}
