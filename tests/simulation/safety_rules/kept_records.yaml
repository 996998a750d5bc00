# Records that outlive their namespace
- rule: A forged policy keeps no record
  function: core.plan.acceptance.deletion_policy:is_kept_by_policy
  old: is PolicyMark.REFUTED
  new: is None
  provider: sources-pipelines
  story: test_a_forged_policy_keeps_no_record
- rule: The choice of a kept record works once
  function: core.plan.deletion.deleted_claims:_policy_keeps_the_record
  old: facts.claim.metadata.uid
  new: None
  provider: sources-pipelines
  story: test_a_choice_removes_one_namespaces_kept_records_and_works_once
- rule: A kept record yields only to a RecordSet of its own name
  function: source_rules.records.keeping:_needs_place
  old: (old.zone_key, old.spec.name)
  new: (old.zone_key, new.spec.name)
  provider: sources-pipelines
  story: test_a_team_that_forges_a_host_name_ends_no_record_there
- rule: A record stays if its heir goes during the hand-over
  function: core.plan.acceptance.deletion_policy:asks_to_be_kept
  old: facts.has_lost_heir
  new: 'False'
  provider: sources-pipelines
  story: test_a_record_stays_if_its_heir_goes_before_core_has_handed_it_over
