{{/* Names and labels. The context is the root of a subchart; a subchart is named as its component. A component with
     several Deployments makes a context for each, which also has `Instance`. */}}

{{- define "dnsapi.fullname" -}}
{{- .Values.fullnameOverride | default (printf "%s-%s" .Release.Name .Chart.Name) | trunc 63 | trimSuffix "-" -}}
{{- end }}

{{- define "dnsapi.selectorLabels" -}}
app.kubernetes.io/name: dnsapi
app.kubernetes.io/component: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- with .Instance }}
dns.appthrust.io/provider-instance: {{ . | quote }}
{{- end }}
{{- end }}

{{/* The names of a component's instances, from its values. Helm may keep one that was removed with null. */}}
{{- define "dnsapi.instanceNames" -}}
{{- range $name, $instance := .instances }}
{{- if not (kindIs "invalid" $instance) }}
- {{ $name | quote }}
{{- end }}
{{- end }}
{{- end }}

{{- define "dnsapi.labels" -}}
{{- include "dnsapi.labelsAnd" (dict "root" . "more" dict) }}
{{- end }}

{{/* The same with more labels, which win over the common ones: a dict of root and more. */}}
{{- define "dnsapi.labelsAnd" -}}
{{- with .root -}}
{{ include "dnsapi.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/part-of: dnsapi
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}
{{- with merge (dict) (.more | default dict) (.root.Values.global.commonLabels | default dict) }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* The service account of a component: a dict of root and component. Global, because the webhook names its siblings'. */}}
{{- define "dnsapi.accountOf" -}}
{{- $chosen := index (.root.Values.global.serviceAccountNames | default dict) .component -}}
{{- $chosen | default (printf "%s-%s" .root.Release.Name .component) -}}
{{- end }}

{{- define "dnsapi.account" -}}
{{- include "dnsapi.accountOf" (dict "root" . "component" .Chart.Name) -}}
{{- end }}

{{- define "dnsapi.image" -}}
{{- /* `make dist` writes this annotation. A repository with a slash is already a whole name. */ -}}
{{- $released := ternary "" (index .Chart.Annotations "dns.appthrust.io/registry") (contains "/" .Values.image.repository) -}}
{{- $registry := .Values.image.registry | default .Values.global.image.registry | default $released | trimSuffix "/" -}}
{{- $tag := .Values.image.tag | default .Values.global.image.tag | default .Chart.AppVersion -}}
{{- $name := .Values.image.repository -}}
{{- if $registry }}{{ $name = print $registry "/" $name }}{{ end -}}
{{- $image := printf "%s:%v" $name $tag -}}
{{- /* A published chart lists its images as NAME:TAG@DIGEST. Another name or tag may be another build. */ -}}
{{- range splitList " " (index .Chart.Annotations "dns.appthrust.io/images") -}}
{{- if hasPrefix (print $image "@") . }}{{ $image = . }}{{ end -}}
{{- end -}}
{{- if .Values.image.digest }}{{ $name }}@{{ .Values.image.digest }}{{ else }}{{ $image }}{{ end }}
{{- end }}

{{/* A scalar as text. Numbers of a values file are floats, which print as 1.048576e+06; `printf "%.0f"` writes whole ones out. */}}
{{- define "dnsapi.scalar" -}}
{{- if and (kindIs "float64" .) (eq . (floor .)) }}{{ printf "%.0f" . }}{{ else }}{{ toString . }}{{ end }}
{{- end }}

{{/* Settings as flags: camelCase becomes --kebab-case, true --key, false --no-key; a list is joined with commas; null and
     empty lists are left out. */}}
{{- define "dnsapi.flags" -}}
{{- range $key, $value := .Values.settings }}
{{- $flag := kebabcase $key }}
{{- if kindIs "invalid" $value }}
{{- else if kindIs "bool" $value }}
- {{ printf "--%s%s" (ternary "" "no-" $value) $flag | quote }}
{{- else if kindIs "slice" $value }}
{{- if $value }}
- {{ printf "--%s=%s" $flag (join "," $value) | quote }}
{{- end }}
{{- else }}
- {{ printf "--%s=%s" $flag (include "dnsapi.scalar" $value) | quote }}
{{- end }}
{{- end }}
{{- range .Values.extraArgs }}
- {{ . | quote }}
{{- end }}
{{- end }}
