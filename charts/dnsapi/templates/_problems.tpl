{{/* Stops where a value has another name here, where a service would refuse a duration, or where credentials contradict each other. All problems are told at once. */}}
{{- define "dnsapi.refuseProblems" -}}
{{- $prefix := ternary "" (printf "%s." .Chart.Name) .Chart.IsRoot }}
{{- $names := include "dnsapi.otherNames" . | fromYaml }}
{{- $place := dict "prefix" $prefix "below" $prefix "component" .Chart.Name }}
{{- $own := include "dnsapi.misnamed" (merge (dict "values" .Values "names" $names.component) $place) }}
{{- $shared := include "dnsapi.misnamed" (merge (dict "values" .Values.global "names" $names.global "prefix" "global.") $place) }}
{{- $durations := include "dnsapi.wrongDurations" (dict "values" .Values.settings "prefix" $prefix "component" .Chart.Name) }}
{{- $credentials := ternary (include "dnsapi.keysAndRole" .) "" .Release.IsInstall }}
{{- with (print $own $shared $durations $credentials | trim) }}{{ fail . }}{{ end }}
{{- end }}

{{/* A line for each name that another chart gives to a value: a dict of values, names, prefix, below and component. */}}
{{- define "dnsapi.misnamed" -}}
{{- $place := . }}
{{- range $path, $name := .names }}
{{- $found := $place.values }}
{{- range splitList "." $path }}
{{- $found = index (ternary $found (dict) (kindIs "map" $found)) . }}
{{- end }}
{{- if not (kindIs "invalid" $found) }}
{{ $place.prefix }}{{ $path }} is not a value of this chart: use {{ $name | replace "{}." $place.below | replace "{}" $place.component }}
{{- end }}
{{- end }}
{{- end }}

{{- define "dnsapi.wrongDurations" -}}
{{- $place := . }}
{{- $bounds := include "dnsapi.durations" . | fromYaml }}
{{- range $name, $least := index $bounds.least .component }}
{{- $given := index $place.values $name }}
{{- if not (kindIs "invalid" $given) }}
{{- $seconds := include "dnsapi.seconds" $given }}
{{- $told := printf "%ssettings.%s: %s" $place.prefix $name (include "dnsapi.scalar" $given) }}
{{- if not $seconds }}
{{ $told }} is not a duration such as 90s, 1h30m or 500ms
{{- else if lt (float64 $seconds) (float64 $least) }}
{{ $told }} is too short: the service takes {{ ternary "more than 0s" (printf "%vs and more" $least) (lt (float64 $least) 0.001) }}
{{- else if gt (float64 $seconds) (float64 $bounds.most) }}
{{ $told }} is too long: the service takes a year at most
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Seconds of a duration in every form that the services read: 90, 1h30m, 500ms, PT1H30M, 1 day, 00:10:00; else nothing. */}}
{{- define "dnsapi.seconds" -}}
{{- $text := include "dnsapi.scalar" . }}
{{- $number := "([0-9]+[.]?[0-9]*|[.][0-9]+)" }}
{{- $parts := regexReplaceAll "N" "(N|[-+]0|[+]?(N(ns|us|µs|μs|ms|s|m|h|d))+)" $number }}
{{- $iso := regexReplaceAll "N" "[+]?P(N[YMWD])*(T(N[HMS])*)?" "[0-9]+([.,][0-9]+)?" }}
{{- $clock := "[+]?([0-9]+ *[dD]([aA][yY][sS]?)?,? *)?([0-9]{2,}:[0-5][0-9](:[0-5][0-9]([.,][0-9]+)?)?)?" }}
{{- if regexMatch (printf "^(%s|%s|%s)$" $parts $iso $clock) $text }}
{{- $text = $text | replace "," "." | replace "µ" "u" | replace "μ" "u" | trimPrefix "+" | trimPrefix "-" }}
{{- if hasPrefix "P" $text }}
{{- $halves := splitList "T" (print $text "T") }}
{{- $text = print (index $halves 0 | lower | replace "m" "mo") (index $halves 1 | lower) }}
{{- else }}
{{- $text = regexReplaceAll " *[dD][a-zA-Z]*[.]? *($|[0-9]+:)" $text "d${1}" }}
{{- $text = regexReplaceAll "([0-9]+):([0-9]+):?([0-9.]*)$" $text "${1}h${2}m0${3}s" }}
{{- $text = regexReplaceAll "^([0-9.]+)$" $text "${1}s" }}
{{- end }}
{{- $units := dict "y" 31536000 "mo" 2592000 "w" 604800 "d" 86400 "h" 3600 "m" 60 "s" 1 "ms" 0.001 "us" 0.000001 "ns" 0.000000001 }}
{{- $seconds := 0.0 }}
{{- $tokens := regexFindAll "[0-9.]+[a-z]+" $text -1 }}
{{- range $tokens }}
{{- $unit := regexFind "[a-z]+$" . }}
{{- $seconds = addf $seconds (mulf (trimSuffix $unit . | float64) (index $units $unit)) }}
{{- end }}
{{- if $tokens }}{{ $seconds }}{{ end }}
{{- end }}
{{- end }}
