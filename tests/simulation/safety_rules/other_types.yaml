# Removing a stranger's A, AAAA or CNAME from a wanted name
- rule: Another type goes only with its own confirmation
  function: engine.plan.names.other_types:find_confirmed
  old: offer.token not in context.adoption.confirmed
  new: 'False'
  provider: rfc2136
  story: test_other_types_need_their_own_confirmation
- rule: Another type goes only with the values that were shown
  function: engine.plan.names.other_types:_describe
  old: dialect.digest(other), owners
  new: owners
  provider: rfc2136
  story: test_another_type_that_changes_after_the_list_stays
- rule: Another type goes only if our record answers
  function: engine.plan.names.other_types:bind_removals
  old: ' or not is_final(result)'
  new: ''
  provider: rfc2136
  story: test_the_other_family_stays_while_ours_is_in_conflict
- rule: Another type stays if a RecordSet wants it
  function: engine.plan.names.other_types:find_other_types
  old: (item.name).unwanted_types
  new: (item.name).types
  provider: rfc2136
  story: test_another_type_that_a_record_set_wants_stays
- rule: Another type goes only if it is A, AAAA or CNAME
  function: engine.plan.names.other_types:_can_go
  old: not is_removable_type(other.key.type)
  new: 'False'
  provider: rfc2136
  story: test_a_text_keeps_a_cname_out
