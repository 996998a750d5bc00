# The contract of the Google Cloud DNS provider: what its ZoneClasses, Zones and RecordSets may say.
apiVersion: dns.appthrust.io/v1alpha1
kind: Provider
metadata:
  name: google.dns.appthrust.io
spec:
  display:
    name: Google Cloud DNS
    description: Public and private managed zones of Google Cloud DNS.
  versions:
    - name: v1alpha1
      served: true
      storage: true
      identity:
        resource:
          group: google.dns.appthrust.io
          kind: GoogleIdentity
          scope: Namespaced
      zoneClass:
        schemas:
          parameters:
            openAPIV3Schema:
              type: object
              description: Cloud DNS settings of a ZoneClass.
              additionalProperties: false
              properties:
                zoneCreationPolicy:
                  type: string
                  enum: [Create, Deny]
                  description: >-
                    Whether a public managed zone may be created when a Zone adopts none. Omitted means Create.
                zoneDeletionPolicy:
                  type: string
                  enum: [Delete, Retain]
                  description: Whether a public managed zone is deleted with its Zone. Omitted means Retain.
                sameNameZonePolicy:
                  type: string
                  enum: [Allow, Deny]
                  description: >-
                    Whether a managed zone may be created when the project has another public one for the domain.
                    Omitted means Deny.
                zoneType:
                  type: string
                  enum: [Public, Private]
                  description: >-
                    The visibility of the identity. Private zones are only adopted, never created or deleted. Omitted
                    means Public.
        validationRules:
          - rule: >-
              !has(self.spec.parameters.zoneType) || self.spec.parameters.zoneType != 'Private'
              || ((!has(self.spec.parameters.zoneCreationPolicy) || self.spec.parameters.zoneCreationPolicy == 'Deny')
              && (!has(self.spec.parameters.zoneDeletionPolicy) || self.spec.parameters.zoneDeletionPolicy == 'Retain'))
            message: >-
              private managed zones are only adopted: remove spec.parameters.zoneCreationPolicy and zoneDeletionPolicy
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
              description: The existing managed zone to adopt, by name or by ID.
              additionalProperties: false
              properties:
                managedZone:
                  type: string
                  pattern: "^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$"
                  description: The zone's name in the project, such as example-com.
                managedZoneID:
                  type: string
                  pattern: "^[1-9][0-9]{0,19}$"
                  description: Google's number for the zone, in quotes.
          statusProviderData:
            openAPIV3Schema:
              type: object
              description: Public Cloud DNS data of a Zone.
              additionalProperties: false
              properties:
                managedZone:
                  type: string
                  description: The zone's name in the project.
                managedZoneID:
                  type: string
                  description: Google's number for the zone.
        validationRules:
          - rule: "!has(self.spec.adoption) || has(self.spec.adoption.managedZone) != has(self.spec.adoption.managedZoneID)"
            message: spec.adoption needs exactly one of managedZone and managedZoneID
      recordSet:
        supportedTypes: [A, AAAA, TXT, CNAME, MX, CAA, NS]
        rdataTypes: [SRV, PTR, DS, HTTPS, SVCB, TLSA, SSHFP, NAPTR]
        schemas:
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
                    Whether dnsapi may adopt an existing record set that equals what the RecordSet asks for.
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
