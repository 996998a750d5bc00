sections:
- title: ZoneClass
  source: core API specification, ZoneClass
  rows:
    CORE-ZC-001: provider (name and version) and controllerName are required and never change
    CORE-ZC-002:
      says: The CRD itself refuses a changed provider or controllerName
      tier: apiserver
    CORE-ZC-003: 'provider.name names a cluster-scoped Provider: no namespace, no kind'
    CORE-ZC-004: provider.version names a version of that Provider; one that does not exist or is not served is refused
      at admission
    CORE-ZC-005: controllerName has a DNS subdomain and one path segment after a slash; a bare domain is refused
    CORE-ZC-006:
      says: The CRD refuses a controllerName without a path
      tier: apiserver
    CORE-ZC-007: 'identityRef is required and has a name only: no namespace, group or kind'
    CORE-ZC-008: The identity lives in the class's own namespace; its kind comes from the Provider version
    CORE-ZC-009: parameters are checked against zoneClass.schemas.parameters of the named version
    CORE-ZC-010: 'allowedZones says which namespaces'' Zones may use the class: Same (default), Selector or All'
    CORE-ZC-011: Accepted is the only condition, with the documented reasons for each status
    CORE-ZC-012: The core controller writes nothing to a ZoneClass, and has no right to
    CORE-ZC-013: The webhook checks identityRef, parameters and allowedZones against the Provider version
    CORE-ZC-014: A provider controller reconciles only classes whose controllerName is its own
    CORE-ZC-015: A provider controller sets Accepted=True when a class is statically acceptable
- title: 'Zone: fields and responsibility'
  source: core API specification, Zone
  rows:
    CORE-ZN-001: 'domainName is the apex: lower-case ASCII without a final dot, IDN as Punycode'
    CORE-ZN-002: An upper-case, Unicode or dot-terminated domainName is refused and never rewritten
    CORE-ZN-003:
      says: The CRD refuses upper case and a final dot in domainName
      tier: apiserver
    CORE-ZN-004: domainName, zoneClassRef and provider never change
    CORE-ZN-005:
      says: The CRD itself refuses a change of domainName, zoneClassRef or provider
      tier: apiserver
    CORE-ZN-006: zoneClassRef.namespace defaults to the Zone's own namespace
    CORE-ZN-007: provider.name and provider.version are required
    CORE-ZN-008: adoption is optional and may be edited
    CORE-ZN-009: adoption is opaque and checked against zone.schemas.adoption of the named version
    CORE-ZN-010: Once something is managed, an adoption that points elsewhere stops the provider without a write
    CORE-ZN-011: Without allowedRecordSets only RecordSets of the Zone's namespace may attach
    CORE-ZN-012: 'Zone and class may be applied in any order: a missing class is no reason to refuse a Zone'
    CORE-ZN-013: A provider that differs from the class's is not refused at admission but a condition
    CORE-ZN-014: managementPolicy, useExisting, protected and a deletion policy are no fields of Zone.spec
    CORE-ZN-015: Core resolves the class, compares providers, applies allowedZones, converts the payload and writes ZoneUnit.spec.zone
    CORE-ZN-016: Provider controllers write ZoneUnit.status, and core projects it to Zone.status
- title: 'Zone: allowedRecordSets'
  source: core API specification, allowedRecordSets
  rows:
    CORE-AR-001: Rules are alternatives
    CORE-AR-002: Inside a rule namespaces and records must both match
    CORE-AR-003: The selector looks at the labels of the RecordSet's namespace
    CORE-AR-004: Entries of records are alternatives
    CORE-AR-005: The pattern is matched against the relative record name, never the full name
    CORE-AR-006: Patterns match the whole name without ^ and $
    CORE-AR-007: '@, * and *.name are matched only where the pattern says so'
    CORE-AR-008: types is compared with spec.type; provider options change nothing about it
    CORE-AR-009: There is no list of namespace names, only labels
    CORE-AR-010: The CRD requires selector, records, name.pattern and types
    CORE-AR-011: records and types must not be empty
    CORE-AR-012: An empty selector is refused, so that no Zone opens to all namespaces by accident
    CORE-AR-013:
      says: The CRD refuses an empty selector
      tier: apiserver
    CORE-AR-014: An empty selector that was stored past admission matches nobody
    CORE-AR-015: A pattern must compile, with the place in the refusal
    CORE-AR-016: A type that neither core nor a Provider supports is refused
    CORE-AR-017: A pattern of .* is allowed and grants every name
    CORE-AR-018: Policy is not evaluated inside one namespace
    CORE-AR-019: A RecordSet outside of the policy is admitted and gets Accepted=False NotAllowedByZone
    CORE-AR-020: A policy that shrinks is admitted without a look at the RecordSets that it excludes
    CORE-AR-021: After a shrink existing RecordSets of other namespaces get NotAllowedByZone
    CORE-AR-022: 'An item that is no longer allowed stays in the ledger with allowed: false'
    CORE-AR-023: 'A provider neither creates nor changes a record set with allowed: false'
    CORE-AR-024: External records go only when the RecordSet is deleted, never because of a policy
    CORE-AR-025: A change of namespace labels is policy drift too, and works both ways
    CORE-AR-026: Namespace updates are not intercepted
    CORE-AR-027: 'Message when no rule matches the namespace: RecordSet namespace is not allowed by the referenced Zone'
    CORE-AR-028: 'Message when no pattern matches: RecordSet name is not allowed by the referenced Zone'
    CORE-AR-029: 'Message when the type is not listed: RecordSet type is not allowed for this RecordSet name by the referenced
      Zone'
    CORE-AR-030: Messages tell no selector, label, pattern, type list or rule index
- title: 'Zone: status'
  source: core API specification, Zone Status
  rows:
    CORE-ZS-001: nameServers are those that the provider reports for the zone
    CORE-ZS-002:
      says: A programmed Zone shows the four name servers of its hosted zone
      tier: e2e
    CORE-ZS-003: provider.data shows public data, and internal state is never projected
    CORE-ZS-004: 'Accepted=False InvalidZoneClassRef: the reference is no legal object name'
    CORE-ZS-005: 'Accepted=False NotAllowedByZoneClass: the class does not allow the Zone''s namespace or domain'
    CORE-ZS-006: 'Accepted=False ZoneClassNotAccepted: the class is refused'
    CORE-ZS-007: Accepted=False InvalidIdentityRef comes with the provider's verdict
    CORE-ZS-008: 'Accepted=False InvalidProvider: the version has no zone section'
    CORE-ZS-009: 'Accepted=False ProviderMismatch: the class is of another Provider'
    CORE-ZS-010: 'Accepted=False InvalidProviderPayload: adoption does not match the schema'
    CORE-ZS-011: 'Accepted=False ProviderConversionFailed: the conversion failed for good or gave an invalid payload'
    CORE-ZS-012: Accepted=False InvalidAdoption and ManagedResourceMismatch come with the provider's verdict
    CORE-ZS-013: 'Accepted=False DeniedByPolicy: a rule of the Provider, or the provider''s verdict'
    CORE-ZS-014: Accepted=Unknown ZoneClassNotResolved while the class is missing
    CORE-ZS-015: Accepted=Unknown IdentityNotResolved while the class waits for its identity
    CORE-ZS-016: Accepted=Unknown ProviderConversionUnavailable while the conversion service is away; it is asked again
    CORE-ZS-017: Accepted=Unknown ProviderStorageVersionNotResolved while Provider, version or storage version is missing
    CORE-ZS-018: A Provider or version that cannot be resolved is Unknown and not False InvalidProvider, because it may
      come
    CORE-ZS-019: Programmed=True means that the last observation matches and no change is pending
    CORE-ZS-020: Every Programmed=False reason of the table reaches the Zone as the provider reports it
    CORE-ZS-021: A Zone's conditions are Accepted and Programmed, and Reconciling or Stalled while true
    CORE-ZS-022: Condition status is True, False or Unknown
    CORE-ZS-023: A reason must stand in the table for its type and status, or be declared by the Provider version
    CORE-ZS-024: The table of Zone reasons is exactly the specified one
    CORE-ZS-025: Each Accepted reason of the table has an input that reaches it
    CORE-ZS-026: nameServers may be empty or absent
    CORE-ZS-027: 'Name servers are canonical: no upper case, final dot, address or URL'
    CORE-ZS-028: A name server listed twice is refused
    CORE-ZS-029: A condition counts for the Zone only at the Zone's own generation
- title: 'Zone: Events'
  source: core API specification, Zone Events
  rows:
    CORE-ZE-001: An Event is emitted when status or reason of a condition changes
    CORE-ZE-002: The same state observed again is not told again
    CORE-ZE-003: For condition Events the Event reason is the condition reason
    CORE-ZE-004: Messages name the domain, and never a secret or a raw body
    CORE-ZE-005: Core reasons have no provider prefix
    CORE-ZE-006: Accepted is Normal, related to the class
    CORE-ZE-007: InvalidZoneClassRef is a Warning, related to the class if there is one
    CORE-ZE-008: NotAllowedByZoneClass, ZoneClassNotAccepted and ProviderMismatch are Warnings, related to the class
    CORE-ZE-009: InvalidIdentityRef and ProviderAccessDenied are Warnings, related to the identity
    CORE-ZE-010: InvalidProvider is a Warning, related to the Provider
    CORE-ZE-011: InvalidAdoption and ManagedResourceMismatch are Warnings without related
    CORE-ZE-012: DeniedByPolicy is a Warning, related to the class
    CORE-ZE-013: ProviderChangePending and Programmed are Normal without related
    CORE-ZE-014: ExternalResourceNotFound, ExternalResourceMismatch, ProviderConflict, ProviderUnavailable and ReconcileError
      are Warnings without related
    CORE-ZE-015: ProviderInvalidRequest is a Warning, related to the Zone
    CORE-ZE-016: ExternalResourceAdopted, ExternalResourceDeleted and ExternalResourceRetained tell what became of the external
      zone
    CORE-ZE-017: The sentence of acceptance names domain and class
    CORE-ZE-018:
      says: Events carry the claim's kind and UID, related, and the controller's name
      tier: apiserver
- title: 'RecordSet: fields and identity'
  source: core API specification, RecordSet
  rows:
    CORE-RS-001: zoneRef, provider, type and name are required and never change
    CORE-RS-002:
      says: The CRD itself refuses a change of zoneRef, provider, type or name
      tier: apiserver
    CORE-RS-003: zoneRef.namespace defaults to the RecordSet's namespace
    CORE-RS-004: ttl is an integer from 1 to 2147483647
    CORE-RS-005:
      says: The CRD refuses a ttl of 0
      tier: apiserver
    CORE-RS-006: ttl may be edited, in place
    CORE-RS-007: options and adoption are opaque and checked against the version's schemas
    CORE-RS-008: A RecordSet is admitted although its Zone or class is missing, or names another Provider
    CORE-RS-009: Provider mismatch is a condition
    CORE-RS-010: supportedTypes may list A, AAAA, TXT, CNAME, MX, CAA and NS, nothing else
    CORE-RS-011: 'Identity is zone, type and name: a second claim of one identity conflicts'
    CORE-RS-012: 'A CNAME owns its name: it conflicts with every other type, whichever came first'
    CORE-RS-013: forbid-cname-coexistence can be switched off for pairs by zoneUnit.disableValidations
    CORE-RS-014: The name is not repeated inside bodies
    CORE-RS-015: Core converts the payload and writes accepted claims as items
    CORE-RS-016: A refused or unresolved claim gets its verdict on its own status
    CORE-RS-017: Provider controllers do not read RecordSets for what they program
- title: 'RecordSet: names'
  source: core API specification, RecordSet
  rows:
    CORE-RN-001: '@, *, *.name and dotted labels are record names; labels have letters, digits and inner hyphens'
    CORE-RN-002: A wildcard is the whole first label and stands nowhere else
    CORE-RN-003: Upper case, Unicode, empty labels and a final dot are refused
    CORE-RN-004: Labels have at most 63 characters
    CORE-RN-005: A full name of 253 characters is accepted, one of 254 refused
    CORE-RN-006: A full name that is too long is refused at creation where the Zone is known and takes the claim, else told as a warning
    CORE-RN-007: Checks of the name alone run although the Zone is missing
    CORE-RN-008: TXT and CNAME names may have underscore labels
    CORE-RN-009: An underscore label is lower case, and something must follow the underscore
    CORE-RN-010: Other types refuse underscore labels
    CORE-RN-011: NS is refused at @ and at wildcards
    CORE-RN-012:
      says: The CRD refuses NS at @ and at wildcards
      tier: apiserver
    CORE-RN-013: A wildcard is always written *, provider escapes such as \052 are refused
    CORE-RN-014: The full name is record name and domain, @ the domain itself
- title: 'RecordSet: bodies'
  source: core API specification, RecordSet
  rows:
    CORE-RB-001: Each type has its body and forbids the others
    CORE-RB-002:
      says: The CRD refuses the body of another type
      tier: apiserver
    CORE-RB-003: The type's body and a ttl are required
    CORE-RB-004: require-ttl and the required bodies of A, AAAA and TXT can be switched off by the Provider
    CORE-RB-005: A takes IPv4 addresses only
    CORE-RB-006:
      says: The CRD refuses what is no IPv4 address in an A record set
      tier: apiserver
    CORE-RB-007: AAAA takes IPv6 addresses only; scope ids and v4-mapped addresses are refused
    CORE-RB-008: Addresses of equal meaning are duplicates
    CORE-RB-009: Addresses are compared by meaning, so spelling is no drift
    CORE-RB-010: Values are stored as they were written
    CORE-RB-011: TXT values have 1 to 4000 octets
    CORE-RB-012: Equal TXT strings in one set are refused
    CORE-RB-013: TXT is compared as a set of strings, case and spaces counting
    CORE-RB-014: TXT refuses what is not printable ASCII unless the Provider switches that off
    CORE-RB-015: A CNAME target is a canonical DNS name, no address and no URL
    CORE-RB-016: A CNAME target may have underscore labels
    CORE-RB-017: A CNAME at @ is refused unless the Provider switches forbid-cname-apex off
    CORE-RB-018: An MX preference is 0 to 65535
    CORE-RB-019:
      says: The CRD refuses a preference of 65536
      tier: apiserver
    CORE-RB-020: An MX exchange is a canonical DNS name; the refusal names its place
    CORE-RB-021: Equal pairs of preference and exchange are refused, one preference with several exchanges is not
    CORE-RB-022: MX at @ is allowed, beside other types but CNAME
    CORE-RB-023: A null MX has preference 0 and stands alone
    CORE-RB-024:
      says: The CRD refuses a null MX beside another one or with a preference
      tier: apiserver
    CORE-RB-025: CAA tags are lower-case letters and digits and not a closed list; an unknown one is at most warned about
    CORE-RB-026:
      says: The CRD refuses an upper-case CAA tag
      tier: apiserver
    CORE-RB-027: Equal CAA entries are refused
    CORE-RB-028: CAA values are not judged by what they mean to a CA
    CORE-RB-029: NS lists at least one canonical name server without repetition
    CORE-RB-030: Targets, exchanges and name servers may lie outside of the zone and are not resolved
    CORE-RB-031: MX and CAA are compared as sets
    CORE-RB-032: Types without a standard body, such as SRV, are refused
    CORE-RB-033:
      says: The CRD refuses an unknown type
      tier: apiserver
    CORE-RB-034: Core interprets no provider-specific option
- title: 'ZoneUnit: ledger'
  source: core API specification, ZoneUnit
  rows:
    CORE-ZU-001: A ZoneUnit has namespace and name of its Zone
    CORE-ZU-002:
      says: The CRD refuses a ZoneUnit whose name differs from spec.zone.ref.name
      tier: apiserver
    CORE-ZU-003: The webhook refuses a ZoneUnit in another namespace than its Zone
    CORE-ZU-004: spec.provider names Provider and storage version and never changes
    CORE-ZU-005:
      says: The CRD refuses a change of spec.provider
      tier: apiserver
    CORE-ZU-006: spec.zone holds reference, generation, domain, resolved class and converted adoption
    CORE-ZU-007: spec.zone holds no UID
    CORE-ZU-008: Items are keyed by recordSetNamespace and recordSetName, without a nested reference and without a UID
    CORE-ZU-009:
      says: Two items of one key are refused by the list map
      tier: apiserver
    CORE-ZU-010: An item holds the claim's generation, relative name, type, content and converted payload
    CORE-ZU-011: 'allowed: false marks an item that is kept for ownership and cleanup only'
    CORE-ZU-012: deletionRequested is set when the claim is being deleted and cleanup is needed
    CORE-ZU-013: No item is made for a claim that has not been restored; an item that is there is kept until it comes back
    CORE-ZU-014: Stricter pair rules of the Provider (zoneUnit.validationRules) make a conflict
    CORE-ZU-015: 'The owner of an item keeps the name, whatever is older; an owner with allowed: false too'
    CORE-ZU-016: Without an owner the oldest claim wins, then namespace and name
    CORE-ZU-017: The losers get RecordSetConflict on their own status and are not in the ledger
    CORE-ZU-018: A loser is promoted when the owner has gone
    CORE-ZU-019: status.observedGeneration is a generation of the unit
    CORE-ZU-020: The unit itself has Programmed and no Accepted
    CORE-ZU-021: provider.state is internal and not projected
    CORE-ZU-022: status.recordSets[] has key, generation, conditions, public data and internal state
    CORE-ZU-023: Provider controllers write status only, core writes spec only
    CORE-ZU-024: provider.data is checked against statusProviderData of the storage version
    CORE-ZU-025: The unit is Programmed=False if any target is, Unknown if one is and none is False, else True
    CORE-ZU-026: Manual deletion of a ZoneUnit is refused while its Zone lives and is not deleting
    CORE-ZU-027:
      says: The API server refuses to delete a ledger while its Zone lives
      tier: apiserver
    CORE-ZU-028: A ZoneUnit may be deleted when its Zone is deleting or missing
    CORE-ZU-029: Core does not delete a ZoneUnit because its Zone is missing
    CORE-ZU-030: While the Zone is missing the ledger is not rebuilt, and claims are ZoneNotResolved
    CORE-ZU-031: A claim of a name that the ledger keeps for a claim not back yet is OwnerStateNotResolved
    CORE-ZU-032: OwnerResolutionPending and RecordSetRefNotResolved are no reasons
    CORE-ZU-033: 'Names of a ZoneUnit are trusted by providers: there is no InvalidZoneUnitName'
- title: Deletion protocol
  source: core API specification, ZoneUnit
  rows:
    CORE-DL-001: Core holds a finalizer on Zone and ZoneUnit while cleanup must be observed
    CORE-DL-002: The provider holds its own finalizer on the ZoneUnit while it has something to clean up
    CORE-DL-003: While claims hold an item in a deleting Zone, the unit stays active and the provider gets no signal
    CORE-DL-004: The waiting Zone is Programmed=False ProviderChangePending and says which RecordSets must be deleted or
      moved first
    CORE-DL-005: A refused claim does not hold up its Zone
    CORE-DL-006: A deleting claim in a deleting Zone is cleaned up by deletionRequested
    CORE-DL-007: Once no claim holds an item, core deletes the ZoneUnit before it lets go of the Zone
    CORE-DL-008: A deleting Zone without claims and without ZoneUnit is let go at once
    CORE-DL-009: The deletionTimestamp of the ZoneUnit is the provider's signal
    CORE-DL-010: Core lets go of the ZoneUnit after the provider, and of the Zone after the ZoneUnit
    CORE-DL-011: 'A deleted claim: deletionRequested, provider''s report, claim''s finalizer, item, in this order'
    CORE-DL-012: An item disappears only after the provider reported, or when it stands elsewhere
    CORE-DL-013: A provider controller has no right to write claims, their finalizers included
    CORE-DL-014: A unit without finalizer and cleanup of the provider goes without it
    CORE-DL-015: A claim that was never accepted has no finalizer and goes at once
    CORE-DL-016: A namespace goes with everything in it in any order; if the class retains zones, a Zone's records
      that are not young first need a confirmation
    CORE-DL-017:
      says: The API server's namespace controller gets rid of a namespace with everything in it, slices included
      tier: apiserver
    CORE-DL-018:
      says: A deleted namespace takes records and hosted zone with it
      tier: e2e
    CORE-DL-019: Claims of other namespaces are served until they are deleted themselves
    CORE-DL-020: Nothing that a live claim has is deleted at the provider
    CORE-DL-021: A deletion that is stuck shows the provider's reason on the claim
- title: 'RecordSet: status'
  source: core API specification, RecordSet Status
  rows:
    CORE-RT-001: There is one Zone and no list of parents
    CORE-RT-002: observedGeneration is the generation that the status was computed from
    CORE-RT-003: zone.ref is the resolved Zone with its namespace
    CORE-RT-004: zone.ref equals the defaulted zoneRef, or the status write is refused
    CORE-RT-005: zone is absent while the Zone is not resolved
    CORE-RT-006: status.zone has no controllerName
    CORE-RT-007: provider.data is projected and checked against statusProviderData
    CORE-RT-008: 'Accepted is composed: core''s refusal decides, else the provider''s verdict'
    CORE-RT-009: A Zone with Accepted=False makes its RecordSets ZoneNotAccepted, whatever they were before
    CORE-RT-010: 'Accepted=False InvalidZoneRef: the reference is no legal object name'
    CORE-RT-011: 'Accepted=False InvalidProvider: no recordSet section, or the type is not supported'
    CORE-RT-012: Accepted=False ProviderMismatch
    CORE-RT-013: Accepted=False InvalidProviderPayload and ProviderConversionFailed
    CORE-RT-014: Accepted=False RecordSetConflict names the owner
    CORE-RT-015: 'Accepted=False DeniedByPolicy: content, rules, full name or size'
    CORE-RT-016: Accepted=False InvalidIdentityRef, InvalidAdoption, ManagedResourceMismatch come with the provider's verdict
    CORE-RT-017: Accepted=Unknown ZoneNotResolved, ZoneClassNotResolved, ProviderStorageVersionNotResolved while something
      is missing
    CORE-RT-018: Accepted=Unknown ProviderConversionUnavailable while the service is away
    CORE-RT-019: Programmed is as the provider reports it at this generation
    CORE-RT-020: A claim without an item has no Programmed condition
    CORE-RT-021: Every Programmed reason of the table reaches the RecordSet
    CORE-RT-022: The conditions are those of a Zone; reasons are from the table or the Provider
    CORE-RT-023: The table of RecordSet reasons is exactly the specified one
    CORE-RT-024: Each Accepted reason of the table has an input that reaches it
    CORE-RT-025: A status is written only when it differs
    CORE-RT-026:
      says: A status that somebody else wrote over is put right
      tier: apiserver
    CORE-RT-027: lastTransitionTime changes only with the status
- title: 'RecordSet: Events'
  source: core API specification, RecordSet Events
  rows:
    CORE-RE-001: Events are emitted on a change of status or reason only
    CORE-RE-002: Messages name type, name and Zone; the full name where the specification gives no sentence
    CORE-RE-003: A conflict names the owner, which is related
    CORE-RE-004: Accepted is Normal, related to the Zone
    CORE-RE-005: InvalidZoneRef is a Warning, related to the Zone if there is one
    CORE-RE-006: InvalidProvider is a Warning, related to the Provider
    CORE-RE-007: ProviderMismatch, NotAllowedByZone, ZoneNotAccepted are Warnings, related to the Zone
    CORE-RE-008: DeniedByPolicy is a Warning, related to the Zone
    CORE-RE-009: InvalidAdoption and ManagedResourceMismatch are Warnings without related
    CORE-RE-010: ProviderChangePending, ProviderChangeDeferred and Programmed are Normal, related to the Zone
    CORE-RE-011: ExternalResourceNotFound, ExternalResourceMismatch and ReconcileError are Warnings without related
    CORE-RE-012: ProviderConflict, ProviderInvalidRequest and ProviderUnavailable are Warnings, related to the Zone
    CORE-RE-013: ProviderAccessDenied is a Warning, related to the identity
    CORE-RE-014: ExternalResourceAdopted and ExternalResourceDeleted tell what became of the external record set
    CORE-RE-015: The example sentences of the specification are ours
    CORE-RE-016:
      says: The related Provider of DeniedByPolicy
      decision: The table offers Zone or Provider; ours is always the Zone, because that is where people look next
    CORE-RE-017:
      says: Standing examples for Cloudflare (proxied, automatic TTL)
      decision: There is no Cloudflare Provider here; what its schema needs (disableValidations, rules, pair rules) is proved
        with Providers of the tests
