{{- include "dnsapi.globals" . }}
{{- if and (eq .Values.tls.mode "secret") (not (and .Values.tls.secretName .Values.tls.caBundle)) }}
{{- fail "webhook.tls.mode secret needs webhook.tls.secretName and webhook.tls.caBundle" }}
{{- end }}
{{- if and (eq .Values.tls.mode "certManager") (not .Values.tls.certManager.issuerRef) }}
{{- fail "webhook.tls.mode certManager needs webhook.tls.certManager.issuerRef" }}
{{- end }}
{{- if eq (int .Values.port) (int .Values.healthPort) }}
{{- fail (printf "webhook.port (%d) must differ from webhook.healthPort" (int .Values.port)) }}
{{- end }}
{{- $drain := include "dnsapi.seconds" (.Values.settings.drain | default 0) | float64 | int }}
{{- $grace := .Values.terminationGracePeriodSeconds | int }}
{{- if ge (add $drain 10) $grace }}
{{- fail (printf "webhook.settings.drain (%ds) and 10 seconds more must be shorter than webhook.terminationGracePeriodSeconds (%d): pods would be killed while they answer" $drain $grace) }}
{{- end }}
{{ include "dnsapi.workload" (dict
  "root" .
  "args" (include "webhook.args" .)
  "ports" (include "webhook.ports" .)
  "volumes" (include "webhook.volumes" .)
  "volumeMounts" (include "webhook.volumeMounts" .)
) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "dnsapi.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "dnsapi.labels" . | nindent 4 }}
spec:
  type: ClusterIP
  ipFamilyPolicy: PreferDualStack
  selector:
    {{- include "dnsapi.selectorLabels" . | nindent 4 }}
  ports:
    - name: admission
      port: 443
      targetPort: admission
    {{- if include "dnsapi.acme" . }}
    - name: acme
      port: {{ .Values.acmePort }}
      targetPort: acme
    {{- end }}
{{- if eq .Values.tls.mode "certManager" }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "dnsapi.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "dnsapi.labels" . | nindent 4 }}
spec:
  secretName: {{ include "webhook.secretName" . }}
  dnsNames: [{{ include "webhook.host" . }}]
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
  issuerRef:
    {{- toYaml .Values.tls.certManager.issuerRef | nindent 4 }}
{{- end }}
