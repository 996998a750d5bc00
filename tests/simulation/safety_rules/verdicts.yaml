# The judge of reports must notice each of these.
- rule: A name works only if its RecordSets have all asked targets
  function: api.status.verdicts:is_followed
  old: facts.asked <= written
  new: not facts.asked.isdisjoint(written)
  story: an_address_is_added_while_the_sources_are_stopped
  provider: troubles-sources
- rule: A name does not work while it has a target that nobody asks for
  function: api.status.verdicts:is_followed
  old: and not has_left_over
  new: ""
  provider: troubles-pipelines
- rule: A warning that is a problem ends the success of a live RecordSet
  function: api.status.verdicts:_judge_answer
  old: if is_problem(warning, in_private_zone=in_private_zone)
  new: if False
  story: the_target_is_missing
  provider: troubles-sources
- rule: A refused RecordSet works only with the warning SameValues
  function: api.status.verdicts:judge_record_set
  old: if Effect.SHARES in effects
  new: if is_kept_out
  provider: reports
- rule: What is on its way for minutes is a problem
  function: api.status.verdicts:is_overdue
  old: now - since > PATIENCE
  new: "False"
  story: core_is_stopped
  provider: troubles-sources
