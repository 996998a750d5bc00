apiVersion: v2
name: rfc2136
description: The provider controller that programs ZoneUnits at DNS servers that take dynamic updates. Part of the chart dnsapi, and installable alone.
type: application
version: 0.3.0
appVersion: "0.3.0"
kubeVersion: ">=1.31.0-0"
