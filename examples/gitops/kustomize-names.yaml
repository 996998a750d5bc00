# How our kinds refer to each other, for kustomize: with namePrefix, nameSuffix or a renamed object, references follow.
# Add it to the kustomization.yaml that renames:
#   configurations: [kustomize-names.yaml]
# Kustomize compares names alone: a reference to a Zone of the same name in another namespace is renamed, too.
nameReference:
  - kind: Zone
    group: dns.appthrust.io
    fieldSpecs:
      - {kind: RecordSet, group: dns.appthrust.io, path: spec/zoneRef/name}
      - {kind: RecordSet, group: dns.appthrust.io, path: spec/ns/fromZone/name}
      - {kind: DNSProvider, group: externaldns.k8s.io, path: spec/zones/refs/name}
      - {kind: ClusterDNSProvider, group: externaldns.k8s.io, path: spec/zones/refs/name}
  - kind: ZoneClass
    group: dns.appthrust.io
    fieldSpecs:
      - {kind: Zone, group: dns.appthrust.io, path: spec/zoneClassRef/name}
  - kind: Route53Identity
    group: route53.dns.appthrust.io
    fieldSpecs:
      - {kind: ZoneClass, group: dns.appthrust.io, path: spec/identityRef/name}
  - kind: Secret
    fieldSpecs:
      - {kind: Route53Identity, group: route53.dns.appthrust.io, path: spec/credentials/secretRef/name}
      - {kind: DNSProvider, group: externaldns.k8s.io, path: spec/credentialsRef/name}
      - {kind: ClusterDNSProvider, group: externaldns.k8s.io, path: spec/credentialsRef/name}
