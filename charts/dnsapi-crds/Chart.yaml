apiVersion: v2
name: dnsapi-crds
description: The CustomResourceDefinitions of dnsapi; installed and upgraded by themselves, kept on uninstall.
type: application
version: 0.10.0
appVersion: "0.10.0"
kubeVersion: ">=1.31.0-0"
keywords: [dns, route53, external-dns]
