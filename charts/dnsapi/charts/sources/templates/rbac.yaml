{{- include "dnsapi.globals" . }}
{{- include "sources.addDNSEndpoints" . }}
{{/* What each source reads: the group and kinds of the objects themselves, and of those that lend them addresses. */}}
{{- define "sources.readers" -}}
gateway-httproute: {gateway.networking.k8s.io: [gateways, listenersets, httproutes]}
gateway-grpcroute: {gateway.networking.k8s.io: [gateways, listenersets, grpcroutes]}
gateway-tlsroute: {gateway.networking.k8s.io: [gateways, listenersets, tlsroutes]}
gateway-tcproute: {gateway.networking.k8s.io: [gateways, listenersets, tcproutes]}
gateway-udproute: {gateway.networking.k8s.io: [gateways, listenersets, udproutes]}
service: {"": [services, nodes, pods], discovery.k8s.io: [endpointslices]}
ingress: {networking.k8s.io: [ingresses]}
crd: {externaldns.k8s.io: [dnsendpoints]}
istio-gateway: {networking.istio.io: [gateways], "": [services]}
istio-virtualservice: {networking.istio.io: [gateways, virtualservices], "": [services]}
openshift-route: {route.openshift.io: [routes]}
traefik-proxy:
  {{- if not .Values.settings.traefikDisableNew }}
  traefik.io: [ingressroutes, ingressroutetcps, ingressrouteudps]
  {{- end }}
  {{- if .Values.settings.traefikEnableLegacy }}
  traefik.containo.us: [ingressroutes, ingressroutetcps, ingressrouteudps]
  {{- end }}
{{- end }}
{{- define "sources.rules" -}}
# Where records may go: pipelines, Zones and what they admit.
- apiGroups: [externaldns.k8s.io]
  resources: [dnsproviders, clusterdnsproviders]
  verbs: [list, watch]
- apiGroups: [externaldns.k8s.io]
  resources: [dnsproviders/status, clusterdnsproviders/status]
  verbs: [patch]
- apiGroups: [dns.appthrust.io]
  resources: [zones]
  verbs: [list, watch]
- apiGroups: [dns.appthrust.io]
  resources: [zoneclasses]
  verbs: [get]
{{- range include "dnsapi.providers" . | fromYamlArray }}
{{- if .pipelineType }}
- apiGroups: [{{ .group }}]
  resources: [{{ .identities }}]
  verbs: [list, watch]
{{- end }}
{{- end }}
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list, watch]
# Which of the kinds below the cluster serves, and in which version.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  verbs: [list, watch]
# What is published. Admission and the rules of the Zones hold for it as for everybody.
- apiGroups: [dns.appthrust.io]
  resources: [recordsets]
  verbs: [get, list, watch, create, patch, delete]
{{- $groups := dict }}
{{- range $source, $kinds := include "sources.readers" . | fromYaml }}
{{- if has $source $.Values.settings.source }}
{{- range $group, $resources := $kinds }}
{{- $_ := set $groups $group (concat (index $groups $group | default list) $resources | uniq) }}
{{- end }}
{{- end }}
{{- end }}
{{- range $group, $resources := $groups }}
- apiGroups: [{{ $group | quote }}]
  resources: [{{ join ", " $resources }}]
  verbs: [list, watch]
{{- end }}
{{- if has "crd" .Values.settings.source }}
# The sources clear the status that ExternalDNS has left in a DNSEndpoint, because Helm and Flux would wait for it.
- apiGroups: [externaldns.k8s.io]
  resources: [dnsendpoints/status]
  verbs: [patch]
{{- end }}
{{- range .Values.references }}
{{- if or (has "secrets" .resources) (has "*" .resources) }}
{{- fail "sources.references must name its resources, and never secrets" }}
{{- end }}
- apiGroups: {{ toJson .apiGroups }}
  resources: {{ toJson .resources }}
  verbs: [get, list, watch]
{{- end }}
{{- if .Values.managed.enabled }}
# Managed pipelines: what is made for them is never deleted.
- apiGroups: [dns.appthrust.io]
  resources: [zones]
  verbs: [get]
- apiGroups: [dns.appthrust.io]
  resources: [zoneclasses, zones]
  verbs: [create, patch]
{{- range include "dnsapi.providers" . | fromYamlArray }}
{{- if .pipelineType }}
- apiGroups: [{{ .group }}]
  resources: [{{ .identities }}]
  verbs: [get, create, patch]
{{- end }}
{{- end }}
{{- end }}
{{ include "dnsapi.eventRules" . }}
{{- end }}
{{- define "sources.acmeRules" -}}
# Challenges become RecordSets, in the Zones that admit their namespace.
- apiGroups: [acme.cert-manager.io]
  resources: [challenges]
  verbs: [list, watch]
- apiGroups: [dns.appthrust.io]
  resources: [recordsets]
  verbs: [list, watch, create, patch, delete]
- apiGroups: [dns.appthrust.io]
  resources: [zones]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list, watch]
{{ include "dnsapi.eventRules" . }}
{{- end }}
{{- if include "sources.pipelines" . }}
{{ include "dnsapi.grant" (dict "root" . "scope" "Cluster" "rules" (include "sources.rules" .)) }}
{{- end }}
{{- if include "dnsapi.acme" . }}
---
{{ include "dnsapi.grant" (dict "root" . "scope" "Cluster" "suffix" "-acme" "rules" (include "sources.acmeRules" .)) }}
{{- end }}
{{- if include "sources.controllers" . }}
{{- $lease := dict "Chart" .Chart "Values" .Values "Lease" (include "sources.otherLease" .) }}
---
{{ include "dnsapi.grant" (dict "root" . "suffix" "-leader" "rules" (include "dnsapi.leaseRules" $lease)) }}
{{- end }}
