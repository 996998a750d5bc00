{{/* Not empty if this release has core, whose chart defines this too. See dnsapi.acme for how that works. */}}
{{- define "dnsapi.core" }}{{ end }}

{{/*
Not empty if the kinds of settings.source are read. A cluster needs core and the sources once, so `auto` follows core.
Installed alone, this chart has no value `enabled`.
*/}}
{{- define "sources.enabled" -}}
{{- $enabled := toString .Values.enabled }}
{{- if eq $enabled "auto" }}
{{- include "dnsapi.core" . }}
{{- else if ne $enabled "false" }}yes{{ end }}
{{- end }}

{{/* Not empty if the pipelines run. */}}
{{- define "sources.pipelines" -}}
{{- if or (include "sources.enabled" .) (.Values.dnsEndpoints).enabled }}yes{{ end }}
{{- end }}

{{/* Adds the source of dnsEndpoints.enabled to settings.source. With the sources off, it is the only one. Prints nothing. */}}
{{- define "sources.addDNSEndpoints" -}}
{{- if (.Values.dnsEndpoints).enabled }}
{{- $others := ternary list (.Values.settings.source | default list) (empty (include "sources.enabled" .)) }}
{{- $_ := set .Values.settings "source" (append $others "crd" | uniq) }}
{{- end }}
{{- end }}

{{/* The controllers of the pods, separated by commas. Without any, this chart has no objects. */}}
{{- define "sources.controllers" -}}
{{- list (and (include "sources.pipelines" .) "sources") (and (include "dnsapi.acme" .) "acme") | compact | join "," }}
{{- end }}

{{/* Pods without pipelines must not take the Lease from the sources of another release in this namespace. */}}
{{- define "sources.otherLease" -}}
{{- if not (include "sources.pipelines" .) }}dnsapi-acme{{ end }}
{{- end }}
