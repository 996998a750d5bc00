sections:
- title: 'Route53Identity: spec'
  source: Route 53 provider specification, Route53Identity
  rows:
    R53-ID-001: Route53Identity is namespaced and lives in the namespace of the ZoneClass that names it
    R53-ID-002: 'accountID is the final account that the identity operates: twelve digits, compared with what STS names'
    R53-ID-003: region is required and is the region of the SDK and of STS
    R53-ID-004: credentials is a union with exactly one member
    R53-ID-005: credentials.runtime is the SDK's default credential chain of the controller's own environment
    R53-ID-006: assumeRoleChain is assumed in order, each role with the credentials of the one before
    R53-ID-007: Without assumeRoleChain the source's credentials are used directly
    R53-ID-008: externalID is passed to STS
    R53-ID-009: A session name that is omitted is generated, stable and legal
    R53-ID-010: Role ARNs must be of IAM roles and of the region's partition
- title: 'Route53Identity: status'
  source: Route 53 provider specification, Route53Identity status
  rows:
    R53-IS-001: Accepted comes from the spec and the policy alone, without a call
    R53-IS-002: Ready=True means that STS confirmed the final account
    R53-IS-003: 'Accepted=False InvalidRegion: no region of any partition'
    R53-IS-004: 'Accepted=False InvalidCredentialSource: none or several sources'
    R53-IS-005: Accepted=False InvalidAssumeRoleChain
    R53-IS-006: 'Accepted=False DeniedByPolicy: the platform''s settings refuse the identity'
    R53-IS-007: Ready=False CredentialUnavailable
    R53-IS-008: Ready=False AssumeRoleFailed names the step by its index
    R53-IS-009: Ready=False AccountMismatch
    R53-IS-010: Ready=False ProviderAccessDenied
    R53-IS-011: 'Ready=False ProviderUnavailable: an outage, a rate limit, a passing failure'
    R53-IS-012: 'Ready=False ReconcileError: a failure of the controller''s own, without its text'
    R53-IS-013: status.accountID is what STS named
    R53-IS-014: observedGeneration is the generation that was checked
    R53-IS-015: lastCredentialCheckTime is set whenever a live check ends, well or badly
    R53-IS-016: nextCredentialCheckTime shows the next scheduled check and is empty where none is
    R53-IS-017: Configuration errors and AccountMismatch are not tried again on a short loop
    R53-IS-018: What time may mend is checked again after a minute, what is good after ten
    R53-IS-019: A changed spec or Secret is checked at once
    R53-IS-020: The controller's own status write asks for no other check
    R53-IS-021: 'Each change of a condition is one Event: Normal where it is True, Warning otherwise, with the condition''s
      reason'
    R53-IS-022: No credential, role ARN or account id is in a condition's message, an Event or a log line
    R53-IS-023:
      says: Identities settle against a real API server and STS, and tell no secret
      tier: apiserver
- title: ZoneClass
  source: Route 53 provider specification, Route 53 ZoneClass controller
  rows:
    R53-ZC-001: Only classes of our controllerName and Provider are reconciled
    R53-ZC-002: parameters are zoneCreationPolicy, zoneDeletionPolicy, sameNameZonePolicy and tags, and nothing else
    R53-ZC-003: The schemas describe their fields in the specified words
    R53-ZC-004: zoneCreationPolicy defaults to Create, zoneDeletionPolicy to Retain, sameNameZonePolicy to Deny
    R53-ZC-005: The class is Accepted when its parameters fit and its identity is accepted; whether that is Ready is no matter
    R53-ZC-006: A reserved tag key in tags makes the class DeniedByPolicy
    R53-ZC-007: An identity that is missing or not looked at makes it Unknown IdentityNotResolved, a refused one False InvalidIdentityRef
    R53-ZC-008: The class controller calls no hosted zone action
    R53-ZC-009:
      says: A class settles on a real API server
      tier: apiserver
- title: Identity of a zone
  source: Route 53 provider specification, ZoneUnit controller and identities
  rows:
    R53-UI-001: 'An identity that is not resolved: zone Accepted=Unknown IdentityNotResolved, and no call'
    R53-UI-002: 'A refused identity: zone Accepted=False InvalidIdentityRef'
    R53-UI-003: 'An identity that is not Ready: Programmed=False ProviderIdentityNotReady of the zone and of accepted record
      sets, and no call'
    R53-UI-004: Claims are told nothing of the identity's details
    R53-UI-005: The ZoneUnit controller reads claims as metadata only and writes none
- title: 'Hosted zones: creation'
  source: Route 53 provider specification, Controller Responsibility
  rows:
    R53-HZ-001: A public hosted zone is created where the class allows and the Zone adopts none
    R53-HZ-002: 'zoneCreationPolicy Deny without adoption: Accepted=False DeniedByPolicy'
    R53-HZ-003: 'sameNameZonePolicy Deny: an existing public zone of the name is ProviderConflict'
    R53-HZ-004: 'sameNameZonePolicy Allow: another zone of the name may be created'
    R53-HZ-005: A private zone of the name is no obstacle, and no fan-out reaches it
    R53-HZ-006: The CallerReference stands in provider.state alone, neither in spec nor in public data
    R53-HZ-007: The reference is made of the unit's UID and an attempt number and stored before the call
    R53-HZ-008: After a crash the zone with the stored reference is found and is ours, before sameNameZonePolicy is looked
      at
    R53-HZ-009: A reference that was used up makes way for the next attempt number
    R53-HZ-010: 'With status and adoption lost a zone of the name is not taken: ProviderConflict'
    R53-HZ-011: With status lost the zone is recovered by explicit adoption
    R53-HZ-012: The zone's name servers are published
    R53-HZ-013: provider.data.hostedZoneID is public
    R53-HZ-014: A pending creation is kept in provider.state until INSYNC and makes Programmed=False ProviderChangePending
    R53-HZ-015: Quotas are reported and tried again with back-off
    R53-HZ-016: A hosted zone that vanished is ExternalResourceNotFound and never created again by itself
    R53-HZ-017: A one-time token in recreate-zone lets it be created again
    R53-HZ-018: A zone counts as vanished only in the identity's own account
    R53-HZ-019: A deleted claim whose zone has vanished waits, and says how to give up
    R53-HZ-020: Of two units that name one hosted zone only one holds it; the other is ProviderConflict
    R53-HZ-023: 'sameNameZonePolicy Deny holds for Zones of one name that come at once, too: one of them makes the zone'
    R53-HZ-022: 'An identity of another account than the zone''s: Accepted=False InvalidIdentityRef, nothing given up'
    R53-HZ-021:
      says: A zone is created and programmed from a real ledger
      tier: apiserver
- title: 'Hosted zones: adoption'
  source: Route 53 provider specification, Zone adoption
  rows:
    R53-HA-001: hostedZoneId is in Z form; paths and ARNs are refused
    R53-HA-002: 'An adopted zone must exist: else ExternalResourceNotFound'
    R53-HA-003: 'An adopted zone must be of the type of its class and of the domain: else ExternalResourceMismatch'
    R53-HA-004: What fits is managed, its id stored, its records left alone
    R53-HA-005: An adoption that comes true later needs no edit
    R53-HA-006: While the managed zone exists, an adoption that points elsewhere is ManagedResourceMismatch without a write
- title: 'Hosted zones: tags'
  source: Route 53 provider specification, ownership tags
  rows:
    R53-TG-001: Created and adopted zones get the five ownership tags
    R53-TG-002: The class's tags are set beside them, in chunks of ten
    R53-TG-003: Tags that left the class are removed only if we set them; those of others stay
    R53-TG-004: 'Reserved keys in the class: Accepted=False DeniedByPolicy'
    R53-TG-005: Tags that are missing after a crash are completed on the next pass
    R53-TG-006: Ownership tags of another Zone draw a Warning before ours replace them
- title: 'Hosted zones: deletion'
  source: Route 53 provider specification, zoneDeletionPolicy
  rows:
    R53-HD-001: 'Retain: the hosted zone stays and the finalizer goes'
    R53-HD-002: A policy changed to Retain starts no deletion
    R53-HD-003: 'Delete: record sets first, then the zone, then the finalizer'
    R53-HD-004: 'Foreign record sets keep the zone: the finalizer stays, ProviderConflict'
    R53-HD-005: The provider finalizer stands before the first write outside
    R53-HD-006: A lost answer to the deletion ends well
    R53-HD-007: A zone that was deleted by hand is no obstacle
    R53-HD-008: Events ExternalResourceDeleted, ExternalResourceRetained and ExternalResourceAdopted
    R53-HD-009: Class and identity are held while cleanup is owed, and not for a unit that made nothing
    R53-HD-010: A missing class is named while something is left
    R53-HD-011: For cleanup the last good keys outlive their Secret; after a restart the manual step is named
    R53-HD-012: What stands in a hosted zone that another unit holds is not said to be cleaned up unless that unit has it
- title: Observation
  source: Route 53 provider specification, drift and re-observation
  rows:
    R53-OB-001: Settled zones are observed again on an interval that is a setting, with jitter
    R53-OB-002: Drift of what is ours is healed; the rest is reported or left
    R53-OB-003: A changed reconcile-request looks again at once and, where all is right, sends and flips nothing
    R53-OB-004: A settled zone costs no call and no write until the next check
    R53-OB-005: Programmed=True only after INSYNC and after the record set was read again
    R53-OB-006: Nothing is concluded from a failed or partial list
    R53-OB-007: A throttled page is asked for again as that page
    R53-OB-008: A record inserted while paging is never overwritten
    R53-OB-009: After a change only its names are read; one change in 10,000 costs at most 4 calls
    R53-OB-010: A restart with 10,000 record sets that are right costs at most 37 calls and no change; a drift check the same
    R53-OB-011: Names with octal escapes are the names they stand for
    R53-OB-012: Pending fields are kept only while PENDING; what is INSYNC leaves no history
    R53-OB-013: Intervals of observation, of questions about changes and of retries are configuration, not spec
- title: 'Record sets: what is written and compared'
  source: Route 53 provider specification, Route 53 RecordSet Provider Schema
  rows:
    R53-RS-001: A, AAAA, TXT, CNAME, MX, CAA, delegated NS and aliases are supported; SRV is not
    R53-RS-002: AAAA values are compared as addresses
    R53-RS-003: TXT values are quoted, escaped and split into chunks of 255 octets
    R53-RS-004: Quotes, escapes and chunk borders alone are no drift; values are an unordered set
    R53-RS-005: Only printable ASCII is admitted in texts, and the controller checks it again
    R53-RS-006: CNAME is one value with a final dot, compared as a name
    R53-RS-007: Several CNAME values observed are drift
    R53-RS-008: MX is written "preference exchange.", null MX "0 ."; compared as pairs
    R53-RS-009: CAA is written with a quoted value; compared as triples
    R53-RS-010: A value that cannot be read is drift, never an error
    R53-RS-011: Delegated NS values have a final dot and are compared as an unordered set
    R53-RS-012: The zone's own NS and SOA are never written
    R53-RS-013: An alias has no TTL and no body; every type but NS may be one
    R53-RS-014: 'An alias is applied as given: nothing is looked up or filled in'
    R53-RS-015: Alias targets are compared without final dot, case and path
    R53-RS-016: A CNAME at the apex or beside others is ProviderConflict
    R53-RS-017: No option has to guess whether a code is a continent or a country
    R53-RS-018: TXT values of more than 4,000 characters, 400 values and 15,000 characters are refused by name
- title: 'Record sets: ownership'
  source: Route 53 provider specification, record set ownership
  rows:
    R53-RO-001: Only items of the ledger are acted on; ownership stands in the ledger, not at Route 53
    R53-RO-002: A record set that does not exist is created
    R53-RO-003: One that our status shows as programmed may be updated
    R53-RO-004: One that exists without that is ProviderConflict and stays
    R53-RO-005: Adoption succeeds only where TTL and values, or the alias target, are equal in meaning
    R53-RO-006: 'Nothing to adopt: ExternalResourceNotFound; something else: ExternalResourceMismatch'
    R53-RO-007: whenMissing Create creates what is not there
    R53-RO-008: An adopted record set is ours afterwards
    R53-RO-009: Deletion computes its target from spec and acts only on what status shows as ours
    R53-RO-010: deletionRequested ends in deletionCompleted once Route 53 no longer has it
    R53-RO-011: Items that are not allowed are neither created nor changed, but can leave
    R53-RO-012: Routing-policy record sets of others at a name are a conflict that names the set
    R53-RO-013: A record set has no public provider data
    R53-RO-014: A conflict heals by itself when its cause goes
    R53-RO-015:
      says: Programmed, deleted and released on a real API server
      tier: apiserver
- title: Writes
  source: Route 53 provider specification, ChangeResourceRecordSets; additions, writes
  rows:
    R53-WR-001: A new record set is a CREATE, a changed one DELETE of what was observed plus CREATE in one batch
    R53-WR-002: An edit of somebody else between reading and writing is never overwritten
    R53-WR-003: 'The intent is stored before the call: after a crash or a time-out the records are ours'
    R53-WR-004: A lost answer of nothing is sent again
    R53-WR-005: Batches hold at most 1,000 elements and 32,000 characters, packed exactly
    R53-WR-006: Alias targets go before the aliases that point at them
    R53-WR-007: What finds no room is Programmed=False ProviderChangeDeferred and goes later
    R53-WR-008: 'Any number of disjoint changes is in flight; an edit does not wait for somebody else''s propagation'
    R53-WR-009: 'An edit of what is in flight follows it: ProviderChangeDeferred, then programmed'
    R53-WR-010: A type change is one batch
    R53-WR-011: A handover inside a namespace leaves no moment without an answer; across namespaces nothing is inherited
    R53-WR-012: Of two items of one identity only the programmed one is acted on
    R53-WR-013: 1,000 new record sets that wait for the start cost at most 12 calls
    R53-WR-014: The same 1,000 arriving one by one cost at most 30 calls
    R53-WR-015: Where Route 53 takes 45 s for a change, one of somebody else waits at most 1 s beside a bulk of 1,000
- title: One bad record
  source: additions to the specification, one bad record never holds up the others
  rows:
    R53-IB-001: Both forms of InvalidChangeBatch are read
    R53-IB-002: The offender leaves the batch by name or value; words that name nothing halve it
    R53-IB-003: All others are programmed in the same pass, for 40 more calls at most
    R53-IB-004: A malformed record set waits for an edit, also across a restart
    R53-IB-005: What time can mend is tried again with back-off
- title: Budget and errors
  source: additions to the specification, rate budget; errors
  rows:
    R53-BU-001: All zones of an account share one token bucket, 5/s with a burst of 10 by default
    R53-BU-002: User changes go before drift checks, which take at most half and are not starved
    R53-BU-003: Zones take turns
    R53-BU-004: Throttling slows the budget down that was short, successes win it back; PriorRequestNotComplete is waited for in its hosted zone alone
    R53-BU-005: A minute of throttling flips no Programmed that stands
    R53-BU-006: The budget is visible in metrics
    R53-BU-007: Every error code has one outcome; unknown ones are ProviderUnavailable at 5xx, else ProviderInvalidRequest
    R53-BU-008: ProviderAccessDenied is not tried again at once, and heals when access is granted
    R53-BU-009: A clock that is off is told as such
    R53-BU-010: What AWS says is sanitised before it reaches anybody
    R53-BU-011: One unreadable zone says nothing about the others
    R53-BU-012: Calls have time-outs
- title: Guard, pause, restore
  source: additions to the specification, mass deletion; pause and restore
  rows:
    R53-GU-001: 'Deletions past both limits are held: ProviderChangeDeferred, a Warning, a metric, a token'
    R53-GU-002: The token lets exactly what was wanted go, once
    R53-GU-003: Deletions of the last ten minutes count together
    R53-GU-004: Few deletions and small shares go at once; 0 turns the guard off
    R53-GU-005: A deleting Zone whose class says Delete is exempt
    R53-GU-006: A paused zone is observed and not written
    R53-GU-010: A ledger that is put back, with its status or object by object, goes on where it was
    R53-GU-007: 'restore: adopt-matching takes over what equals the items present, each once'
- title: Credentials and policy
  source: additions to the specification, credentials per identity
  rows:
    R53-CR-001: secretRef names a Secret of the namespace with the documented keys
    R53-CR-002: A changed Secret takes effect without a restart
    R53-CR-003: Secrets are read only in namespaces that a setting names
    R53-CR-004: Nothing of an identity reaches the process environment
    R53-CR-005: One connection a distinct source, shared by equal ones, closed when unused
    R53-CR-006: Credentials that expire are refreshed before they do
    R53-CR-007: 'runtime and roles may be limited by settings: DeniedByPolicy'
    R53-CR-008: The class's allowedZones, domain names included, are checked again before anything is done
    R53-CR-009: Credentials of another account are never used
- title: Zone discovery
  source: additions to the specification, zone discovery
  rows:
    R53-DI-001: Public zones at and below the domains are listed in status, at most 500, with a sign of truncation
    R53-DI-002: It is off by default, and turned off it leaves no list
    R53-DI-003: A failed listing keeps the last list and is told beside Ready
- title: Events and metrics
  source: Route 53 provider specification, events; metrics
  rows:
    R53-EV-001: Route53HostedZoneChangeSubmitted and InSync on the Zone, without related
    R53-EV-002: Route53RecordSetChangeSubmitted and InSync on each RecordSet outside a bulk, with the Zone as related
    R53-EV-003: Metrics of calls, budgets, batches, pending age, drift, isolated records and record sets by state
    R53-EV-004: Every metric is documented
