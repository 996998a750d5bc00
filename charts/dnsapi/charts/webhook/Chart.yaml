apiVersion: v2
name: webhook
description: The validating admission webhook and the conversion endpoint. Part of the chart dnsapi, and installable alone.
type: application
version: 0.10.0
appVersion: "0.10.0"
kubeVersion: ">=1.31.0-0"
