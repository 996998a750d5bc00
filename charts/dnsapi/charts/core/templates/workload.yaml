{{- include "dnsapi.globals" . }}
{{- define "core.args" -}}
{{ include "dnsapi.leaseArgs" . }}
{{- if (.Values.zoneGrants).enabled }}
- --zone-grants-owner={{ include "dnsapi.fullname" . }}-zonegrants
{{- end }}
{{- end }}
{{ include "dnsapi.workload" (dict "root" . "args" (include "core.args" .)) }}
