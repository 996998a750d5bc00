{{- include "dnsapi.globals" . }}
{{- if .Values.provider.install }}
{{- $provider := .Files.Get "files/provider.yaml" | fromYaml }}
{{- $labels := include "dnsapi.labels" . | fromYaml }}
{{- $kept := dict "helm.sh/resource-policy" "keep" }}
{{- $metadata := dict "name" $provider.metadata.name "labels" $labels "annotations" $kept }}
{{ toYaml (set $provider "metadata" $metadata) }}
{{- end }}
