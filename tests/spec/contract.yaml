sections:
- title: 'Provider: the object'
  source: Provider contract, Provider
  rows:
    PC-PV-001: A Provider is cluster-scoped, has no status, and no controller reconciles it
    PC-PV-002: display.name is required and not blank
    PC-PV-003: versions is a list map by name with at least one entry, exactly one of which is the storage version
    PC-PV-004:
      says: The CRD refuses no storage version, and two versions of one name
      tier: apiserver
    PC-PV-005: served says whether new objects and changed specs may name the version
    PC-PV-006: deprecated makes admission warn
    PC-PV-007: identity.resource has group, kind and the scope Namespaced
    PC-PV-008: Schemas of parameters, adoption, options and statusProviderData are OpenAPI v3
    PC-PV-009: supportedTypes has no duplicate and nothing but the seven types
    PC-PV-010:
      says: The CRD refuses a type without body and one that is listed twice
      tier: apiserver
    PC-PV-011: validationRules see the whole object as self and must be bool by their static type
    PC-PV-012: disableValidations see the RecordSet as self
    PC-PV-013: zoneUnit rules see self, other, zone, provider and toVersion, over whole items
    PC-PV-014: additionalConditionReasons are CamelCase, described, no core reason and not repeated
    PC-PV-015: A served version that is not the storage version converts each target that has a payload schema
    PC-PV-016: Every property of a schema has a description
    PC-PV-017: 'Only seven validations can be switched off: six of RecordSets and one of ZoneUnits'
    PC-PV-018:
      says: The CRD refuses a validation that cannot be switched off
      tier: apiserver
- title: 'Provider: admission'
  source: Provider contract, Provider
  rows:
    PC-AD-001: Refusals name the field path
    PC-AD-002: All findings come in one answer
    PC-AD-003: A CEL expression is compiled in the environment that it will run in
    PC-AD-004: An expression whose static type stays unknown is refused
    PC-AD-005: cel and webhook exclude each other
    PC-AD-006:
      says: The CRD refuses both conversion strategies
      tier: apiserver
    PC-AD-007: A conversion webhook needs service name, namespace and caBundle, a path with a slash and a timeout of 1 to
      30 s
    PC-AD-008: Deleting a Provider in use is refused with the number of users and an example
    PC-AD-009:
      says: The API server refuses to delete a used Provider
      tier: apiserver
    PC-AD-010: Removing or un-serving a version in use is refused
    PC-AD-011: Moving storage while ZoneUnits exist is refused
    PC-AD-012: A function that we lack is refused at admission, never at run time
    PC-AD-013: Expressions are compiled once a Provider generation
    PC-AD-014: Evaluation is bounded in steps and time
    PC-AD-015: A rule that cannot be evaluated is a failure with its message, never a crash
- title: Conversion
  source: Provider contract, Conversion
  rows:
    PC-CV-001: The payload is checked against the version that the claim names
    PC-CV-002: Core converts a Zone's adoption and a RecordSet's options and adoption to the storage version
    PC-CV-003: In the storage version only defaults are filled in
    PC-CV-004: 'cel: one expression, object in, object out'
    PC-CV-005: 'webhook: HTTPS POST of the review with uid, provider, target, versions, payload and context'
    PC-CV-006: The server is verified with caBundle and must carry the Service's name
    PC-CV-007: Answers are kept by payload and Provider generation
    PC-CV-008: A setting maps Services to addresses
    PC-CV-009: 'Input that does not match: InvalidProviderPayload'
    PC-CV-010: 'Time-out, refused connection, TLS error, 5xx or a retryable failure: ProviderConversionUnavailable'
    PC-CV-011: A service that is away is asked again with growing pauses, and holds up no pass
    PC-CV-012: 'Non-retryable failure, wrong uid, malformed answer or a payload that storage refuses: ProviderConversionFailed'
    PC-CV-013: Our webhook serves /convert
    PC-CV-014: An answer that cannot be used is not kept, so that a mended service is asked again
- title: Who writes what
  source: Provider contract, Who decides, who writes
  rows:
    PC-WR-001: ZoneClass.status is written by the controller that the class names
    PC-WR-002: Core writes specs of ledgers, its finalizers, and the status of claims, and nothing else
    PC-WR-003:
      says: Core does its work with no other rights than the chart gives it
      tier: apiserver
    PC-WR-004: What a provider API says later is Programmed=False, never Accepted=False
    PC-WR-005: Every condition carries observedGeneration
    PC-WR-006: lastTransitionTime changes only with status
    PC-WR-007: A provider's scope is the units whose class names its controller
- title: Admission
  source: Provider contract, Admission
  rows:
    PC-AM-001: Webhooks validate and change nothing
    PC-AM-002: CRDs have no defaults on fields that people write
    PC-AM-003: What needs another object is a condition and no refusal
    PC-AM-004: A missing or unserved Provider version is refused
    PC-AM-005:
      says: Object-local rules hold in the CRDs when the webhook is down
      tier: apiserver
    PC-AM-006: Lists and strings are limited where rules look at them
    PC-AM-007: status.observedGeneration is at most metadata.generation, unless a ledger writer restores it
    PC-AM-008: Unknown condition types, statuses and reasons are refused in a status
    PC-AM-009: Metadata-only, finalizer-only and deleting updates are always allowed
    PC-AM-010:
      says: Leaving never waits for the webhook
      tier: apiserver
- title: Annotations and adoption
  source: Provider contract, Annotations
  rows:
    PC-AN-001: reconcile-request is mirrored to the ZoneUnit, removal included
    PC-AN-002: reconcile-request alone changes no condition and stays on the Zone
    PC-AN-003: A changed reconcile-request makes the provider observe now, without a no-op change
    PC-AN-004: description is free text that nobody acts on
    PC-AN-005: An edited adoption that points elsewhere is ManagedResourceMismatch without a write at the provider
    PC-AN-006: Without adoption an existing external resource is ProviderConflict and never taken over
