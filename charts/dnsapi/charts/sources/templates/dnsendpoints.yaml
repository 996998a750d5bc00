{{- /*
The CRD of DNSEndpoint, only where the cluster has none. It is created once, and never updated or deleted: ExternalDNS
may replace it at any time, and then it is theirs.

Where Helm reaches the cluster, it is a hook. A hook is no part of the release, so no upgrade, rollback or uninstall
touches it, and Helm never deletes a CRD that is a hook. Argo CD would, so `helm template` prints an ordinary object.
It has no label part-of, by which people delete the CRDs of dnsapi.

The fields of an entry have no types, so that the API server does not refuse all entries because of one.
*/}}
{{- $name := "dnsendpoints.externaldns.k8s.io" }}
{{- if and (.Values.dnsEndpoints).enabled (not (.Capabilities.APIVersions.Has "externaldns.k8s.io/v1alpha1/DNSEndpoint")) }}
{{- if not (lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" $name) }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: {{ $name }}
  annotations:
    api-approved.kubernetes.io: unapproved, a definition of ExternalDNS's kind by dnsapi
    {{- if lookup "v1" "Namespace" "" "kube-system" }}
    helm.sh/hook: pre-install,pre-upgrade
    {{- end }}
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  group: externaldns.k8s.io
  scope: Namespaced
  names:
    kind: DNSEndpoint
    listKind: DNSEndpointList
    plural: dnsendpoints
    singular: dnsendpoint
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - {name: First-Name, type: string, jsonPath: ".spec.endpoints[0].dnsName"}
        - {name: Type, type: string, jsonPath: ".spec.endpoints[0].recordType"}
        - {name: Targets, type: string, jsonPath: ".spec.endpoints[0].targets"}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          description: >-
            DNSEndpoint lists DNS records by their full names. dnsapi creates a RecordSet for each name and type, and
            reports problems in Events. `kubectl dns wait dnsendpoint/NAME` waits until the records are live.
          type: object
          x-kubernetes-preserve-unknown-fields: true
          properties:
            spec:
              description: The records.
              type: object
              x-kubernetes-preserve-unknown-fields: true
              properties:
                endpoints:
                  description: One entry for each name and type. A bad entry does not stop the others.
                  type: array
                  items:
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      dnsName:
                        description: The full name, such as www.example.com.
                        x-kubernetes-preserve-unknown-fields: true
                      recordType:
                        description: The type in capitals, such as A, AAAA, CNAME, TXT, MX, SRV or CAA.
                        x-kubernetes-preserve-unknown-fields: true
                      targets:
                        description: A list of values, such as [192.0.2.10], or ["10 mail.example.com"] for MX.
                        x-kubernetes-preserve-unknown-fields: true
                      recordTTL:
                        description: The TTL in seconds. The default is the pipeline's, usually 300.
                        x-kubernetes-preserve-unknown-fields: true
                      setIdentifier:
                        description: Tells the members of a routing policy apart. Leave it out for other records.
                        x-kubernetes-preserve-unknown-fields: true
                      providerSpecific:
                        description: A list of a provider's options, each with a name and a value. Both are strings.
                        x-kubernetes-preserve-unknown-fields: true
            status:
              description: It has no results. For those, see the Events and the RecordSets.
              type: object
              x-kubernetes-preserve-unknown-fields: true
{{- end }}
{{- end }}
