apiVersion: v2
name: dnsapi
description: DNS for Kubernetes platforms, zones and record sets as claims that are owned, admitted and programmed.
type: application
version: 0.3.0
appVersion: "0.3.0"
kubeVersion: ">=1.31.0-0"
keywords: [dns, route53, external-dns]
dependencies:
  - name: core
    version: 0.3.0
    condition: core.enabled
  - name: route53
    version: 0.3.0
    condition: route53.enabled
  - name: cloudflare
    version: 0.3.0
    condition: cloudflare.enabled
  - name: rfc2136
    version: 0.3.0
    condition: rfc2136.enabled
  - name: webhook
    version: 0.3.0
    condition: webhook.enabled
  - name: sources
    version: 0.3.0
    condition: sources.enabled
