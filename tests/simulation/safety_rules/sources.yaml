# Admission by core
- rule: The sources delete nothing that they could not create again
  function: sources.records.publication:Publication._delete
  old: if self._may_be_needed_again(action)
  new: if False
  provider: sources-outage

# Other namespaces
- rule: A template of target-from sees no hidden field of another namespace
  function: source_rules.objects.adapters:Claimants._look
  old: view if self._references.shows_all_fields(reference) else limited
  new: view
  provider: sources
  story: test_a_team_reads_no_hidden_field_of_another_namespace

# Partial reads
- rule: A record stays for an object whose request was left out at its namespace's limit
  function: sources.records.reconciler:HostReconciler._recall_left_out
  old: is_abandoned or is_deleted
  new: 'False'
  provider: sources-floods
  story: test_a_record_stays_for_an_object_whose_request_was_left_out
- rule: A partial read deletes no record that has no replacement
  function: source_rules.records.deletions:_decide_unwanted
  old: not snapshot.complete and not is_replaced
  new: 'False'
  provider: sources
  story: test_a_name_stays_for_a_route_that_cannot_be_listed
- rule: A partial read replaces a record only by an address or a CNAME
  function: source_rules.records.partial_reads:find_replaceable
  old: 'new.type in TARGET_TYPES and '
  new: ''
  provider: sources
  story: test_a_text_replaces_no_cname_while_routes_cannot_be_listed

# Old caches
- rule: The barrier keeps a name for an object that a cache lacks
  function: sources.records.reconciler:HostReconciler._defer_deletions
  old: '{deletion.uid for deletion in final}'
  new: ()
  provider: sources
  story: test_an_unprotected_name_stays_for_a_route_whose_watch_is_behind
- rule: The barrier waits for a watch that is behind
  function: runtime._watch_lag:WatchLag.wait_for_watch
  old: await self.wait_for_version(needed, _LAG_LIMIT)
  new: 'True'
  provider: rfc2136
  story: test_nothing_is_due_while_the_cache_lacks_a_record_set
- rule: A deleted ledger waits for a RecordSet that the cache lacks
  function: engine.apply.live_checks:LiveChecks.stand
  old: await self._finds_claims(snapshot)
  new: 'False'
  provider: rfc2136
  story: test_a_record_set_that_the_engine_has_not_seen_keeps_a_true_status_in_a_deleted_ledger
- rule: A list undoes what a restore of etcd has undone
  function: runtime.indexer:Indexer._replace
  old: ' or self._corrects(found, version)'
  new: ''
  provider: etcd
  story: test_second_replicas_follow_a_restore_with_a_raised_revision
- rule: A list brings back what a restore of etcd has brought back
  function: runtime.indexer:Indexer._corrects
  old: ' or self._tombstones.before_list(found.key)'
  new: ''
  provider: etcd
  story: test_second_replicas_follow_a_restore_with_a_raised_revision
- rule: A list with an older revision than etcd had replaces everything
  function: runtime.indexer:Indexer.replace
  old: 'if rewound or version < self._before_list:'
  new: 'if False:'
  provider: etcd
  story: test_second_replicas_follow_a_restore_without_a_raised_revision
- rule: After an outage of etcd, core edits no ledger before it has listed the RecordSets
  function: runtime.barrier:confirm_listed
  old: if cache.installed
  new: if False
  provider: etcd
  story: test_a_deletion_in_the_snapshot_ends_although_core_lists_the_ledger_before_the_record_sets
- rule: An outage of etcd ends with a list
  function: runtime.reflector:Reflector._check_server
  old: 'if self._failures + 1 >= OUTAGE:'
  new: 'if False:'
  provider: etcd
  story: test_leaders_follow_a_restored_revision_that_has_overtaken_theirs

# The sources
- rule: A member that was deleted before a restart still counts for the address families
  story: test_a_standby_gets_no_ipv6_if_the_sources_restart_while_the_main_member_waits
  function: sources.records.deleted_members:DeletedMembers.waiting
  old: self._guess_earlier_members(standing)
  new: '[]'
  provider: protected-sources-groups
- rule: A CRD is read before its objects count as deleted
  story: test_routes_keep_their_names_while_their_crd_is_slow_to_go_and_its_watch_is_behind
  function: sources.records.reconciler:HostReconciler.reconcile
  old: 'if plan.actions:'
  new: 'if False:'
  provider: sources
- rule: A kind that is not served does not count as empty
  function: sources.records.reconciler:HostReconciler._is_unseen
  old: ' or not adapter.watch_seen'
  new: ''
  provider: sources
- rule: A name stays in the parent until the child is delegated
  story: test_a_name_that_gets_an_undelegated_zone_answers_all_the_time
  function: source_rules.pipelines.delegation:delegates
  old: report.leads_to(child.name_servers)
  new: 'True'
  provider: sources-child
- rule: Only a grace time that ran out shortens the delay
  story: test_the_record_of_a_deleted_ingress_has_the_whole_delay
  function: sources.records.spent_grace:_has_waited
  old: return for_its_objects
  new: return True
  provider: sources
- rule: A protected Zone keeps the last address of a load balancer
  story: test_a_name_answers_for_as_long_as_only_its_address_is_missing
  function: source_rules.records.keepers:_keep_address
  old: not snapshot.keeps_addresses
  new: 'True'
  provider: protected-sources
- rule: A record stays for an object that waits for its address
  story: test_a_name_has_its_grace_time_while_a_new_ingress_waits_for_its_address
  function: source_rules.records.deletions:_stays_for_successors
  old: wait in snapshot.waited
  new: 'True'
  provider: sources
- rule: Records stay for the grace time
  seed: 7
  function: sources.objects.grace:Grace._end
  old: now - started[0]
  new: 2 * (now - started[0])
  provider: sources
- rule: The sources leave a copy of their RecordSet alone
  seed: 3
  function: source_rules.records.deletions:_decide_unwanted
  old: not is_as_made(record_set)
  new: 'False'
  provider: sources
- rule: A narrowed domain filter deletes nothing
  seed: 1
  function: source_rules.records.deletions:_decide_unwanted
  old: not still_serves(pipeline, record_set, snapshot.host.hostname)
  new: 'False'
  provider: sources-pipelines
- rule: The policy create-only edits nothing
  seed: 4
  function: source_rules.records.planner:_plan_update
  old: new.pipeline.policy == "create-only"
  new: 'False'
  provider: sources-pipelines
- rule: Only the policy sync deletes
  function: source_rules.records.deletions:_decide_unwanted
  old: pipeline.policy != "sync"
  new: 'False'
  provider: sources-pipelines
- rule: No answer is deleted for a refused replacement
  function: source_rules.records.replacements:find_objects_without_replacement
  old: waiting.add(source)
  new: pass
  provider: sources
  story: test_a_name_keeps_its_address_while_a_text_keeps_its_cname_out

# Rules that matter only if several steps come in one order
- rule: A list removes the objects that were deleted while the watch was away
  seed: 730049
  function: runtime.indexer:Indexer._replace
  old: self.remove(key, version)
  new: self.remove(key, 0)
  provider: short-races
- rule: All types of a host wait at the barrier
  function: sources.records.reconciler:HostReconciler._defer_deletions
  old: '{deletion.key for deletion in final}'
  new: '{deletion.key for deletion in final[:1]}'
  provider: pipelines
  seed: 22

# A Zone and its child, each with a pipeline
- rule: A parent that does not delegate a name publishes it
  function: source_rules.records.delegated_names:_sends_on
  old: all(delegates(zone, child.zone) for zone in zones if is_above(zone, child.zone))
  new: 'True'
  provider: sources
  story: test_the_parents_record_answers_without_a_delegation_and_goes_on_following_its_object

# Copies of a wildcard
- rule: No copy of a wildcard is published below a stranger's name
  function: sources.acme.wildcards.copies:Wildcard.list_levels
  old: self._meets_stranger(copy)
  new: 'False'
  provider: challenges-wildcard
  story: test_no_copy_is_published_below_a_strangers_name
- rule: A copy of a wildcard stays in its namespace when the Zone's rules change
  function: sources.acme.wildcards.copies:Wildcard._place
  old: self.find_stored(copy.key) is not None
  new: 'False'
  provider: challenges-wildcard
  story: test_copies_stay_where_they_are_when_the_rules_change
- rule: A new copy of a wildcard waits until it has the wildcard's content
  function: core.plan.ownership.acme_copies:copy_verdict
  old: facts.wildcard_copy is WildcardCopy.DIFFERENT
  new: 'False'
  provider: challenges-wildcard
  story: test_an_edit_of_the_wildcard_while_its_copies_are_created_leaves_no_gap

# A private Zone below a public one
- rule: A private name gets no new public record
  function: source_rules.pipelines.private_domains:find_winning_domain
  old: len(private.domain) > len(public.zone.domain)
  new: 'False'
  provider: sources
  story: test_a_name_of_a_private_zone_never_reaches_the_public_one
- rule: A probe for a private name creates no record
  function: source_rules.records.probes:as_probe
  old: adoption.pop("whenMissing", None)
  new: pass
  provider: sources
  story: test_a_migration_takes_over_a_public_record_and_creates_none
- rule: A probe is stopped before it is deleted
  function: source_rules.records.probes:may_own_record
  old: record_set.spec.adoption != LAST_LOOK
  new: 'False'
  provider: sources-private
  story: test_a_probe_keeps_a_record_that_it_got_after_its_status_was_written
- rule: A probe of a pipeline that adopts nothing takes no equal record
  function: source_rules.records.probes:_read_adoption
  old: OWN_RECORD_ONLY
  new: '{"enabled": True}'
  provider: sources-private
  story: test_a_rebuilt_cluster_does_not_adopt_an_equal_hand_made_record
- rule: A probe takes back a public record that waits for its deletion
  function: source_rules.records.private_names:PrivateName.list_probes
  old: place in self._waiting
  new: 'False'
  provider: sources-private
  story: test_an_object_that_returns_in_time_gets_its_public_record_back
- rule: A probe takes back a public record that has waited since before a restart
  function: source_rules.records.private_names:PrivateName.list_probes
  old: placement.zone.key in self._may_wait_in
  new: 'False'
  provider: sources-private
  story: test_an_object_gets_its_public_record_back_although_the_sources_have_restarted
- rule: An earlier public record of a private name follows its object
  function: source_rules.records.private_names:PrivateName.admits
  old: old.zone_key in public and _must_follow(old, endpoint)
  new: 'False'
  provider: sources
  story: test_a_new_private_zone_takes_no_public_answer_away
