{{- /* Makes nothing: stops where a value has another name here, in what no component looks at. */ -}}
{{- $names := include "dnsapi.otherNames" . | fromYaml }}
{{- $problems := include "dnsapi.misnamed" (dict "values" .Values "names" $names.top "prefix" "" "below" "core." "component" "core") }}
{{- range $component := concat (list "core") (include "dnsapi.providerNames" . | fromYamlArray) (list "sources" "webhook") }}
{{- $prefix := printf "%s." $component }}
{{- $values := index $.Values $component }}
{{- $problems = print $problems (include "dnsapi.misnamed" (dict "values" $values "names" $names.component "prefix" $prefix "below" $prefix "component" $component)) }}
{{- end }}
{{- with (trim $problems) }}{{ fail . }}{{ end }}
