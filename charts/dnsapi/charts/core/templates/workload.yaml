{{- include "dnsapi.globals" . }}
{{- define "core.args" -}}
{{ include "dnsapi.leaseArgs" . }}
{{- if (.Values.zoneGrants).enabled }}
- --zone-grants-owner={{ include "dnsapi.fullname" . }}-zonegrants
{{- end }}
{{- if eq (toString (.Values.followers).enabled) "false" }}
- --no-followers
{{- end }}
{{- end }}
{{ include "dnsapi.workload" (dict "root" . "args" (include "core.args" .)) }}
