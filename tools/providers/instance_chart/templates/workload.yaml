{{- include "dnsapi.globals" . }}
{{- include "dnsapi.refuseProblems" . }}
{{- include "dnsapi.serviceAccount" . }}
{{- range $name := include "dnsapi.instanceNames" .Values | fromYamlArray }}
{{- $root := dict "Values" (deepCopy $.Values) "Release" $.Release "Chart" $.Chart "Instance" $name }}
{{- $instance := deepCopy (index $.Values.instances $name) }}
{{- $both := dict "root" $root "instance" $instance }}
{{- include "@name@.fillInstance" (dict "into" $instance "from" ($.Files.Get "files/instance.yaml" | fromYaml)) }}
{{- include "@name@.takeValues" $both }}
{{- include "@name@.refuseProblems" $both }}
{{- $parts := dict "root" $root }}
{{- range $part := list "args" "volumeMounts" "volumes" "sidecar" }}
{{- $_ := set $parts $part (include (printf "@name@.%s" $part) $both) }}
{{- end }}
{{- include "dnsapi.pods" $parts }}
{{- end }}
