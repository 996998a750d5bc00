# An unmanaged name keeps its answers
- rule: An unmanaged address keeps its clients
  function: rules.ownership.unmanaged_names:find_harmed
  old: "wanted.type in ADDRESS_TYPES"
  new: "False"
  provider: unmanaged
  story: test_an_https_record_waits_until_its_team_has_the_address
- rule: An unmanaged record is not hidden behind a CNAME
  function: rules.ownership.unmanaged_names:find_harmed
  old: "if wanted.hides_other_types:"
  new: "if False:"
  provider: unmanaged-proxy
  story: test_a_cname_waits_if_it_would_hide_a_text_and_the_proxy_ends_that
- rule: An unmanaged alias keeps its clients if a team repeats it and edits the copy
  function: rules.ownership.unmanaged_names:_find_diverted
  old: " if not _only_repeats_unmanaged_alias(other, unmanaged_targets)"
  new: ""
  provider: sources-unmanaged
  story: test_an_ingress_cannot_edit_its_way_to_the_clients_of_an_equal_alias
- rule: An unmanaged record is not hidden by an edit that passes for a repair
  function: engine.plan.names.unmanaged_names:_is_repair
  old: "mark.digest == state.item.digest"
  new: "True"
  provider: unmanaged-proxy
  story: test_a_cname_waits_if_it_would_hide_a_text_and_the_proxy_ends_that
- rule: An unmanaged record that a refusal reveals gets no new neighbour
  function: engine.plan.sending.refused_batches:leave_out_stale_names
  old: " if part.before or part.name not in stale_names"
  new: ""
  provider: unmanaged
  story: test_nothing_more_is_created_at_a_name_that_turns_out_to_be_taken
- rule: An unmanaged record is not hidden once another namespace has imported it
  function: rules.ownership.unmanaged_names:_find_hidden
  old: " or other.is_of_other_namespace"
  new: ""
  provider: unmanaged-proxy
  story: test_an_import_of_the_text_does_not_let_the_cname_hide_it
- rule: Other names are not hidden by a delegation
  function: rules.ownership.dependent_names:_list_hidden
  old: 'if new.type != "NS":'
  new: "if True:"
  provider: other-names
  seed: 2
- rule: Other names keep the answers of their targets
  function: rules.ownership.dependent_names:_list_misled
  old: "in _list_targets_in_reach(new, zone):"
  new: "in ():"
  provider: other-names
- rule: Other names keep the addresses of a wildcard
  function: rules.ownership.dependent_names:_find_ended_wildcard
  old: "or zone.covers_empty_names:"
  new: "or True:"
  provider: other-names
  seed: 7
- rule: Other names are checked again after a lost call
  function: engine.plan.names.dependent_names:_brings_new_record
  old: "state.evidence.applied_content"
  new: "state.evidence.contents"
  provider: other-names
  story: test_a_delegation_whose_call_was_lost_waits_for_a_host_that_came_meanwhile
- rule: Other names keep an alias's target from every address type
  function: rules.ownership.dependent_names:_resolve
  old: "else target.types | ADDRESS_TYPES"
  new: "else target.types"
  provider: other-names
  story: test_a_team_does_not_reach_the_target_of_an_alias_by_way_of_another_type
- rule: Other names do not pass from a delegation to another team
  function: rules.ownership.dependent_names:_may_replace
  old: "if new is None or"
  new: "if True or"
  provider: other-names
  story: test_another_team_does_not_inherit_a_target_from_a_delegation
- rule: A marker that names a namespace proves ownership only for it
  function: engine.plan.names.confirmations:find_marked_namespace
  old: "if not context.adoption.tenancy.hides_from(item):"
  new: "if True:"
  provider: marked-namespaces
