# Records that outlive their namespace
- rule: A forged policy keeps no record
  function: core.plan.acceptance.deletion_policy:outlives_namespace
  old: is PolicyMark.REFUTED
  new: is None
  provider: sources-pipelines
  story: test_a_forged_policy_keeps_no_record
- rule: The choice of a kept record works once
  function: core.plan.deletion.deleted_claims:_record_outlives_its_namespace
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
