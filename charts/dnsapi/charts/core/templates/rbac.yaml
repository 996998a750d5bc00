{{- include "dnsapi.globals" . }}
{{- define "core.rules" -}}
# What core reads: contracts, classes and the labels of namespaces.
- apiGroups: [dns.appthrust.io]
  resources: [providers, zoneclasses]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list, watch]
# Claims: core holds a finalizer on them and writes their status. It edits only the copies in followers.
- apiGroups: [dns.appthrust.io]
  resources: [zones, recordsets]
  verbs: [get, list, watch, patch]
- apiGroups: [dns.appthrust.io]
  resources: [zones/status, recordsets/status]
  verbs: [patch]
# A record outlives its namespace only if a pipeline that never deletes serves it.
- apiGroups: [externaldns.k8s.io]
  resources: [dnsproviders, clusterdnsproviders]
  verbs: [list]
# Ledgers: core writes their specs; their status is the provider's.
- apiGroups: [dns.appthrust.io]
  resources: [zoneunits, zoneunitslices]
  verbs: [get, list, watch, create, update, delete]
# Owner references from slices to their ZoneUnit block its deletion, which clusters with the admission plugin
# OwnerReferencesPermissionEnforcement (OpenShift) allow only to those who hold this right.
- apiGroups: [dns.appthrust.io]
  resources: [zoneunits/finalizers]
  verbs: [update]
# Leases of other cores, whatever their namespace: a second installation is warned of.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [dnsapi-{{ .Chart.Name }}]
  verbs: [list]
{{ include "dnsapi.eventRules" . }}
{{- end }}
{{ include "dnsapi.grant" (dict "root" . "scope" "Cluster" "rules" (include "core.rules" .)) }}
---
{{ include "dnsapi.grant" (dict "root" . "scope" "Cluster" "suffix" "-definitions" "rules" (include "dnsapi.definitionRules" .)) }}
---
{{ include "dnsapi.grant" (dict "root" . "suffix" "-leader" "rules" (include "dnsapi.leaseRules" .)) }}
{{- define "core.zoneGrantRules" -}}
- apiGroups: [dns.appthrust.io]
  resources: [zonegrants]
  verbs: [list, watch, create, update, delete]
# This role owns the ZoneGrants, so that Kubernetes deletes them with it. Core reads its uid.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [clusterroles]
  resourceNames: [{{ include "dnsapi.fullname" . }}-zonegrants]
  verbs: [get]
# Before core shows deleted records, it checks that the namespace was not created again.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get]
{{- end }}
{{- if (.Values.zoneGrants).enabled }}
---
{{ include "dnsapi.grant" (dict "root" . "scope" "Cluster" "suffix" "-zonegrants" "rules" (include "core.zoneGrantRules" .)) }}
{{- end }}
{{- define "core.followerRules" -}}
# The copies in a Zone with spec.follows.
- apiGroups: [dns.appthrust.io]
  resources: [recordsets]
  verbs: [create, delete]
# If a copy's original is missing, the leader's history shows whether it was deleted on request.
- apiGroups: [dns.appthrust.io]
  resources: [zonehistories]
  verbs: [list]
{{- end }}
{{- /* Older format: stored values up to 0.4.0 lack this one, and `--reuse-values` keeps it so. Only false switches it off. */}}
{{- if ne (toString (.Values.followers).enabled) "false" }}
---
{{ include "dnsapi.grant" (dict "root" . "scope" "Cluster" "suffix" "-followers" "rules" (include "core.followerRules" .)) }}
{{- end }}
