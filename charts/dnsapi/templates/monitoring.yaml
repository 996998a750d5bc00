{{- if .Values.global.prometheusRule.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "dnsapi.labelsAnd" (dict "root" . "more" .Values.global.prometheusRule.labels) | nindent 4 }}
spec:
  groups:
    {{- $page := .Values.global.prometheusRule.runbookURL | default "docs/alerts.md" }}
    {{- /* Older format: values up to 0.8.0 name the folder docs/runbooks, which lay beside the page. */}}
    {{- if not (contains "alerts" (base $page)) }}
    {{- $page = printf "%s/../alerts.md" (trimSuffix "/" $page) }}
    {{- end }}
    {{- $text := .Files.Get "files/alerts.yaml" | replace "ALERTS_PAGE" $page }}
    {{- range ($text | replace "NAMESPACE" .Release.Namespace | fromYaml).groups }}
    {{- $component := trimPrefix "dnsapi." .name }}
    {{- $isEnabled := dig $component "enabled" false $.Values.AsMap }}
    {{- if eq $component "sources" }}{{ $isEnabled = include "sources.enabled" $.Subcharts.sources }}{{ end }}
    {{- if or (eq $component "controllers") $isEnabled }}
    {{- /* An expression with INSTANCE is asked for each instance. Without instances its rule is left out. */}}
    {{- $rules := list }}
    {{- range $rule := .rules }}
    {{- if contains "INSTANCE" $rule.expr }}
    {{- $each := list }}
    {{- range include "dnsapi.instanceNames" (index $.Values $component) | fromYamlArray }}
    {{- $each = append $each (replace "INSTANCE" . $rule.expr) }}
    {{- end }}
    {{- $_ := set $rule "expr" (join " or " $each) }}
    {{- end }}
    {{- if $rule.expr }}{{ $rules = append $rules $rule }}{{ end }}
    {{- end }}
    - {{- toYaml (set . "rules" $rules) | nindent 6 }}
    {{- end }}
    {{- end }}
{{- end }}
{{- if .Values.global.dashboards.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-dashboard
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "dnsapi.labelsAnd" (dict "root" . "more" .Values.global.dashboards.labels) | nindent 4 }}
data:
  dnsapi.json: {{ .Files.Get "dashboards/dnsapi.json" | quote }}
{{- end }}
