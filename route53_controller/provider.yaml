# The contract of the Route 53 provider: what its ZoneClasses, Zones and RecordSets may say.
apiVersion: dns.appthrust.io/v1alpha1
kind: Provider
metadata:
  name: route53.dns.appthrust.io
spec:
  display:
    name: Amazon Route 53
    description: Public hosted zones and record sets in Amazon Route 53, alias records included.
  versions:
    - name: v1alpha1
      served: true
      storage: true
      identity:
        resource:
          group: route53.dns.appthrust.io
          kind: Route53Identity
          scope: Namespaced
      zoneClass:
        schemas:
          parameters:
            openAPIV3Schema:
              type: object
              description: Route 53 settings of a ZoneClass.
              additionalProperties: false
              properties:
                zoneCreationPolicy:
                  type: string
                  enum: [Create, Deny]
                  description: >-
                    Controls whether dns-api may create a Route 53 public hosted zone when a Zone does not adopt an
                    existing hosted zone. Omitted means Create.
                zoneDeletionPolicy:
                  type: string
                  enum: [Delete, Retain]
                  description: >-
                    Controls whether dns-api deletes the Route 53 hosted zone when the Kubernetes Zone is deleted.
                    Omitted means Retain.
                sameNameZonePolicy:
                  type: string
                  enum: [Allow, Deny]
                  description: >-
                    Controls whether dns-api may create a new Route 53 hosted zone when another same-name hosted zone
                    already exists. Omitted means Deny.
                tags:
                  type: object
                  description: Additional Route 53 tags applied to hosted zones created by this ZoneClass.
                  additionalProperties:
                    type: string
                    description: One Route 53 tag value applied to hosted zones created by this ZoneClass.
      zone:
        schemas:
          adoption:
            openAPIV3Schema:
              type: object
              description: The existing hosted zone to adopt.
              additionalProperties: false
              required: [hostedZoneId]
              properties:
                hostedZoneId:
                  type: string
                  pattern: "^Z[A-Z0-9]{1,31}$"
                  description: Route 53 public hosted zone ID of the existing hosted zone to adopt.
          statusProviderData:
            openAPIV3Schema:
              type: object
              description: Public Route 53 data of a Zone.
              additionalProperties: false
              properties:
                hostedZoneID:
                  type: string
                  pattern: "^Z[A-Z0-9]{1,31}$"
                  description: Route 53 hosted zone ID managed for this Zone.
      recordSet:
        supportedTypes: [A, AAAA, TXT, CNAME, MX, CAA, NS]
        rdataTypes: [SRV, PTR, DS, HTTPS, SVCB, TLSA, SSHFP, NAPTR]
        schemas:
          options:
            openAPIV3Schema:
              type: object
              description: Route 53 options of a RecordSet.
              additionalProperties: false
              properties:
                alias:
                  type: object
                  description: >-
                    Route 53 alias target for an A or AAAA RecordSet. Alias records omit TTL and standard record values.
                  additionalProperties: false
                  required: [dnsName, hostedZoneID, evaluateTargetHealth]
                  properties:
                    dnsName:
                      type: string
                      maxLength: 254
                      pattern: '^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+$'
                      description: DNS name of the Route 53 alias target. Use a trailing root dot.
                    hostedZoneID:
                      type: string
                      pattern: "^Z[A-Z0-9]{1,31}$"
                      description: >-
                        Hosted zone ID of the alias target resource, such as an Elastic Load Balancer
                        CanonicalHostedZoneId.
                    evaluateTargetHealth:
                      type: boolean
                      description: Whether Route 53 evaluates target health for this alias record.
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
                    Whether dns-api may adopt an existing Route 53 record set matching the accepted Zone and RecordSet
                    desired state.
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
                    dns.appthrust.io/allow-adoption.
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
              description: Public Route 53 data of a RecordSet; there is none.
              additionalProperties: false
        disableValidations:
          - name: require-ttl
            when: has(self.spec.options) && has(self.spec.options.alias)
          - name: require-a-addresses
            when: has(self.spec.options) && has(self.spec.options.alias)
          - name: require-aaaa-addresses
            when: has(self.spec.options) && has(self.spec.options.alias)
        validationRules:
          - rule: "!has(self.spec.options) || !has(self.spec.options.alias) || self.spec.type in ['A', 'AAAA']"
            message: spec.options.alias may be set only when spec.type is A or AAAA
          - rule: "!has(self.spec.options) || !has(self.spec.options.alias) || !has(self.spec.ttl)"
            message: spec.ttl must be absent when spec.options.alias is set
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.alias) || !has(self.spec.a)
              || !has(self.spec.a.addresses)
            message: spec.a.addresses must be absent when spec.options.alias is set
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.alias) || !has(self.spec.aaaa)
              || !has(self.spec.aaaa.addresses)
            message: spec.aaaa.addresses must be absent when spec.options.alias is set
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.alias) || !has(self.spec.txt)
              || !has(self.spec.txt.values)
            message: spec.txt.values must be absent when spec.options.alias is set
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.alias) || !has(self.spec.cname)
              || !has(self.spec.cname.target)
            message: spec.cname.target must be absent when spec.options.alias is set
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.alias) || !has(self.spec.mx)
              || !has(self.spec.mx.records)
            message: spec.mx.records must be absent when spec.options.alias is set
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.alias) || !has(self.spec.caa)
              || !has(self.spec.caa.records)
            message: spec.caa.records must be absent when spec.options.alias is set
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.alias) || !has(self.spec.ns)
              || !has(self.spec.ns.nameServers)
            message: spec.ns.nameServers must be absent when spec.options.alias is set
