# The platform team's namespace has the token, the account and the class; the application team's has its zone.
apiVersion: v1
kind: Namespace
metadata:
  name: tenant-a-platform
---
apiVersion: v1
kind: Namespace
metadata:
  name: tenant-a-app
---
apiVersion: v1
kind: Secret
metadata:
  namespace: tenant-a-platform
  name: cloudflare-token
stringData:
  token: put-your-api-token-here
---
apiVersion: cloudflare.dns.appthrust.io/v1alpha1
kind: CloudflareIdentity
metadata:
  namespace: tenant-a-platform
  name: main-account
spec:
  accessToken:
    secretRef: {name: cloudflare-token, key: token}
---
# What zones of this class get. With Retain, the provider keeps a zone when its Zone is deleted.
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata:
  namespace: tenant-a-platform
  name: cloudflare-public
spec:
  provider: {name: cloudflare.dns.appthrust.io, version: v1alpha1}
  controllerName: cloudflare.dns.appthrust.io/controller
  identityRef: {name: main-account}
  parameters:
    zoneCreationPolicy: Create
    zoneDeletionPolicy: Retain
  allowedZones:
    namespaces:
      from: Selector
      selector:
        matchLabels: {kubernetes.io/metadata.name: tenant-a-app}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata:
  namespace: tenant-a-app
  name: example-com
spec:
  domainName: example.com
  protection: {}
  zoneClassRef: {namespace: tenant-a-platform, name: cloudflare-public}
  provider: {name: cloudflare.dns.appthrust.io, version: v1alpha1}
