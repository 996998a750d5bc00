{{- include "dnsapi.globals" . }}
{{- define "@name@.rules" -}}
# Contracts and the labels of namespaces (allowedZones is checked again before anything is done).
- apiGroups: [dns.appthrust.io]
  resources: [providers]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list, watch]
# An annotation of its own Provider remembers that another cluster has replaced this one.
- apiGroups: [dns.appthrust.io]
  resources: [providers]
  resourceNames: [{{ .Values.settings.providerName | default "@group@" }}]
  verbs: [patch]
# Claims are read as metadata only, for the UIDs that Events carry.
- apiGroups: [dns.appthrust.io]
  resources: [zones, recordsets]
  verbs: [list, watch]
# Classes: their status, and the finalizer that is held while cleanup needs them.
- apiGroups: [dns.appthrust.io]
  resources: [zoneclasses]
  verbs: [get, list, watch, patch]
- apiGroups: [dns.appthrust.io]
  resources: [zoneclasses/status]
  verbs: [update]
# Ledgers: their status and the provider's finalizer; their specs are core's.
- apiGroups: [dns.appthrust.io]
  resources: [zoneunits, zoneunitslices]
  verbs: [get, list, watch, patch]
- apiGroups: [dns.appthrust.io]
  resources: [zoneunits/status, zoneunitslices/status]
  verbs: [update]
# The history of writes. It is listed as metadata only.
- apiGroups: [dns.appthrust.io]
  resources: [zonehistories]
  verbs: [list, create, patch, delete]
# The unmanaged records of the Zones that ask for them. They are listed as metadata only.
- apiGroups: [dns.appthrust.io]
  resources: [zoneinventories]
  verbs: [list, create, update, delete]
# Identities: their status, and the finalizer that is held while cleanup needs them.
- apiGroups: [@group@]
  resources: [@identities@]
  verbs: [get, list, watch, patch]
- apiGroups: [@group@]
  resources: [@identities@/status]
  verbs: [update]
@extraRights@{{ include "dnsapi.eventRules" . }}
{{- end }}
{{- define "@name@.secretRules" -}}
- apiGroups: [""]
  resources: [secrets]
  verbs: [list, watch]
{{- end }}
{{ include "dnsapi.grant" (dict "root" . "scope" "Cluster" "rules" (include "@name@.rules" .)) }}
---
{{ include "dnsapi.grant" (dict "root" . "scope" "Cluster" "suffix" "-definitions" "rules" (include "dnsapi.definitionRules" .)) }}
---
{{ include "dnsapi.grant" (dict "root" . "suffix" "-leader" "rules" (include "dnsapi.leaseRules" .)) }}
{{- $root := . }}
{{- range .Values.settings.secretNamespaces }}
---
{{ include "dnsapi.grant" (dict "root" $root "suffix" "-secrets" "namespace" . "rules" (include "@name@.secretRules" $root)) }}
{{- end }}
