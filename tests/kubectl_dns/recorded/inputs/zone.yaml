# The Zone loses its protection, its quotas and most of its rules.
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata: {namespace: dns, name: example.com}
spec:
  domainName: example.com
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  zoneClassRef: {name: public}
  allowedRecordSets:
  - namespaces: {selector: {matchLabels: {publishes: 'yes'}}}
    records: [{name: {pattern: www}, types: [A]}]
