- rule: Only a new record becomes disposable
  function: core.plan.ownership.items:_was_created_disposable
  old: "places := facts.own_places"
  new: "places := ()"
  provider: route53
  story: test_a_wrong_label_unguards_no_existing_record
- rule: A record is disposable only while its namespace is
  function: core.plan.deletion.quota_disposables:guard_ordinary_records
  old: facts.is_disposable is False
  new: "False"
  provider: route53
  story: test_a_label_that_comes_back_unguards_nothing
- rule: The successor of an ordinary record is not disposable
  function: core.plan.ownership.new_claims:_inherit_protection
  old: transitions.guard(item)
  new: item
  provider: route53
  story: test_a_successor_is_disposable_only_if_its_predecessor_was
- rule: An adopted record is not disposable
  function: engine.plan.names.adoptions:decide_foreign
  old: state.item.disposable
  new: "False"
  provider: route53
  story: test_an_adopted_record_is_never_disposable
- rule: A deleted Zone holds disposable records
  function: engine.plan.sending.unguarded:is_unguarded
  old: snapshot.zone_deleting or snapshot.unit.metadata.deleting
  new: "False"
  provider: route53
  story: test_a_deleted_zone_holds_disposable_records
- rule: Disposable records are not held
  function: engine.plan.sending.unguarded:is_unguarded
  old: item.disposable
  new: "False"
  provider: route53
  story: test_disposable_deletions_do_not_count_against_those_of_others
- rule: Disposable records add nothing to a Zone's size
  function: engine.model.items:Item.is_transient.fget
  old: self.disposable
  new: "False"
  provider: route53
  story: test_disposable_records_do_not_hide_the_loss_of_all_others
