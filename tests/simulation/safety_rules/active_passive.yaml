- rule: "Roles: the record is read before each batch"
  function: engine.apply.submission:Submission._send
  old: batch and not await confirm_role(
  new: False and not await confirm_role(
  provider: activations
- rule: "Roles: a changed record stops the write"
  function: engine.apply.active_passive:confirm_role
  old: found != known.found
  new: "False"
  provider: route53
  story: test_an_old_cluster_that_has_not_noticed_the_switch_deletes_nothing
- rule: "Roles: the record is read before a call for the zone"
  function: engine.apply.applier:Applier._may_write
  old: await confirm_role(
  new: True or await confirm_role(
  provider: route53
  story: test_the_tags_are_written_only_right_after_a_read_of_the_record
- rule: "Roles: the record is read once a minute"
  function: engine.memory.active_passive:ActiveRecordMemory.note_read
  old: else READ_INTERVAL
  new: else 10 * READ_INTERVAL
  provider: route53
  story: test_an_earlier_list_takes_nothing_over_in_a_later_turn
- rule: "Roles: a passive item loses its mark"
  function: engine.plan.names.active_passive:_as_newcomer
  old: ItemFacts()
  new: ItemFacts(mark=item.facts.mark)
  provider: activations
- rule: "Roles: an activation's token works once"
  function: engine.model.active_passive_roles:StoredRole.activation_token.fget
  old: ", self.turn, self.changes, self.since.isoformat()"
  new: ""
  provider: route53
  story: test_an_earlier_list_takes_nothing_over_in_a_later_turn
- rule: "Roles: a record that comes back revives no token"
  function: engine.model.active_passive_roles:StoredRole.activation_token.fget
  old: self.changes
  new: self.active
  provider: route53
  story: test_a_confirmation_stays_void_when_a_deleted_record_comes_back
- rule: "Roles: a takeover's token works in one turn"
  function: engine.plan.zone_records:zone_context
  old: snapshot.role.takeover_turn
  new: "0"
  provider: route53
  story: test_an_earlier_list_takes_nothing_over_in_a_later_turn
- rule: "Roles: the zone is compared a minute after a switch"
  function: engine.observe.invalidation:_follow_role
  old: memory.comparison.make_due()
  new: pass
  provider: route53
  story: test_a_late_call_of_the_old_cluster_is_repaired_a_minute_after_the_switch
- rule: "Roles: without the field, the active cluster's changes stay"
  function: engine.plan.evidence.record:RecordState.may_have_new_owner.fget
  old: or self.has_other_active
  new: ""
  provider: route53
  story: test_a_cluster_that_returns_without_the_field_neither_overwrites_nor_deletes
- rule: "Roles: without the field, deletions are held beside an active cluster"
  function: engine.plan.sending.deletions:_is_within_limits
  old: case.has_other_active and asked
  new: "False"
  provider: route53
  story: test_a_cluster_that_returns_without_the_field_neither_overwrites_nor_deletes
