# dnsapi itself, installed by Flux. Replace the registry and the role. Keep Zones and RecordSets in another
# Kustomization, which depends on the one with this file.
# An Ingress also needs a Zone and a pipeline: commit the output of `kubectl dns init` there.
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata:
  namespace: flux-system
  name: dnsapi
spec:
  type: oci
  url: oci://registry.example/dns/charts
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  namespace: flux-system
  name: dnsapi-crds
spec:
  interval: 1h
  releaseName: dnsapi-crds
  targetNamespace: dns-system
  install: {createNamespace: true}
  chart:
    spec:
      chart: dnsapi-crds
      version: 0.10.0
      sourceRef: {kind: HelmRepository, name: dnsapi}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  namespace: flux-system
  name: dnsapi
spec:
  interval: 1h
  releaseName: dnsapi
  targetNamespace: dns-system
  install: {createNamespace: true}
  chart:
    spec:
      chart: dnsapi
      version: 0.10.0
      sourceRef: {kind: HelmRepository, name: dnsapi}
  dependsOn: [{name: dnsapi-crds}]
  values:
    global:
      image: {registry: registry.example/dns}
    route53:
      aws: {roleARN: "arn:aws:iam::123456789012:role/dnsapi"}
