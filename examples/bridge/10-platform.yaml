# The platform team's namespace has the identity, the class and the zone. The chart's instance `home` must list it.
apiVersion: v1
kind: Namespace
metadata:
  name: bridge-platform
---
# The zone and its witness, the TXT record _dnsapi.example.net, must exist at the provider.
apiVersion: bridge.dns.appthrust.io/v1alpha1
kind: BridgeIdentity
metadata:
  namespace: bridge-platform
  name: home
spec:
  instance: home
  zones:
    - domain: example.net
      witness: {name: _dnsapi, type: TXT}
---
# The controllerName ends with the name of the instance.
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata:
  namespace: bridge-platform
  name: home
spec:
  provider: {name: bridge.dns.appthrust.io, version: v1alpha1}
  controllerName: bridge.dns.appthrust.io/home
  identityRef: {name: home}
  parameters: {}
  allowedZones:
    namespaces:
      from: Same
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata:
  namespace: bridge-platform
  name: example-net
spec:
  domainName: example.net
  protection: {}
  zoneClassRef: {name: home}
  provider: {name: bridge.dns.appthrust.io, version: v1alpha1}
