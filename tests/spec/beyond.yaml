sections:
- title: Ledger slices
  source: additions to the specification, ledger slices
  rows:
    CORE-SL-001: The ZoneUnit takes up to N items, then slices of up to M
    CORE-SL-002: The fullest slice that has room is filled first
    CORE-SL-003: No object grows past the byte budget; an item that fits nowhere is DeniedByPolicy
    CORE-SL-004: An edit that outgrows its object moves that item alone, in two steps
    CORE-SL-005: A key in two places is one item, the newer generation counts
    CORE-SL-006: Empty slices are deleted
    CORE-SL-007: A pre-applied ZoneUnit with more inline items than N is honoured
    CORE-SL-008: Slice names are deterministic and legal
    CORE-SL-009: Slices are owned by their ZoneUnit and labelled with its name
    CORE-SL-010:
      says: Slices go with their Zone on a real API server
      tier: apiserver
    CORE-SL-011: Non-empty slices carry core's finalizer
    CORE-SL-012: A slice that is being deleted is served on and gets nothing new
    CORE-SL-013: A claim's deletion waits while the slice that held it is not seen
    CORE-SL-014: 'Two items of one identity: the provider''s own stays, core repairs'
    CORE-SL-015: No key is placed whose old status entry stands
    CORE-SL-016: The ledger is written by PUT; a conflict puts our half onto the live object at once
    CORE-SL-017:
      says: Core and provider write the same objects and lose nothing
      tier: apiserver
    CORE-SL-018: 'Work is proportional to the change: one failing name does not hold up the others'
    CORE-SL-019: A missing slice never means deletion
- title: Handover, policies, leaving
  source: additions to the specification
  rows:
    CORE-BY-001: A claim in the namespace of a leaving owner takes over without a gap, also with another type
    CORE-BY-002: Claims of other namespaces wait for the cleanup of a leaving owner
    CORE-BY-003: allowedZones.domainNames limits a class to suffixes on whole labels
    CORE-BY-004: Pause, confirm-deletions and recreate-zone are mirrored also on a Zone in trouble
    CORE-BY-005: restore is set on the ZoneUnit itself and left alone
    CORE-BY-006: Controllers write nothing into spec, labels or annotations of claims but finalizers
    CORE-BY-007: Release removes our finalizers after it said what stays at the provider
    CORE-BY-008:
      says: Release works on a real API server without any controller
      tier: apiserver
    CORE-BY-009: 'Previews: a shrinking policy, a waiting deletion and a refused claim are warned about'
    CORE-BY-010: Who may not use a name does not learn whose it is
    CORE-BY-011: Ledgers are written by named accounts only
    CORE-BY-012: A restored cluster deletes nothing, whatever comes back first
    CORE-BY-013: Unlike the specification, every Zone gives the A, AAAA, HTTPS and SVCB of a name to one namespace
    CORE-BY-014: Unlike the specification, a namespace other than the Zone's adopts a record only with the owner's consent
    CORE-BY-015: Unlike the specification, a conflict shows an unmanaged record's values only to the Zone's namespace
    CORE-BY-016: An entry of a rule can except names. Rules and entries are still alternatives
