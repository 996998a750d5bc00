# dnsapi itself, installed by Argo CD. Replace the registry and the role. Keep Zones and RecordSets in other Applications.
# An Ingress also needs a Zone and a pipeline: commit the output of `kubectl dns init` there.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  namespace: argocd
  name: dnsapi
spec:
  project: default
  destination: {name: in-cluster, namespace: dns-system}
  sources:
    - repoURL: registry.example/dns/charts
      chart: dnsapi-crds
      targetRevision: 0.10.0
    - repoURL: registry.example/dns/charts
      chart: dnsapi
      targetRevision: 0.10.0
      helm:
        valuesObject:
          global:
            image: {registry: registry.example/dns}
          route53:
            aws: {roleARN: "arn:aws:iam::123456789012:role/dnsapi"}
  syncPolicy:
    automated: {prune: true}
    syncOptions: [CreateNamespace=true, ServerSideApply=true]
    # One sync applies the CRDs and a Provider, which can be refused until the API server serves its new CRD.
    retry: {limit: 10}
