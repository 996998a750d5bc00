# The class of 10-zone.yaml, now with the tag that tells every cluster that the hosted zone is shared.
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata:
  namespace: shop
  name: public
spec:
  provider: {name: route53.dns.appthrust.io, version: v1alpha1}
  controllerName: route53.dns.appthrust.io/controller
  identityRef: {name: main-account}
  parameters:
    zoneDeletionPolicy: Retain
    tags:
      appthrust.io/shared: "true"
  allowedZones:
    namespaces:
      from: Same
