# The platform team's namespace has the key, the identity and the class. The application team's has its zone.
apiVersion: v1
kind: Namespace
metadata:
  name: google-platform
---
apiVersion: v1
kind: Namespace
metadata:
  name: google-app
---
apiVersion: v1
kind: Secret
metadata:
  namespace: google-platform
  name: dns-key
stringData:
  key.json: |
    put the key file of your service account here
---
# With Workload Identity, write `credentials: {runtime: {}}` and remove the Secret.
apiVersion: google.dns.appthrust.io/v1alpha1
kind: GoogleIdentity
metadata:
  namespace: google-platform
  name: prod
spec:
  projectID: acme-dns-prod
  credentials:
    secretRef: {name: dns-key, key: key.json}
---
# With Retain, the provider keeps a zone when its Zone is deleted.
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata:
  namespace: google-platform
  name: google-public
spec:
  provider: {name: google.dns.appthrust.io, version: v1alpha1}
  controllerName: google.dns.appthrust.io/controller
  identityRef: {name: prod}
  parameters:
    zoneCreationPolicy: Create
    zoneDeletionPolicy: Retain
  allowedZones:
    namespaces:
      from: Selector
      selector:
        matchLabels: {kubernetes.io/metadata.name: google-app}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata:
  namespace: google-app
  name: example-org
spec:
  domainName: example.org
  protection: {}
  zoneClassRef: {namespace: google-platform, name: google-public}
  provider: {name: google.dns.appthrust.io, version: v1alpha1}
