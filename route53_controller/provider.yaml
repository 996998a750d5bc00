# The contract of the Route 53 provider: what its ZoneClasses, Zones and RecordSets may say.
apiVersion: dns.appthrust.io/v1alpha1
kind: Provider
metadata:
  name: route53.dns.appthrust.io
spec:
  display:
    name: Amazon Route 53
    description: Public and private hosted zones and record sets in Amazon Route 53, alias records included.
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
                    existing hosted zone. With zoneType Private, the same for a private one. Omitted means Create.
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
                    already exists. Only hosted zones of the same zoneType count. Omitted means Deny.
                tags:
                  type: object
                  description: Additional Route 53 tags applied to hosted zones created by this ZoneClass.
                  additionalProperties:
                    type: string
                    description: One Route 53 tag value applied to hosted zones created by this ZoneClass.
                zoneType:
                  type: string
                  enum: [Public, Private]
                  description: >-
                    Whether the hosted zones answer on the internet or only in VPCs. Route 53 cannot convert a hosted
                    zone, so Zones that have one stop working if you change this. Omitted means Public.
                vpcs:
                  type: array
                  minItems: 1
                  maxItems: 300
                  description: >-
                    The VPCs in which private hosted zones answer. A class that only adopts may omit this; associations
                    then stay as they are.
                  items:
                    type: object
                    description: One VPC.
                    additionalProperties: false
                    required: [id, region]
                    properties:
                      id:
                        type: string
                        pattern: "^vpc-[0-9a-z]{1,32}$"
                        description: The VPC's ID, such as vpc-0a1b2c3d.
                      region:
                        type: string
                        maxLength: 64
                        pattern: "^(eusc|[a-z]{2})(-[a-z]+)+-[0-9]+$"
                        description: The VPC's region, such as eu-central-1.
                      association:
                        type: string
                        enum: [Associate, Authorize]
                        description: >-
                          Authorize is for a VPC of another account: dnsapi creates the authorization, and that account
                          associates the VPC. Omitted means Associate.
                dnssec:
                  type: object
                  description: What Route 53 needs to sign a hosted zone. Only a Zone's spec.dnssec.state turns signing on.
                  additionalProperties: false
                  required: [kmsKeyARN]
                  properties:
                    kmsKeyARN:
                      type: string
                      maxLength: 256
                      pattern: "^arn:aws[a-z-]*:kms:[a-z0-9-]+:[0-9]{12}:key/[A-Za-z0-9-]+$"
                      description: >-
                        The KMS key for hosted zones that have no key-signing key yet: ECC_NIST_P256, in us-east-1.
                        A change does not affect hosted zones that have one.
        validationRules:
          - rule: >-
              !has(self.spec.parameters.vpcs)
              || (has(self.spec.parameters.zoneType) && self.spec.parameters.zoneType == 'Private')
            message: spec.parameters.vpcs may be set only when spec.parameters.zoneType is Private
          # The comparison of all pairs is too slow for long lists. There, the first entry of a VPC counts.
          - rule: >-
              !has(self.spec.parameters.vpcs) || size(self.spec.parameters.vpcs) > 30
              || self.spec.parameters.vpcs.all(one, self.spec.parameters.vpcs.exists_one(other, other.id == one.id))
            message: spec.parameters.vpcs must not list a VPC twice
          - rule: >-
              !has(self.spec.parameters.zoneType) || self.spec.parameters.zoneType != 'Private'
              || (has(self.spec.parameters.zoneCreationPolicy) && self.spec.parameters.zoneCreationPolicy == 'Deny')
              || (has(self.spec.parameters.vpcs)
              && self.spec.parameters.vpcs.exists(vpc, !has(vpc.association) || vpc.association != 'Authorize'))
            message: >-
              spec.parameters.vpcs needs a VPC of this account (without association Authorize) to create private hosted
              zones. To only adopt them, set zoneCreationPolicy to Deny
          - rule: >-
              !has(self.spec.parameters.zoneType) || self.spec.parameters.zoneType != 'Private'
              || !has(self.spec.allowedZones.namespaces.from) || self.spec.allowedZones.namespaces.from == 'Same'
              || has(self.spec.allowedZones.domainNames)
            message: >-
              spec.allowedZones.domainNames is required when a private class is open to other namespaces, because a
              private hosted zone overrides its whole domain in the VPCs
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
                  description: >-
                    Route 53 public hosted zone ID of the existing hosted zone to adopt. With a private ZoneClass, a
                    private one.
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
                vpcs:
                  type: array
                  description: The VPCs that are associated with a private hosted zone.
                  items:
                    type: object
                    description: One VPC.
                    additionalProperties: false
                    required: [id, region]
                    properties:
                      id:
                        type: string
                        description: The VPC's ID.
                      region:
                        type: string
                        description: The VPC's region.
      recordSet:
        supportedTypes: [A, AAAA, TXT, CNAME, MX, CAA, NS]
        rdataTypes: [SRV, PTR, DS, HTTPS, SVCB, TLSA, SSHFP, NAPTR]
        # Source: Amazon Route 53 API Reference, ResourceRecordSet, Type.
        aliasTypes: [A, AAAA, TXT, CNAME, MX, CAA, SRV, PTR, DS, HTTPS, SVCB, TLSA, SSHFP, NAPTR]
        setIdentifiers: true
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
                    All other types except NS can be aliases too, if the target has that type.
                  additionalProperties: false
                  required: [dnsName, hostedZoneID, evaluateTargetHealth]
                  properties:
                    dnsName:
                      type: string
                      maxLength: 254
                      pattern: '^([a-z0-9_*-]+(/[0-9]+)?\.)+$'
                      description: DNS name of the Route 53 alias target. Use a trailing root dot. Write a wildcard as *.
                    hostedZoneID:
                      type: string
                      pattern: "^Z[A-Z0-9]{1,31}$"
                      description: >-
                        Hosted zone ID of the alias target resource, such as an Elastic Load Balancer
                        CanonicalHostedZoneId.
                    evaluateTargetHealth:
                      type: boolean
                      description: Whether Route 53 evaluates target health for this alias record.
                weight:
                  type: integer
                  minimum: 0
                  maximum: 255
                  description: >-
                    Weighted routing: this member's share of the answers. If all weights are 0, all members get an
                    equal share.
                failover:
                  type: string
                  enum: [Primary, Secondary]
                  description: "Failover routing: the Secondary answers while the Primary is unhealthy."
                latencyRegion:
                  type: string
                  maxLength: 64
                  pattern: '^[a-z]+(-[a-z]+)+-[0-9]+$'
                  description: "Latency routing: the AWS region of this member's target, such as eu-central-1."
                geolocation:
                  type: object
                  description: >-
                    Geolocation routing: where the clients are that get this member. Set continent or country.
                  additionalProperties: false
                  properties:
                    continent:
                      type: string
                      enum: [AF, AN, AS, EU, NA, OC, SA]
                      description: The code of a continent.
                    country:
                      type: string
                      pattern: '^([A-Z]{2}|\*)$'
                      description: The ISO 3166-1 code of a country, such as DE, or * for all other locations.
                    subdivision:
                      type: string
                      pattern: '^[A-Z0-9]{1,3}$'
                      description: The code of a part of the country, such as CA for California.
                multiValueAnswer:
                  type: boolean
                  enum: [true]
                  description: "Multivalue routing: Route 53 answers with up to eight healthy members."
                healthCheckID:
                  type: string
                  pattern: '^[-0-9A-Za-z]{1,64}$'
                  description: >-
                    The ID of an existing Route 53 health check. Route 53 leaves this member out while it is unhealthy.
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
          - rule: "!has(self.spec.options) || !has(self.spec.options.alias) || self.spec.type != 'NS'"
            message: spec.options.alias must be absent when spec.type is NS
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
          - rule: "!has(self.spec.options) || !has(self.spec.options.alias) || !has(self.spec.rdata)"
            message: spec.rdata must be absent when spec.options.alias is set
          - rule: >-
              has(self.spec.setIdentifier) || !has(self.spec.options) || !(has(self.spec.options.weight)
              || has(self.spec.options.failover) || has(self.spec.options.latencyRegion)
              || has(self.spec.options.geolocation) || has(self.spec.options.multiValueAnswer)
              || has(self.spec.options.healthCheckID))
            message: spec.setIdentifier is required when spec.options has a routing policy or healthCheckID
          - rule: >-
              !has(self.spec.setIdentifier) || has(self.spec.options) && (has(self.spec.options.weight) ? 1 : 0)
              + (has(self.spec.options.failover) ? 1 : 0) + (has(self.spec.options.latencyRegion) ? 1 : 0)
              + (has(self.spec.options.geolocation) ? 1 : 0) + (has(self.spec.options.multiValueAnswer) ? 1 : 0) == 1
            message: >-
              spec.options must have exactly one of weight, failover, latencyRegion, geolocation and multiValueAnswer
              when spec.setIdentifier is set
          - rule: "!has(self.spec.setIdentifier) || !(self.spec.type in ['NS', 'DS'])"
            message: spec.setIdentifier must be absent when spec.type is NS or DS
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.multiValueAnswer)
              || self.spec.type != 'CNAME' && !has(self.spec.options.alias)
            message: spec.options.multiValueAnswer must be absent for a CNAME or an alias
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.geolocation)
              || has(self.spec.options.geolocation.continent) != has(self.spec.options.geolocation.country)
            message: spec.options.geolocation must have either continent or country
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.geolocation)
              || !has(self.spec.options.geolocation.subdivision)
              || has(self.spec.options.geolocation.country) && self.spec.options.geolocation.country != '*'
            message: spec.options.geolocation.subdivision needs the code of its country in spec.options.geolocation.country
