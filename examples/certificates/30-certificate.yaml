# A team asks for its name and its wildcard. The same Certificate in the namespace team-b is refused.
apiVersion: v1
kind: Namespace
metadata: {name: team-a}
---
apiVersion: v1
kind: Namespace
metadata: {name: team-b}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {namespace: team-a, name: wildcard}
spec:
  secretName: wildcard-tls
  dnsNames: [team-a.apps.example.com, "*.team-a.apps.example.com"]
  issuerRef: {kind: ClusterIssuer, name: letsencrypt}
