apiVersion: v2
name: core
description: The controller that composes claims into ZoneUnits and projects results back. Part of the chart dnsapi, and installable alone.
type: application
version: 0.10.0
appVersion: "0.10.0"
kubeVersion: ">=1.31.0-0"
