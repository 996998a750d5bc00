{{/* Gives an instance its defaults: a dict of into and from. A probe has one handler, and an empty probe stays empty. */}}
{{- define "@name@.fillInstance" -}}
{{- $defaults := .from.webhook }}
{{- range $name, $probe := pick .into.webhook "livenessProbe" "readinessProbe" }}
{{- if not $probe }}
{{- $_ := unset $defaults $name }}
{{- else if pick $probe "exec" "grpc" "tcpSocket" }}
{{- $_ := unset (index $defaults $name) "httpGet" }}
{{- end }}
{{- end }}
{{- include "dnsapi.fill" . }}
{{- end }}

{{/* The following take a dict of root (a copy for this instance) and instance (its values). */}}

{{/* Makes the root's values those of the instance, so that the templates of all components serve it. */}}
{{- define "@name@.takeValues" -}}
{{- $values := .root.Values }}
{{- $_ := set $values "fullnameOverride" (printf "%s-%s" (include "dnsapi.fullname" .root) .root.Instance) }}
{{- range $name, $own := pick .instance "podLabels" "podAnnotations" "settings" }}
{{- include "dnsapi.fill" (dict "into" $own "from" (index $values $name)) }}
{{- $_ := set $values $name $own }}
{{- end }}
{{- /* A restore stops all controllers with the component's value. */}}
{{- if not $values.replicas }}{{ $_ := unset .instance "replicas" }}{{ end }}
{{- range $name, $own := pick .instance "replicas" "resources" "nodeSelector" "tolerations" "affinity" }}
{{- if not (kindIs "invalid" $own) }}{{ $_ := set $values $name $own }}{{ end }}
{{- end }}
{{- include "dnsapi.fill" (dict "into" .instance.webhook.securityContext "from" $values.global.containerSecurityContext) }}
{{- /* The webhook protocol has no authentication, so these pods always get a policy. */}}
{{- if not $values.global.networkPolicy.enabled }}
{{- $_ := set $values.global "networkPolicy" (dict "enabled" true "egress" (dict "enabled" false)) }}
{{- end }}
{{- end }}

{{- define "@name@.args" -}}
{{ include "dnsapi.leaseArgs" .root }}
- --instance={{ .root.Instance }}
- --webhook-url=http://127.0.0.1:{{ .instance.webhook.port }}
- --identity-namespaces={{ join "," .instance.identityNamespaces }}
{{- end }}

{{- define "@name@.volumeMounts" -}}
- name: api-token
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
{{- end }}

{{/* api-token has what Kubernetes would mount into every container. */}}
{{- define "@name@.volumes" -}}
- name: api-token
  projected:
    sources:
      - serviceAccountToken: {path: token}
      - configMap:
          name: kube-root-ca.crt
          items: [{key: ca.crt, path: ca.crt}]
      - downwardAPI:
          items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]
- name: webhook-tmp
  emptyDir:
    sizeLimit: 64Mi
{{- with .instance.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "@name@.sidecar" -}}
{{- with .instance.webhook -}}
- name: webhook
  image: {{ printf "%s%s" .image.repository (ternary (print ":" .image.tag) (print "@" .image.digest) (not .image.digest)) | quote }}
  imagePullPolicy: {{ .image.pullPolicy }}
  ports:
    - name: http-webhook
      containerPort: {{ .healthPort }}
  {{- range $name, $value := omit . "image" "port" "healthPort" "extraVolumeMounts" }}
  {{- if $value }}
  {{- toYaml (dict $name $value) | nindent 2 }}
  {{- end }}
  {{- end }}
  {{- $mounts := .extraVolumeMounts }}
  {{- $paths := list }}
  {{- range $mounts }}{{ $paths = append $paths (clean .mountPath) }}{{ end }}
  {{- if not (has "/tmp" $paths) }}{{ $mounts = prepend $mounts (dict "name" "webhook-tmp" "mountPath" "/tmp") }}{{ end }}
  volumeMounts:
    {{- toYaml $mounts | nindent 4 }}
{{- end }}
{{- end }}
