{{/* A ClusterRole that is bound to nobody: a dict of root, name, labels and rules (YAML text). */}}
{{- define "dnsapi.role" -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ .root.Release.Name }}-{{ .name }}
  labels:
    {{- include "dnsapi.labels" .root | nindent 4 }}
    {{- range .aggregateTo }}
    rbac.authorization.k8s.io/aggregate-to-{{ . }}: "true"
    {{- end }}
rules:
  {{- .rules | trim | nindent 2 }}
{{- end }}
{{- define "dnsapi.writeVerbs" }}[create, update, patch, delete, deletecollection]{{ end }}
{{/* A rule for DNSEndpoints, if they are turned on: a dict of root and verbs. */}}
{{- define "dnsapi.dnsEndpointRules" -}}
{{- if ((.root.Values.sources).dnsEndpoints).enabled }}
- apiGroups: [externaldns.k8s.io]
  resources: [dnsendpoints]
  verbs: {{ .verbs }}
{{- end }}
{{- end }}
{{- define "dnsapi.editRules" -}}
- apiGroups: [dns.appthrust.io]
  resources: [recordsets]
  verbs: {{ include "dnsapi.writeVerbs" . }}
{{- include "dnsapi.dnsEndpointRules" (dict "root" . "verbs" (include "dnsapi.writeVerbs" .)) }}
{{- end }}
{{- define "dnsapi.adminRules" -}}
- apiGroups: [dns.appthrust.io]
  resources: [zones]
  verbs: {{ include "dnsapi.writeVerbs" . }}
{{- end }}
{{- define "dnsapi.zoneGrantRules" -}}
{{- /* If core is in another release, its defaults are missing here. */}}
{{- if ne (toString ((.Values.core).zoneGrants).enabled) "false" }}
- apiGroups: [dns.appthrust.io]
  resources: [zonegrants]
  verbs: [get, list, watch]
{{- end }}
{{- end }}
{{- define "dnsapi.viewRules" -}}
- apiGroups: [dns.appthrust.io]
  resources: [zones, recordsets, zoneclasses]
  verbs: [get, list, watch]
- apiGroups: [externaldns.k8s.io]
  resources: [dnsproviders]
  verbs: [get, list, watch]
# `kubectl dns history` reads Events: a team finds its old values only there. The role `view` has this right already.
- apiGroups: [""]
  resources: [events]
  verbs: [list]
{{- include "dnsapi.dnsEndpointRules" (dict "root" . "verbs" "[get, list, watch]") }}
{{- include "dnsapi.zoneGrantRules" . }}
{{- end }}
{{- define "dnsapi.platformRules" -}}
- apiGroups: [dns.appthrust.io]
  resources: [zones, recordsets, zoneclasses]
  verbs: {{ include "dnsapi.writeVerbs" . }}
{{- range include "dnsapi.providers" . | fromYamlArray }}
- apiGroups: [{{ .group }}]
  resources: [{{ .identities }}]
  verbs: {{ include "dnsapi.writeVerbs" . }}
{{- end }}
- apiGroups: [externaldns.k8s.io]
  resources: [dnsproviders, clusterdnsproviders]
  verbs: {{ include "dnsapi.writeVerbs" . }}
{{- include "dnsapi.dnsEndpointRules" (dict "root" . "verbs" (include "dnsapi.writeVerbs" .)) }}
# `kubectl dns move` and `plan` compare a namespace's labels with the rules of a Zone.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get]
# `kubectl dns reconcile` and `history` read Events.
- apiGroups: [""]
  resources: [events]
  verbs: [list]
# Ledgers, histories and inventories can be read for troubleshooting. Only the controllers write them.
- apiGroups: [dns.appthrust.io]
  resources: [zones, recordsets, zoneclasses, providers, zoneunits, zoneunitslices, zonehistories, zoneinventories]
  verbs: [get, list, watch]
{{- range include "dnsapi.providers" . | fromYamlArray }}
- apiGroups: [{{ .group }}]
  resources: [{{ .identities }}]
  verbs: [get, list, watch]
{{- end }}
- apiGroups: [externaldns.k8s.io]
  resources: [dnsproviders, clusterdnsproviders]
  verbs: [get, list, watch]
{{- include "dnsapi.dnsEndpointRules" (dict "root" . "verbs" "[get, list, watch]") }}
{{- include "dnsapi.zoneGrantRules" . }}
{{- end }}
{{- if .Values.rbac.aggregateToDefaultRoles }}
{{ include "dnsapi.role" (dict "root" . "name" "tenant-view" "aggregateTo" (list "view") "rules" (include "dnsapi.viewRules" .)) }}
---
{{ include "dnsapi.role" (dict "root" . "name" "tenant-edit" "aggregateTo" (list "edit" "admin") "rules" (include "dnsapi.editRules" .)) }}
{{- if .Values.rbac.zonesForAdmins }}
---
{{ include "dnsapi.role" (dict "root" . "name" "tenant-admin" "aggregateTo" (list "admin") "rules" (include "dnsapi.adminRules" .)) }}
{{- end }}
{{- end }}
{{- if .Values.rbac.platformRole }}
---
{{ include "dnsapi.role" (dict "root" . "name" "platform" "aggregateTo" list "rules" (include "dnsapi.platformRules" .)) }}
{{- end }}
