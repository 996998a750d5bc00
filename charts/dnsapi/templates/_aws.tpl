{{/* Annotations of a component's service account, IRSA's among them. */}}
{{- define "dnsapi.accountAnnotations" -}}
{{- $aws := .Values.aws | default dict }}
{{- $irsa := ternary (dict "eks.amazonaws.com/role-arn" $aws.roleARN) dict (not (empty $aws.roleARN)) }}
{{- with merge (dict) (.Values.serviceAccount.annotations | default dict) $irsa }}
{{- toYaml . }}
{{- end }}
{{- end }}

{{/* What is wrong where keys and a role are given. Older format: values of 0.1.0 may have both, so an upgrade is only told. */}}
{{- define "dnsapi.keysAndRole" -}}
{{- if and (.Values.aws | default dict).secretName (contains "eks.amazonaws.com/role-arn" (include "dnsapi.accountAnnotations" .)) }}
route53.aws.secretName and a role of the service account (route53.aws.roleARN) are both set: the keys are used and the role is not. Remove one of them
{{- end }}
{{- end }}

{{/* Environment variables of a component: the AWS SDK's, then those of the values. */}}
{{- define "dnsapi.environment" -}}
{{- $aws := .Values.aws | default dict }}
{{- with $aws.region }}
- name: AWS_REGION
  value: {{ . | quote }}
{{- end }}
{{- with $aws.secretName }}
{{- $secret := . }}
{{- range $key := list "aws_access_key_id" "aws_secret_access_key" }}
- name: {{ upper $key }}
  valueFrom:
    secretKeyRef:
      name: {{ $secret }}
      key: {{ $key }}
{{- end }}
{{- end }}
{{- with .Values.env }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/*
The options of a provider's controller that would otherwise lend its own cloud role to identities of any namespace. An
empty settings.runtimeIdentityNamespaces means the platform's namespaces.
*/}}
{{- define "dnsapi.providerArgsWithOwnRole" -}}
{{ include "dnsapi.providerArgs" . }}
{{- if not .Values.settings.runtimeIdentityNamespaces }}
{{- $namespaces := list .Release.Namespace "dns-platform" .Release.PipelineNamespace | compact | uniq }}
- {{ printf "--runtime-identity-namespaces=%s" (join "," $namespaces) | quote }}
{{- end }}
{{- end }}
