# The contract of the Cloudflare provider: what its ZoneClasses, Zones and RecordSets may say.
apiVersion: dns.appthrust.io/v1alpha1
kind: Provider
metadata:
  name: cloudflare.dns.appthrust.io
spec:
  display:
    name: Cloudflare
    description: Zones and DNS records at Cloudflare, proxied records included.
  versions:
    - name: v1alpha1
      served: true
      storage: true
      identity:
        resource:
          group: cloudflare.dns.appthrust.io
          kind: CloudflareIdentity
          scope: Namespaced
      zoneClass:
        schemas:
          parameters:
            openAPIV3Schema:
              type: object
              description: Cloudflare settings of a ZoneClass.
              additionalProperties: false
              properties:
                zoneCreationPolicy:
                  type: string
                  enum: [Create, Deny]
                  description: >-
                    Controls whether a zone may be created at Cloudflare when a Zone does not adopt an existing one.
                    Omitted means Create.
                zoneDeletionPolicy:
                  type: string
                  enum: [Delete, Retain]
                  description: >-
                    Controls whether the zone at Cloudflare is deleted when the Kubernetes Zone is deleted. Omitted means
                    Retain.
      zone:
        schemas:
          adoption:
            openAPIV3Schema:
              type: object
              description: The existing zone to adopt.
              additionalProperties: false
              required: [zoneID]
              properties:
                zoneID:
                  type: string
                  pattern: "^[0-9a-f]{32}$"
                  description: Zone ID of the existing zone, as the dashboard's overview shows it.
          statusProviderData:
            openAPIV3Schema:
              type: object
              description: Public Cloudflare data of a Zone.
              additionalProperties: false
              properties:
                zone:
                  type: object
                  description: The zone at Cloudflare.
                  additionalProperties: false
                  required: [id]
                  properties:
                    id:
                      type: string
                      pattern: "^[0-9a-f]{32}$"
                      description: Zone ID, which adoption takes.
                    status:
                      type: string
                      description: State of the zone; pending means that its domain is not delegated to Cloudflare yet.
                    type:
                      type: string
                      description: Type of the zone; full means that Cloudflare's name servers alone serve it.
      recordSet:
        supportedTypes: [A, AAAA, TXT, CNAME, MX, CAA, NS]
        rdataTypes: [SRV, PTR, DS, HTTPS, SVCB, TLSA, SSHFP, NAPTR]
        schemas:
          options:
            openAPIV3Schema:
              type: object
              description: Cloudflare options of a RecordSet.
              additionalProperties: false
              properties:
                ttl:
                  type: string
                  enum: [Auto]
                  description: Auto leaves the TTL to Cloudflare. Omit spec.ttl then.
                proxied:
                  type: boolean
                  description: >-
                    Whether traffic goes through Cloudflare. For types A, AAAA and CNAME, together with ttl Auto. Omitted
                    means false.
                comment:
                  type: string
                  maxLength: 100
                  description: One line for people who read the records at Cloudflare. It changes no answer.
                tags:
                  type: array
                  maxItems: 20
                  description: >-
                    Tags of the records at Cloudflare, which the free plan does not have. They change no answer.
                  items:
                    type: string
                    pattern: "^[^:]{1,32}(:.{0,100})?$"
                    description: One tag, written as name or name:value.
          adoption:
            openAPIV3Schema:
              type: object
              description: How existing records are adopted. It needs enabled or recordIDs.
              additionalProperties: false
              properties:
                enabled:
                  type: boolean
                  description: >-
                    Whether the records of this name and type are taken over if they are equal to this RecordSet.
                    Omitted means true if there are recordIDs.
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
                recordIDs:
                  type: array
                  minItems: 1
                  maxItems: 400
                  x-kubernetes-list-type: set
                  description: >-
                    IDs of all records of this name and type at Cloudflare. Equal records with other IDs are not taken
                    over. Omitted means any IDs.
                  items:
                    type: string
                    pattern: "^[0-9a-f]{32}$"
                    description: ID of one record.
          statusProviderData:
            openAPIV3Schema:
              type: object
              description: Public Cloudflare data of a RecordSet.
              additionalProperties: false
              properties:
                records:
                  type: array
                  description: The records at Cloudflare.
                  items:
                    type: object
                    description: One record.
                    additionalProperties: false
                    required: [id]
                    properties:
                      id:
                        type: string
                        pattern: "^[0-9a-f]{32}$"
                        description: ID of the record, which adoption takes.
        disableValidations:
          - name: require-ttl
            when: has(self.spec.options) && has(self.spec.options.ttl) && self.spec.options.ttl == 'Auto'
          # Cloudflare answers for a CNAME at the apex with the addresses of its target.
          - name: forbid-cname-apex
            when: "true"
        validationRules:
          - rule: "!has(self.spec.options) || !has(self.spec.options.ttl) || !has(self.spec.ttl)"
            message: spec.ttl must be absent when spec.options.ttl is Auto
          - rule: "!has(self.spec.ttl) || (self.spec.ttl >= 60 && self.spec.ttl <= 86400)"
            message: spec.ttl must be 60 to 86400; for an automatic TTL omit it and set spec.options.ttl to Auto
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.proxied) || self.spec.options.proxied == false
              || self.spec.type in ['A', 'AAAA', 'CNAME']
            message: spec.options.proxied may be true only when spec.type is A, AAAA or CNAME
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.proxied) || self.spec.options.proxied == false
              || has(self.spec.options.ttl)
            message: spec.options.proxied needs spec.options.ttl Auto, and no spec.ttl
          # These two are rules and not patterns of the schema, so that stored RecordSets stay accepted.
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.comment)
              || !self.spec.options.comment.matches('[\\r\\n]')
            message: spec.options.comment must be one line; in YAML, write >- instead of | or >
          - rule: >-
              !has(self.spec.options) || !has(self.spec.options.tags)
              || self.spec.options.tags.all(tag, tag.matches('^[\\pL\\pN_-]+(:|$)'))
            message: spec.options.tags must be name or name:value; a name has only letters, digits, - and _
          - rule: "!has(self.spec.adoption) || has(self.spec.adoption.enabled) || has(self.spec.adoption.recordIDs)"
            message: spec.adoption needs enabled or recordIDs
      zoneUnit:
        disableValidations:
          - name: forbid-cname-coexistence
            when: self.type == 'CNAME' && !(other.type in ['A', 'AAAA', 'CNAME', 'NS'])
        validationRules:
          - rule: self.name == '@' || self.type != 'NS' || other.type == 'DS'
            message: at Cloudflare a delegation (NS) allows only DS records at its name
