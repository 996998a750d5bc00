{{/* Stops with all problems of an instance: a dict of root and instance. */}}
{{- define "@name@.refuseProblems" -}}
{{- $component := ternary "" "@name@." .root.Chart.IsRoot }}
{{- $place := dict "root" .root "instance" .instance "component" $component "prefix" (printf "%sinstances.%s." $component .root.Instance) }}
{{- $durations := include "dnsapi.wrongDurations" (dict "values" .instance.settings "prefix" $place.prefix "component" "@name@") }}
{{- with (print (include "@name@.wrongPod" $place) (include "@name@.waysToTokens" $place) $durations | trim) }}{{ fail . }}{{ end }}
{{- end }}

{{- define "@name@.wrongPod" -}}
{{- $values := .root.Values }}
{{- if not (or .instance.webhook.image.tag .instance.webhook.image.digest) }}
{{ .prefix }}webhook.image needs a tag or a digest
{{- end }}
{{- range $name, $port := pick .instance.webhook "port" "healthPort" }}
{{- if eq (int $port) (int $values.healthPort) }}
{{ $.prefix }}webhook.{{ $name }}: the controller in the same pod listens on {{ $port }}. Change {{ $.component }}healthPort
{{- end }}
{{- end }}
{{- /* Longer names are cut, so that two instances could get the same one. */}}
{{- if gt (len $values.fullnameOverride) 55 }}
{{ trimSuffix "." .prefix }}: the name {{ $values.fullnameOverride }} has more than 55 characters. Shorten it with {{ .component }}fullnameOverride
{{- end }}
{{- end }}

{{/* A line for each value that could give the provider's container a token of the cluster. */}}
{{- define "@name@.waysToTokens" -}}
{{- $taken := list "tmp" "webhook-tmp" "api-token" }}
{{- range .root.Values.extraVolumes }}{{ $taken = append $taken .name }}{{ end }}
{{- $own := list }}
{{- range $volume := .instance.extraVolumes }}
{{- $own = append $own .name }}
{{- if has .name $taken }}
{{ $.prefix }}extraVolumes: the pod already has a volume {{ .name }}. Choose another name
{{- end }}
{{- if hasKey . "hostPath" }}
{{ $.prefix }}extraVolumes: {{ .name }} is a hostPath, which can expose the tokens on the node. Use a Secret, a ConfigMap or a PersistentVolumeClaim
{{- end }}
{{- /* Which audiences the API server accepts differs between clusters, so no audience is safe. */}}
{{- range (.projected | default dict).sources }}
{{- if hasKey . "serviceAccountToken" }}
{{ $.prefix }}extraVolumes: {{ $volume.name }} has a service account token, but the provider's container must not get one. Put its credentials into a Secret
{{- end }}
{{- end }}
{{- end }}
{{- range .instance.webhook.extraVolumeMounts }}
{{- if not (has .name $own) }}
{{ $.prefix }}webhook.extraVolumeMounts: {{ .name }} is not in {{ $.prefix }}extraVolumes. The provider's container can mount only these
{{- end }}
{{- end }}
{{- if .instance.webhook.securityContext.privileged }}
{{ .prefix }}webhook.securityContext.privileged would expose the tokens on the node. Remove it
{{- end }}
{{- end }}
