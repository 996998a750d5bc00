{{- include "dnsapi.globals" . }}
{{- include "sources.addDNSEndpoints" . }}
{{- /*
A provider's chart may admit this namespace, but cannot read a sibling's values. All charts share .Release, and Helm
renders siblings in reverse alphabetical order, so this comes first.
*/}}
{{- $_ := set .Release "PipelineNamespace" .Values.settings.pipelineNamespace }}
{{- define "sources.args" -}}
- --controllers={{ include "sources.controllers" . }}
{{- with (include "sources.otherLease" .) }}
- --lease-name={{ . }}
{{- end }}
{{ include "dnsapi.leaseArgs" . }}
{{- if not .Values.settings.pipelineNamespace }}
- --pipeline-namespace={{ .Release.Namespace }}
{{- end }}
{{- range $rule := .Values.references }}
{{- range $group := $rule.apiGroups }}
{{- range $resource := $rule.resources }}
- {{ printf "--references=%s.%s" $resource $group | trimSuffix "." | quote }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if include "sources.controllers" . }}
{{ include "dnsapi.workload" (dict "root" . "args" (include "sources.args" .)) }}
{{- end }}
