{{/* Helm loads this file only with core.enabled. It replaces the empty definition that the sources have. */}}
{{- define "dnsapi.core" }}yes{{ end }}
