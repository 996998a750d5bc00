# Admission refuses each of these.
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata: {namespace: dns-platform, name: no-selector}
spec:
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  controllerName: route53.dns.appthrust.io/controller
  identityRef: {name: main-account}
  parameters: {}
  allowedZones: {namespaces: {from: Selector}}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata: {namespace: dns-platform, name: final-dot}
spec:
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  controllerName: route53.dns.appthrust.io/controller
  identityRef: {name: main-account}
  parameters: {}
  allowedZones: {namespaces: {from: Same}, domainNames: [example.com.]}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata: {namespace: dns-platform, name: short-controller}
spec:
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  controllerName: route53
  identityRef: {name: main-account}
  parameters: {}
  allowedZones: {namespaces: {from: Same}}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata: {namespace: dns-platform, name: label-with-space}
spec:
  domainName: one.example.com
  zoneClassRef: {name: public}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  allowedRecordSets:
    - namespaces: {selector: {matchLabels: {team: "Team A"}}}
      records: [{name: {pattern: ".+"}, types: [A]}]
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata: {namespace: dns-platform, name: in-without-values}
spec:
  domainName: two.example.com
  zoneClassRef: {name: public}
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  allowedRecordSets:
    - namespaces: {selector: {matchExpressions: [{key: team, operator: In}]}}
      records: [{name: {pattern: ".+"}, types: [A]}]
---
apiVersion: cloudflare.dns.appthrust.io/v1alpha1
kind: CloudflareIdentity
metadata: {namespace: dns-platform, name: upper-case}
spec: {accessToken: {secretRef: {name: Token, key: token}}}
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: ClusterDNSProvider
metadata: {name: nowhere}
spec: {type: dns-api, zones: {refs: [{name: example-com}]}}
