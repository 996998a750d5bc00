{{/* Helm loads this file only with acme.enabled. It replaces the empty definition that every component has. */}}
{{- define "dnsapi.acme" }}yes{{ end }}
