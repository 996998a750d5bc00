{{/* A Role, or with scope "Cluster" a ClusterRole, and its binding: a dict of root, suffix, namespace, rules (YAML text). */}}
{{- define "dnsapi.grant" -}}
{{- $cluster := eq (.scope | default "") "Cluster" }}
{{- $kind := ternary "ClusterRole" "Role" $cluster }}
{{- $name := printf "%s%s" (include "dnsapi.fullname" .root) (.suffix | default "") }}
{{- $namespace := .namespace | default .root.Release.Namespace }}
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  name: {{ $name }}
  {{- if not $cluster }}
  namespace: {{ $namespace }}
  {{- end }}
  labels:
    {{- include "dnsapi.labels" .root | nindent 4 }}
rules:
  {{- .rules | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  name: {{ $name }}
  {{- if not $cluster }}
  namespace: {{ $namespace }}
  {{- end }}
  labels:
    {{- include "dnsapi.labels" .root | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $kind }}
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ include "dnsapi.account" .root }}
    namespace: {{ .root.Release.Namespace }}
{{- end }}

{{/* What a controller needs in its own namespace to elect a leader. A create cannot be limited to a name.
     `Lease` in the context replaces the component's default name. */}}
{{- define "dnsapi.leaseRules" -}}
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
{{- $process := .Lease | default (printf "dnsapi-%s" .Chart.Name) }}
{{- $leases := ternary list (list $process) (hasKey .Values "instances") }}
{{- range include "dnsapi.instanceNames" .Values | fromYamlArray }}
{{- $leases = append $leases (printf "%s-%s" $process .) }}
{{- end }}
{{- /* An empty list of names would mean all Leases. */}}
{{- with $leases }}
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [{{ join ", " . }}]
  verbs: [get, update]
{{- end }}
{{- end }}

{{/* Every deletion waits for this right. It has a role of its own, so that an upgrade grants it even if an apply
     cannot replace the rules of an existing role, because another field manager owns them. */}}
{{- define "dnsapi.definitionRules" -}}
# An object that is deleted with its CRD deletes nothing in DNS.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [recordsets.dns.appthrust.io, zones.dns.appthrust.io, zoneunits.dns.appthrust.io]
  verbs: [get]
{{- end }}

{{- define "dnsapi.eventRules" -}}
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch]
{{- end }}

{{- define "dnsapi.leaseArgs" -}}
- --lease-namespace={{ .Release.Namespace }}
{{- end }}
