{{- if include "dnsapi.acme" . }}
{{- $webhook := .Subcharts.webhook }}
{{- if not $webhook }}
{{- fail "acme.enabled needs webhook.enabled, because the solver runs in the webhook. Set it in the release that has the webhook" }}
{{- end }}
{{- $port := int $webhook.Values.acmePort }}
{{- if has $port (list (int $webhook.Values.port) (int $webhook.Values.healthPort)) }}
{{- fail (printf "webhook.acmePort (%d) must differ from webhook.port and webhook.healthPort" $port) }}
{{- end }}
{{- $name := include "webhook.apiService" . }}
{{- $owner := lookup "apiregistration.k8s.io/v1" "APIService" "" $name | dig "metadata" "annotations" dict }}
{{- $release := printf "%s/%s" (get $owner "meta.helm.sh/release-namespace") (get $owner "meta.helm.sh/release-name") }}
{{- if not (has $release (list "/" (printf "%s/%s" .Release.Namespace .Release.Name))) }}
{{- fail (printf "a cluster can have only one solver, and the release %s has it. Set acme.enabled=false there or here" $release) }}
{{- end }}
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: {{ $name }}
  labels:
    {{- include "dnsapi.labels" $webhook | nindent 4 }}
  {{- with (include "webhook.injection" $webhook) }}
  annotations:
    {{- . | nindent 4 }}
  {{- end }}
spec:
  group: acme.dns.appthrust.io
  version: v1alpha1
  {{- /* Below the 1000 of CRDs, so that `kubectl get recordset` still means RecordSets. */}}
  groupPriorityMinimum: 100
  versionPriority: 15
  service:
    namespace: {{ .Release.Namespace }}
    name: {{ include "dnsapi.fullname" $webhook }}
    port: {{ $port }}
  {{- /* Left out if the webhook or cert-manager writes it, so that no upgrade or sync resets it. */}}
  {{- with (include "webhook.caBundle" $webhook) }}
  caBundle: {{ . }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ .Release.Name }}-acme-solver
  labels:
    {{- include "dnsapi.labels" . | nindent 4 }}
rules:
  - apiGroups: [acme.dns.appthrust.io]
    resources: [recordset]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ .Release.Name }}-acme-solver
  labels:
    {{- include "dnsapi.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ .Release.Name }}-acme-solver
subjects:
  {{- $account := splitList ":" .Values.acme.certManager.serviceAccount }}
  - kind: ServiceAccount
    name: {{ last $account | quote }}
    namespace: {{ first $account | quote }}
{{- end }}
