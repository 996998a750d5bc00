# The contract of the Azure provider: what its ZoneClasses, Zones and RecordSets may say.
apiVersion: dns.appthrust.io/v1alpha1
kind: Provider
metadata:
  name: azure.dns.appthrust.io
spec:
  display:
    name: Azure
    description: Zones and record sets in Azure DNS and Azure Private DNS, alias record sets included.
  versions:
    - name: v1alpha1
      served: true
      storage: true
      identity:
        resource:
          group: azure.dns.appthrust.io
          kind: AzureIdentity
          scope: Namespaced
      zoneClass:
        schemas:
          parameters:
            openAPIV3Schema:
              type: object
              description: Azure settings of a ZoneClass.
              additionalProperties: false
              properties:
                zoneType:
                  type: string
                  enum: [Public, Private]
                  description: >-
                    It must equal the visibility of the identity. Private zones are only adopted. Omitted means Public.
                zoneCreationPolicy:
                  type: string
                  enum: [Create, Deny]
                  description: Whether a public zone may be created for a Zone that adopts none. Omitted means Create.
                zoneDeletionPolicy:
                  type: string
                  enum: [Delete, Retain]
                  description: Whether a public zone is deleted together with its Zone. Omitted means Retain.
        validationRules:
          - rule: >-
              !has(self.spec.parameters.zoneType) || self.spec.parameters.zoneType == 'Public'
              || ((!has(self.spec.parameters.zoneCreationPolicy) || self.spec.parameters.zoneCreationPolicy == 'Deny')
              && (!has(self.spec.parameters.zoneDeletionPolicy) || self.spec.parameters.zoneDeletionPolicy == 'Retain'))
            message: private zones are never created or deleted; remove zoneCreationPolicy and zoneDeletionPolicy
          - rule: >-
              !has(self.spec.parameters.zoneType) || self.spec.parameters.zoneType != 'Private'
              || !has(self.spec.allowedZones.namespaces.from) || self.spec.allowedZones.namespaces.from == 'Same'
              || has(self.spec.allowedZones.domainNames)
            message: spec.allowedZones.domainNames is required when a private class is open to other namespaces
      zone:
        schemas:
          adoption:
            openAPIV3Schema:
              type: object
              description: The existing zone to adopt. It needs one of the two ids.
              additionalProperties: false
              properties:
                resourceID:
                  type: string
                  maxLength: 512
                  pattern: "^/subscriptions/[^/]+/resource[Gg]roups/[^/]+/providers/[^/]+/(private)?[Dd]ns[Zz]ones/[^/]+$"
                  description: The zone's resource id in Azure.
                zoneID:
                  type: string
                  pattern: "^[-a-z0-9_./]{1,253}@[0-9a-f]{12}$"
                  description: The id that the status of an AzureIdentity or of a Zone shows.
          statusProviderData:
            openAPIV3Schema:
              type: object
              description: Public Azure data of a Zone.
              additionalProperties: false
              properties:
                zoneID:
                  type: string
                  description: The zone's id in dnsapi, which adoption takes.
        validationRules:
          - rule: "!has(self.spec.adoption) || has(self.spec.adoption.resourceID) != has(self.spec.adoption.zoneID)"
            message: spec.adoption needs exactly one of resourceID and zoneID
          - rule: "!has(self.spec.dnssec) || !has(self.spec.dnssec.state)"
            message: spec.dnssec.state must be absent, because dnsapi cannot turn signing on or off at Azure
      recordSet:
        supportedTypes: [A, AAAA, TXT, CNAME, MX, CAA, NS]
        rdataTypes: [SRV, PTR]
        schemas:
          options:
            openAPIV3Schema:
              type: object
              description: Azure options of a RecordSet.
              additionalProperties: false
              properties:
                alias:
                  type: object
                  description: >-
                    Makes an A, AAAA or CNAME record set in a public zone follow an Azure resource. Omit spec.ttl and
                    the values then.
                  additionalProperties: false
                  required: [resourceID]
                  properties:
                    resourceID:
                      type: string
                      maxLength: 1024
                      pattern: "^/subscriptions/[^/]+/resource[Gg]roups/[^/]+/providers/[^/]+(/[^/]+/[^/]+)+$"
                      description: >-
                        The resource id of a public IP address, a Traffic Manager profile, a Front Door or CDN
                        endpoint, or a record set of the same zone and type.
          adoption:
            openAPIV3Schema:
              type: object
              description: How an existing record set is adopted.
              additionalProperties: false
              required: [enabled]
              properties:
                enabled:
                  type: boolean
                  description: >-
                    Whether dns-api may adopt an existing record set that equals what the RecordSet asks for.
                whenMissing:
                  type: string
                  enum: [Fail, Create]
                  description: >-
                    What happens when there is no record set to adopt: Fail reports it, Create creates it. Omitted means
                    Fail.
                whenDifferent:
                  type: string
                  enum: [Fail, Overwrite]
                  description: >-
                    What happens when the existing record set differs: Fail reports it, Overwrite takes it over and
                    corrects it. Omitted means Fail. Outside the Zone's namespace, Overwrite needs the Zone's
                    annotation dns.appthrust.io/allow-adoption.
                marker:
                  type: object
                  description: >-
                    Adopt only a record set whose TXT marker of ExternalDNS names this owner. The members are that
                    deployment's flags. Outside the Zone's namespace, this needs the Zone's annotation
                    dns.appthrust.io/allow-marker-adoption, which then covers Overwrite too, or allow-adoption.
                  additionalProperties: false
                  required: [txtOwnerId]
                  properties:
                    txtOwnerId:
                      type: string
                      minLength: 1
                      maxLength: 253
                      description: Its --txt-owner-id.
                    txtPrefix:
                      type: string
                      maxLength: 253
                      pattern: '^([-A-Za-z0-9_.]|%\{record_type\})*$'
                      description: Its --txt-prefix.
                    txtSuffix:
                      type: string
                      maxLength: 253
                      pattern: '^([-A-Za-z0-9_.]|%\{record_type\})*$'
                      description: Its --txt-suffix.
                    txtWildcardReplacement:
                      type: string
                      maxLength: 63
                      pattern: '^[-A-Za-z0-9_]*$'
                      description: Its --txt-wildcard-replacement.
                preview:
                  type: boolean
                  description: >-
                    Only compare with the provider, and report what would happen. The RecordSet writes nothing and
                    owns nothing. It can be removed later, but not added.
          statusProviderData:
            openAPIV3Schema:
              type: object
              description: Public data of a RecordSet; there is none.
              additionalProperties: false
        disableValidations:
          - name: require-ttl
            when: has(self.spec.options) && has(self.spec.options.alias)
          - name: require-a-addresses
            when: has(self.spec.options) && has(self.spec.options.alias)
          - name: require-aaaa-addresses
            when: has(self.spec.options) && has(self.spec.options.alias)
          - name: require-cname-target
            when: has(self.spec.options) && has(self.spec.options.alias)
        validationRules:
          - rule: "!has(self.spec.options) || !has(self.spec.options.alias) || self.spec.type in ['A', 'AAAA', 'CNAME']"
            message: spec.options.alias may be set only when spec.type is A, AAAA or CNAME
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.alias)
              || !(has(self.spec.ttl) || has(self.spec.a) || has(self.spec.aaaa) || has(self.spec.cname))
            message: spec.ttl and the values must be absent when spec.options.alias is set
