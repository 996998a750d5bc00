{{/* Not empty if the pipelines run. Installed alone, this chart has no value `enabled`. */}}
{{- define "sources.pipelines" -}}
{{- if ne (toString .Values.enabled) "false" }}yes{{ end }}
{{- end }}

{{/* The controllers of the pods, separated by commas. Without any, this chart has no objects. */}}
{{- define "sources.controllers" -}}
{{- list (and (include "sources.pipelines" .) "sources") (and (include "dnsapi.acme" .) "acme") | compact | join "," }}
{{- end }}

{{/* Pods without pipelines must not take the Lease from the sources of another release in this namespace. */}}
{{- define "sources.otherLease" -}}
{{- if not (include "sources.pipelines" .) }}dnsapi-acme{{ end }}
{{- end }}
