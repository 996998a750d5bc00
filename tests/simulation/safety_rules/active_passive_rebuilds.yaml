- rule: "Rebuilds: a receipt binds the namespace"
  function: engine.model.active_passive_receipts:make_receipt
  old: record_hash + namespace.encode()
  new: record_hash
  provider: rebuilds
  story: test_a_receipt_fits_no_other_namespace_content_or_name
- rule: "Rebuilds: a receipt binds the content"
  function: engine.model.active_passive_receipts:hash_record
  old: key.set_identifier, digest)
  new: key.set_identifier)
  provider: rebuilds
  story: test_a_receipt_fits_no_other_namespace_content_or_name
- rule: "Rebuilds: ownNames get no receipt"
  function: engine.plan.active_passive.receipts:_list_own_receipts
  old: 'if not role.own_names:'
  new: 'if True:'
  provider: rebuilds
  story: test_a_name_that_each_cluster_publishes_itself_gets_no_receipt
- rule: "Rebuilds: the role's record is read before each page"
  function: engine.apply.active_passive:change_receipt_pages
  old: await may_write()
  new: 'True'
  provider: rebuilds
- rule: "Rebuilds: no page is written in a pause"
  function: engine.plan.active_passive.receipts:work_on_receipts
  old: serving and not paused(snapshot)
  new: 'True'
  provider: rebuilds
  story: test_pages_wait_for_their_minute_and_for_the_end_of_a_pause
- rule: "Rebuilds: pages are written at most once a minute"
  function: engine.plan.active_passive.receipts:work_on_receipts
  old: known.budget_at or known.write_at
  new: known.budget_at
  provider: rebuilds
  story: test_pages_wait_for_their_minute_and_for_the_end_of_a_pause
- rule: "Rebuilds: a deleted Zone deletes no page in a pause"
  function: engine.plan.active_passive.ending:plan_end_of_pages
  old: 'if not paused(snapshot):'
  new: 'if True:'
  provider: rebuilds
  story: test_a_paused_zone_that_is_deleted_keeps_its_pages
- rule: "Rebuilds: the pages go before their ledger ends"
  function: engine.plan.active_passive.ending:plan_end_of_pages
  old: 'if not may_have_pages(snapshot, observation):'
  new: 'if True:'
  provider: rebuilds
  story: test_the_records_of_a_deleted_zone_are_not_taken_over
- rule: "Rebuilds: a Zone that gets Automatic late does not succeed"
  function: engine.plan.active_passive.succession:note_new_ledger
  old: if is_first_sight or
  new: if True or
  provider: rebuilds
  story: test_a_zone_without_records_that_gets_the_field_late_stays_passive
- rule: "Rebuilds: a ledger that has missed its turn does not succeed"
  function: engine.plan.active_passive.succession:_keeps_own_turn
  old: 'role.own_turn != role.turn + 1 or '
  new: ""
  provider: rebuilds
  story: test_a_cluster_that_has_missed_the_first_turn_stays_passive
- rule: "Rebuilds: a deleted record gives no second chance"
  function: engine.plan.active_passive.succession:_has_own_name
  old: return False
  new: return True
  provider: rebuilds
  story: test_a_cluster_that_has_missed_its_turn_does_not_replace_a_deleted_record
- rule: "Rebuilds: a ledger from a backup does not succeed"
  function: engine.plan.active_passive.succession:_keeps_own_turn
  old: 'if _is_from_backup(snapshot):'
  new: 'if False:'
  provider: rebuilds
  story: test_a_ledger_from_a_backup_without_its_status_stays_passive
- rule: "Rebuilds: only a cluster of the same name succeeds"
  function: engine.plan.active_passive.succession:_has_own_name
  old: ' and named.name == own_name'
  new: ""
  provider: rebuilds
  story: test_a_cluster_with_another_name_stays_passive
- rule: "Rebuilds: a cluster without a name does not succeed"
  function: engine.plan.active_passive.succession:_has_own_name
  old: 'bool(own_name) and '
  new: ""
  provider: rebuilds
  story: test_a_cluster_without_a_name_does_not_follow_another_without_one
- rule: "Rebuilds: a passive Zone keeps a new one of its group passive"
  function: engine.plan.active_passive.succession:_keeps_own_turn
  old: not snapshot.group_zones.has_passive
  new: 'True'
  provider: rebuilds
  story: test_a_spare_does_not_take_a_zone_that_reaches_it_first
- rule: "Rebuilds: a new Zone waits until the others have read their roles"
  function: engine.plan.active_passive.succession:may_take_own_turn
  old: ' and snapshot.group_zones.unread is None'
  new: ""
  provider: rebuilds
  story: test_a_cluster_that_has_yet_to_read_its_role_does_not_take_a_zone_that_was_added_meanwhile
- rule: "Rebuilds: a new Zone waits for an older one that may have written its turn"
  function: engine.gather.active_passive:_collect_answers
  old: ' or may_have_written'
  new: ""
  provider: rebuilds
  story: test_a_cluster_that_was_lost_before_it_read_its_own_turn_does_not_take_a_new_zone
- rule: "Rebuilds: a new Zone waits for one that has got the field late"
  function: engine.gather.stores:may_publish
  old: bool(state.zone_id) and
  new: False and
  provider: rebuilds
  story: test_a_cluster_that_gets_the_field_late_does_not_take_a_zone_that_was_added_meanwhile
- rule: "Rebuilds: receipts count only in a ledger that has succeeded"
  function: engine.model.snapshot:ZoneSnapshot.inherits.fget
  old: role.own_turn > FIRST_TURN
  new: role.turn > FIRST_TURN
  provider: rebuilds
  story: test_no_receipt_counts_after_an_activation_by_a_person
- rule: "Rebuilds: a person's no stands"
  function: engine.plan.active_passive.succession:_keeps_own_turn
  old: role.activation_token in snapshot.confirmed_adoptions
  new: 'False'
  provider: rebuilds
  story: test_a_persons_no_stands_in_a_cluster_that_could_have_made_itself_active
- rule: "Rebuilds: an excluding type goes only with its receipt"
  function: engine.plan.names.other_types:find_confirmed
  old: ' and has_receipt(state.item, other, context)'
  new: ""
  provider: rebuilds
  story: test_a_receipt_fits_no_other_namespace_content_or_name
- rule: "Rebuilds: a receipt never removes the other address family"
  function: engine.plan.names.other_types:find_confirmed
  old: _is_blocked(state, [other]) and has_receipt
  new: has_receipt
  provider: rebuilds
  story: test_the_other_address_family_is_left_over_until_its_record_set_comes_two_rebuilds_later
- rule: "Rebuilds: a shared zone needs its permission"
  function: engine.plan.active_passive.roles:_find_activation
  old: not snapshot.allows_adoption and
  new: False and
  provider: rebuilds
  story: test_a_rebuilt_cluster_needs_the_permission_of_a_shared_zone
- rule: "Rebuilds: a leftover keeps its receipt"
  function: engine.plan.active_passive.receipts:_list_unspent_receipts
  old: return unspent, left_over
  new: return frozenset(), left_over
  provider: rebuilds
  story: test_the_other_address_family_is_left_over_until_its_record_set_comes_two_rebuilds_later
- rule: "Rebuilds: a retained record loses its receipt"
  function: engine.plan.active_passive.pages:list_page_changes
  old: set(own | inherited)
  new: set(own | inherited).union(*(page.own for page in old.values()))
  provider: rebuilds
  story: test_a_retained_record_loses_its_receipt
- rule: "Rebuilds: a ledger that has not succeeded replaces the pages that it finds"
  function: engine.plan.active_passive.receipts:_list_unspent_receipts
  old: find_inheritance(snapshot, observation)
  new: Inheritance(find_pages(snapshot, observation), snapshot.role.ledger)
  provider: rebuilds
  story: test_a_forged_page_is_replaced_when_the_zone_gets_the_field
- rule: "Rebuilds: the first cluster trusts no page"
  function: engine.model.snapshot:ZoneSnapshot.inherits.fget
  old: role.own_turn > FIRST_TURN
  new: role.own_turn >= FIRST_TURN
  provider: rebuilds
  story: test_the_first_cluster_of_a_group_trusts_no_page
