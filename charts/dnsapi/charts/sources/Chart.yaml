apiVersion: v2
name: sources
description: The controller that publishes Gateway routes, Services and Ingresses as RecordSets. Part of the chart dnsapi, and installable alone.
type: application
version: 0.10.0
appVersion: "0.10.0"
kubeVersion: ">=1.31.0-0"
