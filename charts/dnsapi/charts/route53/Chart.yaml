apiVersion: v2
name: route53
description: The provider controller that programs ZoneUnits at Amazon Route 53. Part of the chart dnsapi, and installable alone.
type: application
version: 0.3.0
appVersion: "0.3.0"
kubeVersion: ">=1.31.0-0"
