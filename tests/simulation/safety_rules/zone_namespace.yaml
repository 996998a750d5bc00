# The deletion of a Zone's own namespace
- rule: The deletion of a Zone's namespace holds the records that are not young
  function: engine.plan.sending.holds:_with_namespace
  old: zone_namespace.would_begin_hold(asked, snapshot)
  new: 'False'
  provider: zone-namespace
  seed: 4
- rule: A retained record of a Zone's namespace is not young when it is adopted again
  function: engine.plan.sending.zone_size:without_ended_ages
  old: if not own_young.keys() <= ours
  new: if False
  provider: zone-namespace
  story: test_a_record_that_was_retained_and_adopted_again_is_not_young
- rule: A Zone's namespace is read before one of its records is deleted
  function: engine.apply.live_checks:LiveChecks._finds_namespace_deleted
  old: if snapshot.namespace_deleting or
  new: if True or
  provider: zone-namespace
  story: test_an_old_cache_of_namespaces_costs_no_record
