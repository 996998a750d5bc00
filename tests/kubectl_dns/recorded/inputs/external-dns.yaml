apiVersion: apps/v1
kind: Deployment
metadata: {namespace: dns, name: external-dns}
spec:
  template:
    spec:
      containers:
      - name: external-dns
        image: registry.k8s.io/external-dns/external-dns:v0.19.0
        args: [--provider=aws, --source=ingress, --domain-filter=old.example, --txt-owner-id=old, --policy=sync]
