# Wrong answers of an API server that is still starting
- rule: A 404 removes no object from a cache unless a list lacks it
  function: runtime.absence:confirm_gone
  old: if not found
  new: if True
  provider: sources
  story: test_a_false_404_does_not_cost_a_new_record_its_owner
- rule: A 404 for a whole kind proves no absence
  function: runtime.absence:confirm_gone
  old: doubt = "the API server does not know its kind"
  new: return
  provider: sources
  story: test_a_false_404_does_not_freeze_a_zone
- rule: A 404 for a CRD counts only if its kind cannot be listed
  function: runtime.definitions:read_definition
  old: await _confirm_unserved(client, resource)
  new: pass
  provider: sources
  story: test_a_false_404_for_a_crd_does_not_keep_a_deleted_record
- rule: A 403 for a moment does not make a successor unwritable
  function: core.indexes.unwritable:UnwritableClaims.note
  old: ' and not may_pass'
  new: ''
  provider: sources
  story: test_three_refusals_of_the_successors_finalizer_leave_no_gap_in_a_hand_over
- rule: A 404 for a list does not open the barrier while the watch goes on
  function: runtime.barrier:await_existing
  old: cache.installed or not
  new: not
  provider: sources
  story: test_a_false_404_for_a_list_does_not_delete_the_name_of_a_route_whose_watch_is_behind
- rule: A missing right does not end an outage of the webhook
  function: core.probes.webhook_probe:WebhookProbe._probe
  old: if lacks_right(error)
  new: if False
  provider: rfc2136
  story: test_a_missing_right_does_not_count_as_the_webhook_s_answer
- rule: A new leader waits for the changes that its watch has yet to deliver
  function: runtime._watch_lag:WatchLag.wait_for_version
  old: self.watched_version() < needed
  new: 'False'
  provider: route53
  story: test_a_new_leader_waits_for_a_late_watch
- rule: A new leader lists a kind whose watch stays behind
  function: runtime.reflector:Reflector.is_current
  old: 'has_arrived and '
  new: ''
  provider: route53
  story: test_a_new_leader_lists_a_kind_whose_watch_hangs
- rule: "Dates: the time of a process does not step with its node"
  function: runtime._cluster_clock:ClusterClock.now
  old: return self._origin + elapsed
  new: return self._node.now()
  provider: dates
- rule: "Dates: a new process begins at the date of the API server"
  function: runtime._cluster_clock:ClusterClock.now
  old: server.nearest_to(self._node.now())
  new: self._node.now()
  provider: dates
  seed: 1
- rule: "Dates: a step of the API server is not followed while a wait runs"
  function: runtime._cluster_clock:ClusterClock.wait_for_lasting_step
  old: and not has_waits()
  new: ""
  provider: dates-dnssec
  story: test_the_waits_of_dnssec_outlast_a_step_forward
