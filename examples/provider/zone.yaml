# A folder, a class for it, a zone, and a record.
apiVersion: v1
kind: Namespace
metadata:
  name: zonefiles
---
apiVersion: zonefiles.example.com/v1alpha1
kind: ZoneFolder
metadata: {namespace: zonefiles, name: public}
spec: {folder: public}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: ZoneClass
metadata: {namespace: zonefiles, name: files}
spec:
  provider: {name: zonefiles.example.com, version: v1alpha1}
  controllerName: zonefiles.example.com/controller
  identityRef: {name: public}
  parameters: {deleteFiles: false}
  allowedZones: {namespaces: {from: Same}}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: Zone
metadata: {namespace: zonefiles, name: files-example}
spec:
  domainName: files.example
  protection: {}
  zoneClassRef: {name: files}
  provider: {name: zonefiles.example.com, version: v1alpha1}
---
apiVersion: dns.appthrust.io/v1alpha1
kind: RecordSet
metadata: {namespace: zonefiles, name: www}
spec:
  zoneRef: {name: files-example}
  provider: {name: zonefiles.example.com, version: v1alpha1}
  type: A
  name: www
  ttl: 300
  a: {addresses: [192.0.2.10]}
