apiVersion: v2
name: acme
description: Tells the components of the chart dnsapi that acme.enabled is set. It has no objects.
type: application
version: 0.10.0
appVersion: "0.10.0"
kubeVersion: ">=1.31.0-0"
