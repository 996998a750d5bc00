# Safety rules, and the edit that switches each off. `function` begins with a key of PACKAGES in mutations.py.
# `provider` is a provider or another kind of story (authors/kinds.py).
# `story` names a test in a file test_*stories.py, for a race that too few random stories have.
# `seed` is played first, because its story noticed the edit last time. If it no longer does, all seeds from 0 follow.

# Retain, the guard, the pause, and what adapters send and read
- rule: A misspelt deletion policy deletes nothing
  function: core.plan.acceptance.deletion_policy:outcome_in
  old: asked in (DELETE, IMMEDIATE)
  new: asked != RETAIN
  provider: rules
- rule: A deleted ledger ends no delay
  function: core.gather:CoreGatherer._orphans
  old: placed.item.kept or placed.item.is_delayed
  new: placed.item.kept
  provider: route53
  story: test_a_ledger_that_is_deleted_without_protection_ends_no_delay
- rule: An interrupted pass forgets no name
  function: core.reconciler:DirtyNames.postpone
  old: self.mark(unit, names)
  new: pass
  provider: bulks
  story: test_all_records_of_a_bulk_are_published_although_another_team_interrupts_it
- rule: A takeover needs the owner's confirmation
  function: engine.plan.names.confirmations:unless_confirmed
  old: refusal.adoptable.token not in context.adoption.confirmed
  new: not context.adoption.confirmed
  provider: sources-rebuilt
  story: test_a_rebuilt_cluster_gets_its_names_back_and_leaves_a_strangers_alone
- rule: A confirmation counts only for the record that was shown
  function: engine.plan.names.confirmations:offered
  old: dialect.digest(observed), owners
  new: owners
  provider: sources-rebuilt
  story: test_a_record_that_changes_after_the_list_is_not_taken_over
- rule: Retain needs the Zone's permission
  seed: 1
  function: core.plan.acceptance.deletion_policy:_permission
  old: get(ALLOW_RETAIN_ANNOTATION)
  new: get(ALLOW_RETAIN_ANNOTATION, PERMITTED)
  provider: rules
- rule: The field waitsFor ends with its condition
  function: engine.plan.render:_waits_for
  old: if new and new.cause else None
  new: if new and new.cause else before and before.waits_for
  provider: google
- rule: The guard counts the deletions of the last ten minutes
  function: engine.plan.sending.deletions:_too_many
  old: ' + sum(entry.count for entry in guard.removals)'
  new: ''
  provider: rules
- rule: The guard counts deletions without an answer
  function: engine.plan.sending.unanswered_deletions:after_call
  old: ', unanswered, began)'
  new: ', (), began)'
  provider: route53
  story: test_deletions_whose_answer_was_lost_count_for_the_guard
- rule: The guard counts deletions before the call
  function: engine.plan.sending.choice:submit
  old: before_call(state.deletion_guard, batch, now)
  new: state.deletion_guard
  provider: rfc2136
  story: test_deletions_right_before_a_crash_count_for_the_guard
- rule: A paused zone is not deleted
  function: engine.plan.cleanup:_delete_zone
  old: 'if paused(snapshot):'
  new: 'if False:'
  provider: rules
- rule: An update requires the values that were read
  function: rfc2136.updates:_require
  old: else _content(standing)
  new: else [standing.key.type]
  provider: rfc2136
- rule: The edit of a CNAME deletes nothing
  story: test_a_signed_cname_is_edited
  function: rfc2136.updates:_deleted_types
  old: ' if gone.key.type not in replaced'
  new: ''
  provider: rfc2136-signed
- rule: A CNAME is not added beside the signatures of deleted records
  story: test_a_signed_address_becomes_a_cname
  function: rfc2136.updates:_require
  old: if becomes_cname(change) and
  new: if False and
  provider: rfc2136-signed
- rule: A name is deleted whole only in the zone that was read
  story: test_a_strangers_record_of_a_rare_type_is_not_deleted_with_a_signed_name
  function: rfc2136.updates:probe
  old: 'if terms.soa:'
  new: 'if terms.loose:'
  provider: rfc2136-signed
- rule: A name after the end of a page is not absent
  function: route53.reading:NameReading.take
  old: last=page.next is None
  new: last=True
  provider: route53-gitops

# Restores
- rule: The engine leaves a restored ledger alone until core has marked it
  story: test_a_restore_with_kubectl_writes_nothing
  function: engine.reconciler:_waits_for_core
  old: each.from_backup
  new: 'False'
  provider: route53-restores
- rule: A restored mark proves only known content
  story: test_a_restored_mark_does_not_cover_a_strangers_record
  function: engine.plan.evidence.ownership:_known_content
  old: return is_last or
  new: return True or
  provider: route53-restores
- rule: A restored RecordSet confirms nothing
  story: test_a_restore_with_velero_writes_nothing
  function: core.plan.ownership.restores:_is_of_today
  old: return is_edited
  new: return True
  provider: restores
- rule: A restored deletion is held
  story: test_a_restore_with_velero_writes_nothing
  function: engine.plan.sending.holds:_case
  old: if item.is_unconfirmed
  new: if False
  provider: restores
- rule: A restored confirmation does not count
  story: test_a_confirmation_from_the_backup_deletes_nothing
  function: engine.plan.names.restores:without_saved_consent
  old: '"deletion_guard": guard, '
  new: ''
  provider: route53-restores
- rule: A restored deletion is held also for a successor
  story: test_a_successor_does_not_replace_a_record_that_was_kept_since_the_backup
  function: engine.plan.sending.holds:_removal
  old: item.is_unconfirmed
  new: 'False'
  provider: route53-restores
- rule: A restored ledger writes nothing during its review
  story: test_the_review_holds_an_old_record_set_that_had_no_item
  function: ledger._restores:is_in_review
  old: '"review"'
  new: '"never"'
  provider: route53-restores

# The stored intent
- rule: The intent is stored before the call
  seed: 3
  function: engine.apply.applier:Applier._store_and_send
  old: await self._writer.write_unit(snapshot, with_intent)
  new: pass
  provider: route53
- rule: An intent stays after a call without an answer
  seed: 10
  function: engine.apply.submission:Submission._failed
  old: 'if batch and consequence(error).maybe_applied:'
  new: 'if False:'
  provider: rfc2136
- rule: A call without an answer gets 30 seconds
  seed: 110
  function: engine.observe.polling:_count_lost_answers
  old: else snapshot.settings.unconfirmed_wait
  new: else timedelta()
  provider: route53
- rule: A finished change leaves its proof in the status
  seed: 9
  function: engine.plan.evidence.proofs:store_proofs
  old: and not is_final(result)
  new: and False
  provider: cloudflare
- rule: An accepted change waits for a read that shows it
  seed: 57
  function: engine.plan.evidence.phases:Progress._not_shown
  old: may_appear=self
  new: may_appear=False and self
  provider: rfc2136

# Proofs of ownership
- rule: Without a proof, a record is not ours
  seed: 1
  function: engine.plan.evidence.ownership:_mark
  old: is_marked(state) and
  new: True and
  provider: route53
- rule: The mark is a proof
  function: engine.plan.evidence.ownership:is_marked
  old: return state.has_mark and
  new: return False and
  provider: route53
- rule: A mark stops counting with a deletion
  seed: 33
  function: engine.plan.evidence.ownership:is_marked
  old: ' and not state.evidence.has_deletion'
  new: ''
  provider: rfc2136
- rule: An accepted change that was compared is a proof
  story: test_an_edit_by_a_stranger_while_the_creation_propagates_is_repaired
  function: engine.plan.evidence.ownership:is_marked
  old: if state.evidence.applied_content and
  new: if False and
  provider: route53
- rule: The content of an intent is a proof
  function: engine.plan.evidence.ownership:_written_content
  old: bool(state.evidence.contents)
  new: 'False'
  provider: rfc2136
- rule: What an unanswered deletion names is still ours
  function: engine.plan.evidence.ownership:_unapplied_deletion
  old: 'if not deleted:'
  new: 'if True:'
  provider: route53
- rule: The ids in the status tell our records from others
  function: engine.plan.evidence.ownership:own_records
  old: '*record_ids.in_status(state, observed), '
  new: ''
  provider: cloudflare
- rule: The values of an intent tell our records from others
  seed: 9
  function: engine.plan.evidence.ownership:own_records
  old: ', *record_ids.in_writes(state, observed)'
  new: ''
  provider: cloudflare
- rule: A batch that drops values names the records that stay
  story: test_the_last_value_is_not_dropped_when_a_stranger_has_just_deleted_the_other
  function: cloudflare.batches:send
  old: updates_kept=True
  new: updates_kept=False
  provider: cloudflare
- rule: The ids of an answer count instead of the values
  story: test_a_strangers_copy_of_a_new_value_is_not_ours
  function: engine.plan.evidence.fingerprints:proving
  old: if knows_ids
  new: if False
  provider: cloudflare
- rule: A zone with our token is ours
  seed: 69
  function: engine.plan.zone.provider_zone:_is_ours
  old: not zone.unfit and
  new: False and
  provider: route53

# Comparisons
- rule: The periodic comparison reads the whole zone
  function: engine.observe.observer:_needs_all
  old: return is_time or
  new: return
  provider: rfc2136
- rule: A reconcile request causes a comparison
  story: test_a_reconcile_request_finds_an_edit_without_a_new_serial
  function: engine.observe.observer:_read_on
  old: whole=_needs_all(snapshot, memory)
  new: whole=not memory.comparison.list_at or snapshot.now >= memory.comparison.list_at
  provider: rfc2136
- rule: A name is read right before a write without a guard
  seed: 9
  function: engine.apply.submission:Submission._as_read
  old: not is_guarded or
  new: ''
  provider: no-promises
- rule: Only equal content is adopted
  seed: 0
  function: engine.plan.names.adoptions:_obstacle
  old: if not item.overwrites and
  new: if False and
  provider: rfc2136
- rule: A name is read before it is adopted
  seed: 5
  function: engine.observe.stale_reads:_meets_records
  old: if item.desired is None
  new: if item.adopts or item.desired is None
  provider: route53
- rule: A stored change spares no adoption its read
  story: test_an_adoption_reads_its_name_although_its_lost_change_is_still_stored
  function: engine.observe.stale_reads:_doubtful_items
  old: ' or _may_adopt(item, stored[item.hash], records, snapshot.dialect)'
  new: ''
  provider: rfc2136
- rule: Programmed needs equal content
  function: engine.plan.names.settled:_is_settled
  old: ' and state.is_as_desired'
  new: ''
  provider: cloudflare
- rule: One empty list does not complete a deletion
  seed: 5
  function: engine.plan.evidence.record:RecordState.absence_is_doubtful.fget
  old: return may_exist and
  new: return False and
  provider: no-promises

# The guard against mass deletion
- rule: Many deletions are held
  seed: 7
  function: engine.plan.sending.deletions:_too_many
  old: return total >
  new: return False and total >
  provider: cloudflare
- rule: A hold ends only by a confirmation
  seed: 1
  function: engine.plan.sending.deletions:_still_held
  old: 'if guard.held_since is None:'
  new: 'if True:'
  provider: route53
- rule: A terminating namespace counts at once
  seed: 16
  function: engine.plan.sending.deletions:judge
  old: ' + coming'
  new: ''
  provider: rfc2136
- rule: A small protected Zone is held if too little would be left
  story: test_a_small_zone_is_held_at_once_and_its_last_record_may_come_back_late
  function: ledger._zone_size:is_too_small
  old: 'return left'
  new: 'return False and left'
  provider: cloudflare
- rule: A small protected Zone counts its waiting deletions together
  story: test_a_small_zone_is_held_at_once_and_its_last_record_may_come_back_late
  function: engine.plan.sending.protection:_ends
  old: ' or item.waiting'
  new: ''
  provider: cloudflare
- rule: A small protected Zone remembers its largest size
  story: test_a_slow_loss_is_held_across_restarts
  function: engine.plan.sending.zone_size:with_batch_counted
  old: 'len(gone & before)'
  new: '0'
  provider: rfc2136
- rule: A small protected Zone holds all deletions while it terminates
  story: test_a_protected_zone_that_is_deleted_with_its_records_needs_one_confirmation
  function: engine.plan.sending.protection:_is_endangered
  old: 'return bool(asked)'
  new: 'return False'
  provider: route53
- rule: A small protected Zone is guarded under zoneDeletionPolicy Delete
  story: test_a_protected_zone_that_is_deleted_with_its_records_needs_one_confirmation
  function: engine.plan.sending.protection:with_protection
  old: 'exempt=False,'
  new: ''
  provider: route53
- rule: A paused Zone is not written
  story: test_a_change_waits_while_the_zone_is_paused
  function: engine.plan.sending.choice:send
  old: 'if paused(snapshot):'
  new: 'if False:'
  provider: cloudflare

# Successors
- rule: The engine keeps a record for its successor
  function: engine.plan.names.successors:wait_for_successors
  old: if missing and (
  new: if False and (
  provider: route53
- rule: A successor that is blocked late keeps all records that it would replace
  story: test_a_member_that_stays_and_blocks_a_cname_keeps_the_text_that_the_cname_would_replace
  function: engine.plan.names.successors:wait_for_successors
  old: 'if len(draft.creates) < created:'
  new: 'if False:'
  provider: route53
- rule: Core keeps a record for a successor that it refuses
  seed: 9
  function: core.plan.ownership.readiness:refused_successor
  old: 'min(needed, default=None)'
  new: 'None'
  provider: rfc2136
- rule: Core takes back a deletion when only refused successors are left
  story: test_a_record_stays_when_the_zone_bars_the_successor_that_blocks_a_second_one
  function: core.plan.deletion.deleted_claims:_successor_is_refused
  old: revoke(name, facts)
  new: pass
  provider: no-promises
- rule: No deletion waits for a deleted successor
  story: test_no_deletion_waits_for_a_successor_that_is_deleted_with_an_unclear_policy
  function: core.plan.deletion.deleted_claims:_policy_is_not_delete
  old: 'is_awaited or '
  new: ''
  provider: rfc2136
- rule: A revocation is written first
  story: test_a_successor_in_another_ledger_object_is_barred_only_after_the_revocation_is_stored
  function: core.plan.deletion.revocations:first_edits
  old: len(edits) > 1
  new: 'False'
  provider: rfc2136
- rule: A record stays for the RecordSet of another namespace
  seed: 3
  function: core.plan.deletion.deleted_claims:_another_namespace_waits
  old: if place.may_have_record and
  new: if False and
  provider: rfc2136
- rule: A successor enters the ledger first
  function: core.plan.deletion.deleted_claims:_successor_is_entering
  old: 'if item.is_leaving:'
  new: 'if True:'
  provider: cloudflare

# Live checks
- rule: The live ledger is asked for a successor
  story: test_a_record_stays_for_a_successor_that_only_the_live_ledger_shows
  function: engine.apply.live_checks:LiveChecks._finds_successors
  old: 'if not missing:'
  new: 'if True:'
  provider: rfc2136
- rule: The live ledger is read before a deletion
  story: test_a_deletion_that_retain_has_ended_is_not_sent_from_an_old_cache
  function: engine.apply.live_checks:LiveChecks._stands
  old: return known ==
  new: return True or known ==
  provider: route53
- rule: The live ledger is read before a claim is released
  story: test_a_record_set_is_not_released_while_core_does_not_know_that_it_is_in_the_ledger
  function: core.apply:CoreApplier._unsafe_releases
  old: and action.unplaced]
  new: and False]
  provider: rfc2136

# Finalizers
- rule: A RecordSet gets a finalizer
  function: core.plan.ownership.decisions:with_finalizer
  old: if RECORDSET_FINALIZER in metadata.finalizers
  new: if True
  provider: route53
- rule: A RecordSet keeps its finalizer until its record is gone
  function: core.plan.deletion.deleted_claims:_delete
  old: is_whole and place.is_clean
  new: is_whole
  provider: cloudflare
- rule: An unclear deletion policy stops a waiting deletion
  story: test_an_unclear_policy_stops_a_paused_deletion
  function: core.plan.deletion.deleted_claims:_policy_is_not_delete
  old: 'if item.is_leaving:'
  new: 'if item.is_leaving and outcome is Outcome.RETAINED:'
  provider: rfc2136
- rule: A revocation does not end a hold
  story: test_a_held_deletion_that_is_revoked_and_requested_again_is_still_held
  function: engine.plan.sending.holds:_is_asked
  old: ' or item.revoked'
  new: ''
  provider: rfc2136
- rule: The Zone's owner keeps only the records whose uids the Zone lists
  story: test_a_deletion_after_the_owner_kept_the_held_records_is_not_kept
  function: core.plan.acceptance.deletion_policy:_is_kept
  old: claim.metadata.uid in uids
  new: bool(uids)
  provider: route53
- rule: A Zone gets a finalizer
  seed: 48
  function: core.plan.passes:_zone_actions
  old: 'if ZONE_FINALIZER not in zone.metadata.finalizers:'
  new: 'if False:'
  provider: route53
- rule: The ledger gets core's finalizer
  story: test_core_keeps_a_deleted_ledger_for_a_record_set_that_the_engine_has_not_seen
  function: core.plan.unit:_unit_release
  old: 'if zone is not None and snapshot.holders:'
  new: 'if False:'
  provider: rfc2136
- rule: The ledger gets the engine's finalizer
  story: test_a_cascading_deletion_of_the_zone_waits_for_an_engine_that_is_down
  function: engine.apply.writes:LedgerWriter.hold
  old: if ledger_object is None or
  new: if True or
  provider: cloudflare

# Delegations
- rule: A DS waits for its NS
  seed: 3
  function: engine.plan.names.delegations:wait_for_delegation
  old: if not signers or
  new: if True or
  provider: rfc2136

# Admission by core
- rule: The Zone's policy is checked
  seed: 17
  function: core.plan.acceptance.record_sets:_zone_allows
  old: 'if zone is None:'
  new: 'if True:'
  provider: route53
- rule: A name has one owner
  function: core.plan.ownership.new_claims:decide_newcomer
  old: 'if lost is None:'
  new: 'if True:'
  provider: rfc2136
- rule: A waiting record stays until it is due
  function: core.plan.deletion.due:_seems_due
  old: 'item.deletion_due_at <= snapshot.now'
  new: 'True'
  provider: rfc2136
  story: test_a_record_goes_when_it_is_due_and_no_sooner_without_protection
- rule: A waiting item owns only its published content
  function: engine.plan.evidence.ownership:_if_published
  old: 'not state.item.was_unattended'
  new: 'True'
  provider: cloudflare
  story: test_a_waiting_record_that_a_stranger_has_edited_is_not_deleted
- rule: A waiting item that is taken back must prove its content
  function: core.plan.ownership.returns:take_back
  old: 'transitions.reactivate(item, wanted)'
  new: 'transitions.reactivate(item, wanted).model_copy(update={"returned": None})'
  provider: route53
  story: test_a_record_set_that_returns_with_other_content_does_not_overwrite_a_replacement
- rule: A waiting item moves only with its mark
  function: core.plan.ownership.returns:free_key
  old: 'if copy is not None:'
  new: 'if copy is not None and not name.placement.remove(place):'
  provider: cloudflare
  story: test_a_waiting_record_keeps_its_mark_when_its_object_name_is_used_again
- rule: A waiting record gets a new delay when its successor goes
  function: core.plan.deletion.delayed_items:_without_successor
  old: delayed(snapshot, _waiting(name, place, item))
  new: _waiting(name, place, item)
  provider: route53
  story: test_the_delay_starts_again_when_a_blocked_successor_goes
- rule: A waiting record is not given to another namespace early
  function: core.plan.deletion.handovers:_is_given_up
  old: 'is_due(name.snapshot, item)'
  new: 'True'
  provider: rfc2136
  story: test_another_namespace_is_told_when_and_takes_over_then
- rule: An outage of the webhook moves the end of a delay
  function: core.plan.deletion.due:after_outage
  old: postponed(snapshot, item) if
  new: item if
  provider: protected-outage
  story: test_a_delay_does_not_run_out_while_nobody_can_apply_the_record_set_again
- rule: Core asks for the webhook before a record is due
  function: core.reconciler:CoreReconciler._snapshot
  old: ask(key) if must_ask
  new: ask(key) if reports_outage(snapshot)
  provider: protected-outage
  story: test_an_outage_that_begins_just_before_a_record_is_due_keeps_it
- rule: Nothing is due during an outage of the webhook
  function: core.plan.deletion.due:is_due
  old: and _needs_webhook(snapshot, item)
  new: and False
  provider: protected-outage
  story: test_an_outage_that_begins_just_before_a_record_is_due_keeps_it
- rule: Core notices an outage that ends before a record is due
  function: core.reconciler:CoreReconciler._set_timers
  old: self._probe.watch(snapshot.key, until)
  new: pass
  provider: protected-outage
  story: test_an_outage_that_ends_just_before_a_record_is_due_keeps_it
- rule: The sources delete nothing that they could not create again
  function: sources.records.publication:Publication._delete
  old: if self._may_be_needed_again(action)
  new: if False
  provider: sources-outage
- rule: A waiting record is not due on a stale cache
  function: core.plan.deletion.due:is_due
  old: 'item.key.namespace in snapshot.current_namespaces'
  new: 'True'
  provider: rfc2136
  story: test_nothing_is_due_while_the_cache_lacks_a_record_set
- rule: A waiting record is not covered by an earlier confirmation
  function: core.snapshot:UnitSnapshot.ends_wait_of
  old: 'item.waiting_since <= ended'
  new: 'True'
  provider: rfc2136
  story: test_a_request_to_end_the_wait_does_not_cover_a_later_deletion
- rule: A waiting record that is held is not due
  function: core.snapshot:UnitSnapshot.holds_deletions
  old: target.held_deletions is not None
  new: 'False'
  provider: rfc2136
  story: test_a_held_record_is_not_due_for_another_namespace_until_it_is_confirmed
- rule: A waiting delegation keeps its child zone
  function: core.plan.deletion.withdrawals:delegates_to
  old: 'return may_name'
  new: 'return False'
  provider: route53
  story: test_a_waiting_delegation_is_withdrawn_before_its_zone_is_deleted
- rule: Teams do not share the addresses of a name in a protected Zone
  function: core.plan.ownership.addresses:entry_conflict
  old: if owner is None
  new: if True
  provider: route53
  story: test_another_namespace_adds_no_address_until_the_waiting_record_is_gone
- rule: Teams keep the addresses of a name while a record waits
  function: core.plan.ownership.addresses:entry_conflict
  old: if _counts(one.item, item)
  new: if not one.leaving
  provider: route53
  story: test_another_namespace_adds_no_address_until_the_waiting_record_is_gone
- rule: Teams adopt in a protected Zone only with its permission
  function: engine.model.tenancy:Tenancy.may_adopt
  old: not self.hides_from(item)
  new: 'True'
  provider: route53
  story: test_a_tenant_gets_no_unmanaged_record_by_adopting_or_moving_it
- rule: Teams move only their own records
  function: core.plan.ownership.moves:_is_offered
  old: 'one.is_marked and '
  new: ''
  provider: route53
  story: test_a_tenant_gets_no_unmanaged_record_by_adopting_or_moving_it
- rule: Retain keeps a record
  function: core.plan.acceptance.deletion_policy:outcome_in
  old: 'if asked in (DELETE, IMMEDIATE):'
  new: 'if True:'
  provider: cloudflare
- rule: Retain ends a deletion that was not sent yet
  story: test_retain_ends_a_deletion_that_waits_for_a_second_read
  function: engine.model.outcomes:wait_condition
  old: text.reason
  new: Reason.PROVIDER_CHANGE_PENDING if cause is WaitCause.SECOND_READ else text.reason
  provider: no-promises

# Old caches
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
- rule: An outage of etcd ends with a list
  function: runtime.reflector:Reflector._check_server
  old: 'if self._failures + 1 >= OUTAGE:'
  new: 'if False:'
  provider: etcd
  story: test_leaders_follow_a_restored_revision_that_has_overtaken_theirs
- rule: The live ledger is read before a record is restored
  story: test_a_retained_record_is_not_restored_from_an_old_cache
  function: engine.apply.live_checks:_may_be_retained
  old: condition is not None
  new: 'False'
  provider: rfc2136
- rule: Only the watch tells core of a deletion
  story: test_core_does_not_act_on_a_deletion_before_its_watch_shows_the_successor
  function: core.caches:observe_claim
  old: if known is None or
  new: if True or
  provider: rfc2136

# Taking over from ExternalDNS
- rule: Overwriting needs the permission of the Zone's owner
  seed: 32
  function: core.plan.acceptance.adoption:lacks_permission
  old: if zone is None or
  new: if True or
  provider: rfc2136
- rule: A withdrawn permission stops an overwrite that waits
  story: test_a_tenant_overwrites_nothing_while_the_permission_is_withdrawn
  function: core.plan.ownership.live_claims:decide_live
  old: ' or lacks_permission(snapshot, facts, stays)'
  new: ''
  provider: rfc2136
- rule: A RecordSet overwrites only once
  story: test_a_record_set_that_has_overwritten_once_leaves_later_records_of_a_stranger_alone
  function: engine.plan.names.decision:_if_it_stays
  old: return added_by_others
  new: return Put(desired) if state.item.overwrites else added_by_others
  provider: cloudflare
- rule: An adoption by marker needs a marker
  story: test_a_record_without_a_marker_and_the_record_of_a_preview_stay
  function: engine.plan.names.adoptions:_unproven
  old: why = "It has no marker of ExternalDNS with this prefix and suffix"
  new: return None
  provider: route53
- rule: The marker must name the owner
  story: test_a_marker_that_got_another_owner_since_the_last_comparison_is_read_again
  function: engine.plan.names.adoptions:_unproven
  old: of_another_owner(markers,
  new: of_another_owner((),
  provider: cloudflare
- rule: All markers of a record must agree
  story: test_a_record_is_taken_over_only_when_its_markers_agree
  function: engine.plan.names.adoptions:_unproven
  old: of_another_owner(markers,
  new: of_another_owner([first],
  provider: route53
- rule: A marker is read before it counts
  story: test_a_record_that_got_another_owner_in_a_pause_is_not_overwritten
  function: engine.plan.names.adoptions:_by_adoption
  old: ', markers=markers'
  new: ''
  provider: route53
- rule: A marker of a RecordSet proves nothing
  story: test_a_forged_marker_proves_nothing_also_after_it_was_retained
  function: engine.plan.names.adoptions:_unproven
  old: first.key in context.adoption.own_markers
  new: 'False'
  provider: route53
- rule: A retained marker is remembered
  story: test_a_forged_marker_proves_nothing_also_after_it_was_retained
  function: engine.plan.evidence.markers:note_own_markers
  old: coming.add(_hash(key))
  new: pass
  provider: route53
- rule: A retained marker is remembered while its call may arrive
  story: test_a_forged_marker_that_arrives_after_another_record_set_has_left_its_name_proves_nothing
  function: engine.plan.evidence.markers:note_own_markers
  old: going.clear()
  new: pass
  provider: rfc2136
- rule: A preview writes nothing
  story: test_a_record_without_a_marker_and_the_record_of_a_preview_stay
  function: engine.plan.names.previews:without_previews
  old: 'if not previews:'
  new: 'if not (previews := []):'
  provider: route53
- rule: A preview blocks no RecordSet
  story: test_a_preview_keeps_no_record_set_from_its_name
  function: core.plan.ownership.conflicts:name_conflict
  old: if is_preview(item.adoption) or
  new: if True or
  provider: rfc2136
- rule: A preview is no successor
  story: test_no_deletion_waits_for_a_refused_preview
  function: core.plan.ownership.successors:_candidates
  old: ' and not is_preview(new.claim.spec.adoption)'
  new: ''
  provider: rfc2136

# The removal of markers
- rule: Only the markers of one owner are removed
  story: test_a_removal_leaves_other_values_the_markers_of_others_and_forged_ones
  function: engine.plan.markers.changes:removal_of
  old: owner_of(value) != owner
  new: owner_of(value) is None
  provider: route53
- rule: The removal of a marker gives its record to nobody else
  story: test_a_marker_stays_if_its_removal_would_give_the_record_to_another_owner
  function: engine.plan.markers.removal:_decide
  old: of_another_owner(fallbacks,
  new: of_another_owner((),
  provider: route53
- rule: The other markers of a record are read before a removal
  story: test_a_marker_stays_if_its_removal_would_give_the_record_to_another_owner
  function: engine.plan.markers.removal:_decide
  old: relied_on += fallbacks
  new: pass
  provider: route53
- rule: Values beside a removed marker stay
  story: test_a_removal_leaves_other_values_the_markers_of_others_and_forged_ones
  function: engine.plan.markers.changes:removal_of
  old: 'if not staying:'
  new: 'if True:'
  provider: route53
- rule: A marker that a RecordSet wrote is not removed
  story: test_a_removal_leaves_other_values_the_markers_of_others_and_forged_ones
  function: engine.plan.evidence.markers:OwnMarkers.__contains__
  old: ' or _hash(key) in stored'
  new: ''
  provider: route53
- rule: An adoption waits for a removal that may still arrive
  story: test_a_marker_is_not_adopted_while_its_removal_may_still_arrive
  function: engine.plan.markers.removal:names_in_removal
  old: if pending else
  new: if False else
  provider: rfc2136

# Pending changes
- rule: A pending change holds up completion
  story: test_a_record_that_returns_to_its_first_content_is_programmed_only_with_the_last_change
  function: engine.plan.names.pending:hold_completion
  old: if each.evidence.open}
  new: if False}
  provider: route53
- rule: A change without an answer gets time to propagate
  story: test_an_edit_without_an_answer_is_programmed_only_after_it_has_propagated
  function: engine.plan.evidence.lost_answers:_may_propagate
  old: and traits.propagates
  new: and False
  provider: route53
- rule: A successor waits for its predecessor's change
  story: test_a_successor_with_equal_content_waits_for_the_change_of_its_predecessor
  function: engine.plan.names.pending:hold_completion
  old: elif result is not None and
  new: elif False and
  provider: route53

# Routing groups
- rule: A group has one namespace
  story: test_another_namespace_cannot_join_a_group
  function: dns.ownership:_excludes
  old: 'one.key.namespace != other.key.namespace or '
  new: 'False or '
  provider: route53
- rule: No member joins a stranger's group
  seed: 1
  function: engine.plan.names.groups:refuse_joining
  old: if theirs is None or
  new: if True or
  provider: route53-groups
- rule: A name is read before a group begins
  story: test_no_member_joins_a_group_that_a_stranger_began_since_the_last_comparison
  function: engine.apply.submission:_begins_group
  old: return any(
  new: return False and any(
  provider: route53
- rule: A member's routing is part of its content
  story: test_a_group_changes_its_ttl_and_then_its_policy_and_swaps_roles
  function: route53.aws.wire.record_sets:matches
  old: ' or desired.routing != observed.routing'
  new: ''
  provider: route53
- rule: The last member goes only together with its replacement
  story: test_the_last_member_stays_each_time_its_replacement_is_refused
  function: engine.plan.names.draft:NameDraft.group
  old: bool(excluded), unbound, shifts=shifts
  new: 'False'
  provider: route53
- rule: A shift is refused as a whole
  story: test_no_weight_changes_while_the_other_half_of_the_shift_is_refused
  function: engine.plan.names.draft:NameDraft._shifts
  old: (*moved, *alone)
  new: alone
  provider: route53
- rule: A shift waits for a member that cannot be written
  story: test_no_weight_changes_while_the_other_half_of_the_shift_is_refused
  function: engine.plan.names.shifts:wait_for_members
  old: if not blocked or
  new: if True or
  provider: route53
- rule: A retained RecordSet without a record makes room for the next successor
  story: test_a_member_whose_record_set_is_gone_stays_for_a_successor_when_a_refused_member_is_retained
  function: core.plan.ownership.conflicts:_goes
  old: and has_none
  new: and False
  provider: route53
- rule: A deleted item names its present successor
  story: test_a_record_stays_for_a_second_successor_that_only_the_live_ledger_shows
  function: core.plan.deletion.deleted_claims:_delete
  old: ' or is_another'
  new: ''
  provider: route53

# Shared zones
- rule: In a shared zone, a mark covers only its content
  story: test_a_cluster_that_returns_from_an_outage_leaves_the_record_of_its_successor_alone
  function: engine.plan.evidence.ownership:_mark
  old: not state.is_shared or
  new: True or
  provider: route53
- rule: A mark names its content before the zone is shared
  story: test_an_unsent_edit_keeps_its_record_if_the_zone_becomes_shared_during_an_outage
  function: engine.plan.evidence.record:RecordState.mark_for
  old: digest=digest
  new: digest=digest * self.is_shared
  provider: route53
- rule: In a shared zone, adoption needs permission
  story: test_a_second_cluster_adopts_nothing_without_permission
  function: engine.plan.names.adoptions:_shared_conflict
  old: if not context.adoption.allowed or
  new: if False or
  provider: route53
- rule: The tags of a shared zone stay
  function: engine.plan.zone.tags:work_on_tags
  old: 'if observation.zone.is_shared:'
  new: 'if False:'
  provider: route53-shared
- rule: The tags are read before a zone is deleted
  story: test_a_zone_stays_that_got_its_tag_while_its_deletion_waited
  function: engine.apply.zone_calls:delete_zone
  old: if await is_shared_now(
  new: if False and await is_shared_now(
  provider: route53

# Private zones
- rule: Only stored VPCs are removed
  story: test_an_association_of_a_stranger_stays
  function: engine.plan.zone.networks:difference
  old: map(Network.of, state.networks)
  new: zone.networks
  provider: route53
- rule: New VPCs are added first
  story: test_a_vpc_stays_while_its_replacement_is_refused
  function: engine.plan.zone.networks:difference
  old: '[] if additions or missing else '
  new: '[] if False else '
  provider: route53
- rule: An authorized VPC is not added yet
  story: test_a_vpc_stays_until_the_other_account_has_associated_its_replacement
  function: engine.plan.zone.networks:difference
  old: ' or missing else'
  new: ' else'
  provider: route53
- rule: A VPC is stored before it is added
  seed: 4
  function: engine.plan.zone.networks:with_intent
  old: if action in (
  new: if False and action in (
  provider: route53-private
- rule: A shared zone keeps its VPCs
  story: test_a_shared_zone_keeps_a_vpc_that_the_class_drops
  function: engine.plan.zone.networks:work_on_networks
  old: 'if is_shared(snapshot, observation.zone):'
  new: 'if False:'
  provider: route53
- rule: A VPC is remembered while its call may arrive
  story: test_an_association_that_arrives_after_the_class_has_dropped_its_vpc_is_undone
  function: engine.plan.zone.networks:work_on_networks
  old: ' and sight.unanswered_until is None'
  new: ''
  provider: route53

# Refused edits at the bridge
- rule: The bridge puts back at once what an ignored change removed
  story: test_the_bridge_does_not_wait_for_the_engine_after_an_ignored_successor
  function: bridge.put_backs:put_back
  old: if gone else
  new: if False else
  provider: bridge
- rule: The bridge sends each edit alone
  story: test_refused_edits_keep_their_records_at_a_provider_that_deletes_first
  function: bridge.changes:replacement
  old: Replacement(name, old, new,
  new: Replacement(name, {}, new,
  provider: bridge

# What a crash must not lose
- rule: The intent stores the old content
  story: test_a_record_comes_back_after_a_crash_although_its_edit_is_refused_for_long
  function: engine.plan.sending.replaced:with_old_contents
  old: ', *new))'
  new: ',))'
  provider: bridge
- rule: A deleted ledger waits for core's decision about a deleted RecordSet
  story: test_a_deleted_ledger_keeps_the_record_of_a_deleted_record_set_while_core_is_down
  function: engine.gather.gatherer:Gatherer._live_claims
  old: self._stores.record_sets.digest(key) is not None
  new: (claim := self._stores.record_sets.digest(key)) and not claim.leaving
  provider: no-promises

# Azure
- rule: Azure's refused call is repeated while the name is empty
  story: test_the_old_record_comes_back_when_azure_is_no_longer_busy
  function: azure.retries:pause_after
  old: if goes_on
  new: if False
  provider: azure
- rule: Azure's emptied record set stays ours
  story: test_a_record_set_that_azure_has_emptied_is_repaired
  function: azure.records:_why_foreign
  old: if type_ not in FIELDS
  new: if len(properties) == 1
  provider: azure

# Child Zones
- rule: A deleted child waits for its delegation
  story: test_a_child_keeps_its_hosted_zone_while_a_paused_parent_delegates_to_it
  function: core.plan.deletion.withdrawals:awaited
  old: if is_true(
  new: if True or is_true(
  provider: route53
- rule: A withdrawal waits for the provider's word on sharing
  story: test_a_child_that_was_just_shared_keeps_its_delegation
  function: core.plan.acceptance.shared_children:is_shared
  old: None if is_served and
  new: None if False and
  provider: route53
- rule: A deleted child's tags are read for the word on sharing
  story: test_a_child_that_was_just_shared_keeps_its_delegation
  function: engine.observe.zone:see_sharing
  old: if is_new and
  new: if False and
  provider: route53
- rule: The delegation to a deleted child is withdrawn
  seed: 3
  function: core.plan.acceptance.child_zones:child_ends
  old: return child is not None and
  new: return False and
  provider: route53-delegation
- rule: The change of an earlier RecordSet of the same name is no mark
  function: engine.plan.render:item_statuses
  old: for each in changes
  new: for each in ()
  provider: route53
  story: test_the_change_of_a_retained_record_proves_nothing_for_another_dns_name
- rule: A RecordSet that went in spite of its new finalizer leaves no record
  function: core.late_finalizers:_is_admitted
  old: is_added and
  new: False and
  provider: rfc2136
  story: test_a_late_finalizer_leaves_no_orphan
- rule: An adoption reads a name that another item still seems to own
  function: engine.observe.stale_reads:_meets_records
  old: "owned:\n        return item.adopts"
  new: "owned:\n        return False"
  provider: rfc2136
  story: test_an_adoption_reads_the_name_although_the_cache_still_shows_its_former_owner
- rule: A deletion waits for a successor that is refused after its preview
  function: core.plan.ownership.readiness:core_refuses
  old: 'is_preview(item.adoption) or not item.is_allowed'
  new: 'False'
  provider: rfc2136
  story: test_a_deletion_waits_for_a_successor_that_is_refused_when_its_preview_ends
- rule: A deleted RecordSet without an item is not Programmed
  function: core.plan.status.projection:record_set_status
  old: 'elif claim.metadata.deleting:'
  new: 'elif False:'
  provider: rfc2136
  story: test_a_deleted_record_set_whose_item_seems_lost_is_not_programmed
- rule: A RecordSet goes once its record was let go
  function: core.plan.deletion.releases:release_without_item
  old: 'is_released(facts.claim) or '
  new: ''
  provider: rfc2136
  story: test_a_record_set_goes_although_retain_is_withdrawn_after_its_record_was_let_go

# The bridge
- rule: Two lists come before a write
  story: test_one_short_list_does_not_hide_a_strangers_record
  function: engine.memory.two_lists:TwoLists.before_write
  old: recent is not None and not _lacks(found, recent, names)
  new: 'True'
  provider: bridge
- rule: An absence needs two lists
  story: test_one_short_list_does_not_complete_an_ignored_deletion
  function: engine.memory.two_lists:TwoLists.look_up
  old: names, shows_creations
  new: names, bool
  provider: bridge
- rule: A list needs the witness
  story: test_empty_lists_do_not_complete_a_deletion
  function: bridge.service:BridgeService._view
  old: if view.has_witness
  new: if True
  provider: bridge
- rule: The witness is never ours
  story: test_the_witness_is_not_adopted
  function: bridge.zones:ZoneView.record_set
  old: key == self.witness
  new: 'False'
  provider: bridge
- rule: An ignored change proves nothing
  story: test_a_deletion_that_is_ignored_for_long_is_not_complete
  function: engine.plan.evidence.phases:Progress._not_shown
  old: self._is_ignored(write.change)
  new: 'False'
  provider: bridge
- rule: A failed batch may be applied
  story: test_a_creation_with_a_500_and_a_raised_ttl_is_ours
  function: engine.apply.submission:Submission._bulk_failed
  old: self.partly.extend(batch)
  new: pass
  provider: bridge
- rule: A record set with an adjusted TTL is ours
  story: test_a_creation_with_a_500_and_a_raised_ttl_is_ours
  function: engine.plan.evidence.ownership:_altered_content
  old: return bool(prints) and
  new: return False and
  provider: bridge
- rule: The rest of a deleted record set is ours
  story: test_a_deletion_that_broke_off_is_finished
  function: engine.plan.evidence.fingerprints:_of_item
  old: alters(dialect) and not
  new: False and not
  provider: bridge
- rule: A predecessor's content with an adjusted TTL is ours
  story: test_a_successor_owns_the_old_content_that_it_writes_after_its_predecessor_is_gone
  function: engine.plan.evidence.ownership:_takeover_that_never_arrived
  old: if fingerprints.alters(dialect)
  new: if False
  provider: bridge
- rule: An edit of an adjusted TTL is sent
  story: test_an_edit_of_a_raised_ttl_is_sent
  function: engine.plan.evidence.record:RecordState.is_as_desired.fget
  old: mark.ttl == ttl
  new: 'True'
  provider: bridge
- rule: An instance uses only its own identities
  story: test_another_instance_publishes_nothing_and_reports_no_edit_as_programmed
  function: engine.plan.zone.acceptance:_identity_resolves
  old: if snapshot.unserved
  new: if False
  provider: bridge
- rule: An edit in a refused Zone is not Programmed
  story: test_another_instance_publishes_nothing_and_reports_no_edit_as_programmed
  function: engine.plan.zone.unmanaged:not_accepted
  old: uncompared(outcomes.while_unaccepted(item))
  new: item.facts.programmed
  provider: bridge
- rule: The refusal of another instance is no result
  story: test_an_adoption_reads_its_name_although_another_instance_has_refused_it_first
  function: engine.observe.stale_reads:_is_new
  old: said is None or said.generation != item.generation
  new: item.facts.observed_generation != item.generation
  provider: bridge
- rule: A change that seems altered is kept while reads can lag
  story: test_an_unanswered_deletion_of_what_lagging_reads_showed_leaves_no_record_behind
  function: engine.plan.evidence.phases:Progress._not_shown
  old: may_appear=self
  new: may_appear=not self._seems_altered() and self
  provider: rfc2136
- rule: An unanswered deletion of replaced content ends no proof
  story: test_an_unanswered_deletion_of_what_lagging_reads_showed_leaves_no_record_behind
  function: engine.plan.evidence.fingerprints:replace_the_same
  old: one & other
  new: ()
  provider: rfc2136
- rule: A deletion waits for a creation that lists may still show
  story: test_the_bridge_takes_lagging_lists_for_an_ignored_write_but_leaves_no_record_behind
  function: engine.plan.evidence.phases:Progress._is_ignored
  old: if self.item.leaving and
  new: if False and
  provider: bridge
- rule: A split text is taken back
  story: test_the_old_text_comes_back_and_the_status_tells_the_remedy
  function: bridge.replacements:Writer._in_pieces
  old: if self.bare
  new: if False
  provider: bridge
- rule: An ignored change stays until a comparison
  story: test_a_write_that_counts_as_ignored_and_shows_up_later_is_ours_without_another_try
  function: engine.plan.evidence.phases:Progress._may_appear
  old: is_unread or
  new: ''
  provider: bridge

# What cannot be seen
- rule: A missing zone completes no deletion
  function: engine.plan.planner:_refused
  old: nothing_there=not snapshot.state.zone_id
  new: nothing_there=refused.vanished or not snapshot.state.zone_id
  provider: rfc2136-unseen
- rule: A missing zone keeps a ledger with deletions
  story: test_the_deletion_of_a_ledger_waits_for_records_in_a_hidden_zone
  function: engine.plan.cleanup:_towards_end
  old: _awaits_deletions(snapshot)
  new: 'False'
  provider: cloudflare
- rule: Another account is noticed
  seed: 4
  function: engine.plan.zone.acceptance:_account_is_the_same
  old: snapshot.state.account == own_account(snapshot)
  new: 'True'
  provider: route53-unseen
- rule: Another account ends Programmed
  seed: 2
  function: engine.plan.zone.unmanaged:uncompared
  old: said.status != ConditionStatus.TRUE
  new: 'True'
  provider: route53-unseen
- rule: Another account refuses no successor
  story: test_a_record_waits_for_its_successor_while_the_class_names_another_account
  function: core.plan.acceptance.record_sets:zone_admits
  old: ZoneVerdicts(zone.core, zone.core)
  new: zone
  provider: cloudflare
- rule: A removed CRD deletes no record
  story: test_records_outlive_the_crd_of_record_sets
  function: core.removed_kinds:with_removals
  old: definitions[kind].took(each)
  new: 'False'
  provider: cloudflare
- rule: A removed CRD deletes no zone
  story: test_an_empty_zone_outlives_the_crd_of_its_ledger
  function: engine.gather.removed_kinds:with_removals
  old: units.took(snapshot.unit.metadata)
  new: 'False'
  provider: cloudflare
- rule: A removed CRD confirms no held deletion
  story: test_the_end_of_the_crd_of_zones_confirms_no_held_deletion
  function: engine.gather.removed_kinds:with_removals
  old: took_zone = zones
  new: took_zone = False and zones
  provider: cloudflare

# The history
- rule: A batch that a crash has lost is a gap
  story: test_a_crash_after_a_call_leaves_one_gap
  function: history.pages:_compare
  old: note.is_covered_by(added.last_batch)
  new: 'True'
  provider: route53
- rule: A batch that the history has is no gap
  story: test_a_crash_of_a_settled_zone_leaves_no_gap
  function: history.pages:_compare
  old: note.is_covered_by(added.last_batch)
  new: 'False'
  provider: route53
- rule: A call without an answer is in the history
  story: test_a_call_without_an_answer_is_an_unconfirmed_entry
  function: engine.apply.submission:Submission._send
  old: consequence(error).maybe_applied or
  new: ''
  provider: route53

# The sources
- rule: A CRD is read before its objects count as deleted
  story: test_routes_that_go_with_their_crd_keep_their_names_while_the_watch_of_crds_is_behind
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
  function: source_rules.records.plan:_keep_address
  old: not snapshot.keeps_addresses
  new: 'True'
  provider: protected-sources
- rule: A record stays for an object that waits for its address
  story: test_a_name_has_its_grace_time_while_a_new_ingress_waits_for_its_address
  function: source_rules.records.plan:_stays_for_heirs
  old: wait in snapshot.waited
  new: 'True'
  provider: sources
- rule: A record of a pipeline that never deletes outlives its namespace
  story: test_a_kept_record_stays_when_its_zone_is_deleted_and_retained
  function: core.plan.acceptance.deletion_policy:outlives_namespace
  old: facts.namespace_deleting
  new: 'False'
  provider: sources-pipelines
- rule: The API server is asked whether a namespace ends
  story: test_a_record_outlives_its_namespace_although_core_hears_late_of_that_and_the_engine_is_down
  function: core.namespace_checks:confirm_namespaces
  old: in names
  new: in ()
  provider: sources-pipelines
- rule: Records stay for the grace time
  seed: 7
  function: sources.objects.grace:Grace._end
  old: now - started[0]
  new: 2 * (now - started[0])
  provider: sources
- rule: The sources leave a copy of their RecordSet alone
  seed: 3
  function: source_rules.records.plan:_unwanted
  old: ' or not is_as_made(record_set)'
  new: ''
  provider: sources
- rule: A narrowed domain filter deletes nothing
  seed: 1
  function: source_rules.records.plan:_unwanted
  old: not still_serves(pipeline, record_set, snapshot.host.hostname)
  new: 'False'
  provider: sources-pipelines
- rule: The policy create-only edits nothing
  seed: 4
  function: source_rules.records.plan:_plan_wanted
  old: wanted.pipeline.policy == "create-only"
  new: 'False'
  provider: sources-pipelines
- rule: Only the policy sync deletes
  function: source_rules.records.plan:_unwanted
  old: pipeline.policy != "sync"
  new: 'False'
  provider: sources-pipelines

# The tokens of Challenges
- rule: No label or edit makes a record an ACME token
  function: core.plan.ownership.items:_has_only_had_tokens
  old: facts.own_places
  new: ()
  provider: protected
  story: test_a_record_that_is_labelled_and_edited_into_a_token_stays_protected
- rule: Another client's ACME token is no drift
  function: engine.plan.evidence.ownership:own_records
  old: state.item.has_tokens
  new: 'False'
  provider: challenges
  story: test_a_strangers_token_in_place_of_ours_is_no_drift
- rule: The copies of a wildcard at one host come and go in one batch
  function: engine.plan.sending.wildcard_copies:collected_copies
  old: end > snapshot.now
  new: 'False'
  provider: challenges-wildcard
  story: test_copies_go_together_although_their_controller_dies_between_two_writes
- rule: No copy of a wildcard is published beside another record
  function: engine.plan.sending.wildcard_copies:without_unwanted_copies
  old: not group.before
  new: 'False'
  provider: challenges-wildcard
  story: test_no_copy_is_published_beside_a_strangers_record
- rule: A delayed deletion does not wait for a wildcard's copy
  function: core.plan.ownership.successors:_candidates
  old: 'may_replace(new.claim, old)'
  new: 'True'
  provider: challenges-wildcard
  story: test_a_copy_does_not_replace_a_record_whose_deletion_is_delayed
- rule: Only the left-over tokens that the Zone's owner has named are removed
  function: engine.plan.names.left_over_tokens:decide_other_tokens
  old: code in context.adoption.removable_tokens
  new: context.adoption.removable_tokens
  provider: challenges
  story: test_the_permission_for_a_left_over_token_removes_no_later_one
- rule: ACME tokens are not held in a Zone without protection
  function: engine.plan.sending.holds:guarded
  old: item.acme_tokens
  new: 'False'
  provider: challenges
  story: test_a_wave_of_renewals_is_neither_delayed_nor_held
- rule: ACME tokens at delegated names have no delay
  function: core.plan.acceptance.deletion_policy:can_be_delayed
  old: ' or item.acme_tokens'
  new: ''
  provider: challenges
  story: test_a_wave_of_renewals_is_neither_delayed_nor_held

# Rules that matter only if several steps come in one order
- rule: A restored item must prove its record again
  seed: 730012
  function: core.plan.ownership.restores:after_restore
  old: ' and following == item and _is_proven(place)'
  new: ''
  provider: short-restores
- rule: An edit before the backup does not confirm a restored RecordSet
  seed: 730007
  function: core.plan.ownership.restores:_is_of_today
  old: generation > 1 and
  new: generation > 1 or
  provider: short-restores
- rule: After a lost call, an equal value with other settings is not ours
  seed: 730018
  function: engine.plan.evidence.record_ids:in_writes
  old: state.evidence.applied is not None or observed.ttl is None
  new: 'True'
  provider: short-races
- rule: A hold that grows gets a new token
  seed: 730007
  function: engine.plan.sending.deletions:_holding
  old: if held == guard.held else
  new: if guard.held else
  provider: short
- rule: A list removes the objects that were deleted while the watch was away
  seed: 730049
  function: runtime.indexer:Indexer._replace
  old: self.remove(key, version)
  new: self.remove(key, 0)
  provider: short-races

# DNSSEC
- rule: A DS is offered only after the zone's largest TTL
  function: engine.plan.signing.states:_signed
  old: facts.now < until
  new: 'False'
  provider: dnssec
- rule: Settling counts a TTL that was lowered
  function: engine.plan.signing.calls:_with_ttl
  old: ttl < stored.largest_ttl
  new: 'False'
  provider: dnssec
  story: test_a_ttl_that_was_just_lowered_does_not_shorten_settling
- rule: Settling allows for a change that nobody confirmed
  function: engine.plan.signing.states:_signed
  old: facts.now + facts.propagation
  new: facts.now
  provider: dnssec
  story: test_a_crash_does_not_shorten_the_time_until_all_name_servers_sign
- rule: Settling outlasts a late stop
  function: engine.plan.signing.states:_after_leaving
  old: report.stopping and facts.seen.keys
  new: 'False'
  provider: dnssec
  story: test_a_stop_that_arrives_late_meets_no_new_ds
- rule: Settling ends with a read
  function: engine.plan.signing.calls:_read
  old: until is not None and until <= snapshot.now
  new: 'False'
  provider: dnssec
  story: test_no_ds_is_offered_for_signing_that_stopped_while_it_settled
- rule: Only a zone that was Ready skips Settling after Leaving
  function: engine.plan.signing.states:_after_leaving
  old: report.was_ready and not report.stopping
  new: 'True'
  provider: dnssec
  story: test_leaving_is_no_shortcut_through_settling
- rule: A DS is offered only for a published key
  function: engine.plan.signing.states:_signed
  old: if facts.fits(one))
  new: if one)
  provider: dnssec
  story: test_a_cds_of_an_unpublished_key_is_not_followed
- rule: A DS stays when a stranger stops signing
  function: engine.plan.signing.states:_unsigned
  old: report.ds and may_have_ds
  new: 'False'
  provider: dnssec
  story: test_a_watched_zone_that_stops_signing_keeps_its_ds_and_warns
- rule: A Zone without a state never stops signing
  function: engine.plan.signing.calls:with_signing
  old: None if spec is None or
  new: False if spec is None or
  provider: dnssec
  story: test_a_rollback_that_removes_the_field_keeps_signing_and_the_ds
- rule: Leaving waits while the parent has a DS
  function: engine.plan.signing.states:_leaving
  old: 'if facts.published:'
  new: 'if False:'
  provider: dnssec
  story: test_leaving_waits_for_a_paused_parent
- rule: Leaving waits for the TTL of the DS
  function: engine.plan.signing.states:_cached_ds
  old: if now < until
  new: if False
  provider: dnssec
  seed: 1
- rule: Leaving counts a DS TTL that was lowered
  function: engine.plan.zone.child_reports:_ds_report
  old: (ttl or 0) < (old.ttl or 0)
  new: 'False'
  provider: dnssec
  story: test_a_ds_ttl_that_was_just_lowered_does_not_shorten_leaving
- rule: Leaving ends with a read of the parent
  function: engine.plan.signing.states:_is_outdated
  old: asked_at < max(until, facts.now - FRESH)
  new: 'False'
  provider: dnssec
  story: test_a_ds_that_a_stranger_puts_back_keeps_the_zone_signed
- rule: Leaving begins again after a restore
  function: engine.plan.signing.calls:_stored
  old: 'until=None, '
  new: ''
  provider: dnssec
  story: test_leaving_begins_again_after_a_restore_of_etcd
- rule: Leaving also holds for a zone that hides its keys
  function: engine.plan.signing.states:next_step
  old: seen.switch is Switch.HALFWAY
  new: 'False'
  provider: dnssec
  story: test_a_zone_that_is_half_turned_off_and_shows_no_key_still_waits
- rule: An old confirmation does not remove a registry's DS
  function: engine.plan.signing.states:_cached_ds
  old: facts.ds_removed == token
  new: facts.ds_removed
  provider: dnssec
  story: test_below_a_registry_signing_stops_two_days_after_the_confirmation
- rule: A registry's DS counts as cached for two days
  function: engine.plan.signing.states:_cached_ds
  old: + REGISTRY_TTL
  new: + REGISTRY_TTL / 2
  provider: dnssec
  story: test_below_a_registry_signing_stops_two_days_after_the_confirmation
- rule: A deleted Zone goes through Leaving
  function: engine.plan.signing.calls:must_unsign
  old: spec is None or
  new: True or
  provider: dnssec
  story: test_a_deleted_zone_stays_signed_until_no_resolver_has_its_ds
- rule: A delegation does not move away from its DS
  function: engine.plan.names.chains:_ns_wait
  old: report.ds and not fits(domain, report.ds, keys)
  new: 'False'
  provider: dnssec
  story: test_a_delegation_does_not_move_away_from_its_ds
- rule: A delegation waits for a cached DS
  function: engine.plan.names.chains:_ns_wait
  old: report.former or ()
  new: ()
  provider: dnssec
  story: test_a_child_that_is_created_anew_does_not_meet_the_old_ds
- rule: A DS must fit a key of the child
  function: engine.plan.names.chains:_ds_wait
  old: not fits(domain, values, child.keys)
  new: 'False'
  provider: dnssec
  story: test_a_pasted_ds_that_fits_no_key_waits
- rule: A pasted DS waits for Settling
  function: engine.plan.names.chains:_too_early
  old: not _has_settled(child)
  new: 'False'
  provider: dnssec
  story: test_a_pasted_ds_waits_while_the_child_settles
- rule: A DS waits for a child that cannot be read
  function: engine.plan.names.chains:_too_early
  old: child.state == SigningState.UNKNOWN
  new: 'False'
  provider: dnssec
  story: test_keys_that_cannot_be_read_again_get_no_ds
- rule: A DS waits for the child's answer
  function: engine.plan.names.chains:_Delegation._judged
  old: asked_at in (signing.answers or ())
  new: 'True'
  provider: dnssec
  story: test_the_keys_are_read_again_after_a_ds_has_waited
- rule: A DS that has waited needs a new answer
  function: engine.plan.zone.child_reports:_pending
  old: ', str(waits)'
  new: ''
  provider: dnssec
  story: test_the_keys_are_read_again_after_a_ds_has_waited
- rule: A DS waits for the answers of the former name servers
  function: engine.plan.names.chains:_too_early
  old: earlier.isdisjoint(values)
  new: 'False'
  provider: dnssec
  seed: 8
- rule: A DS waits until a move has reached all name servers
  function: engine.plan.zone.child_reports:_moved_until
  old: ' + name.snapshot.propagation'
  new: ''
  provider: dnssec
  story: test_a_delegation_moves_between_signed_zones
- rule: A DS waits for the delegation to its Zone
  function: engine.plan.names.chains:_delegated_elsewhere
  old: if is_early
  new: if False
  provider: dnssec
  story: test_a_ds_waits_while_the_delegation_leads_to_servers_of_no_zone
- rule: A rollover waits for a DS with a higher TTL
  function: engine.plan.names.chains:_after_lowered_ttl
  old: one.ds == report.ds
  new: 'False'
  provider: dnssec
  story: test_a_rollover_waits_for_a_ds_that_is_cached_with_a_higher_ttl
- rule: A DS is withdrawn when its child wants none
  function: core.plan.deletion.withdrawals:_ds_ends
  old: if needs_no_ds(facts)
  new: if False
  provider: dnssec
  seed: 8
- rule: A DS is withdrawn before its delegation moves
  function: core.plan.deletion.withdrawals:_ds_ends
  old: return moves and
  new: return False and
  provider: dnssec
  story: test_a_delegation_moves_between_signed_zones
- rule: A failing child keeps its DS
  function: core.plan.acceptance.child_zones:needs_no_ds
  old: is False
  new: is not True
  provider: dnssec
  story: test_a_pasted_ds_that_begins_to_follow_a_failing_child_stays
- rule: Leaving also waits for the TTL of the keys
  function: engine.plan.signing.states:next_step
  old: max(key_ttl, stored.key_ttl or 0) or None
  new: None
  provider: dnssec
  seed: 1
- rule: A delegation also waits for the TTL of the former keys
  function: engine.plan.zone.child_reports:_former
  old: ' + timedelta(seconds=key_ttl)'
  new: ''
  provider: dnssec
  story: test_a_delegation_moves_between_signed_zones
- rule: A rollback releases no DS
  function: engine.plan.signing.calls:_stored
  old: had_spec=had_spec or None
  new: had_spec=None
  provider: dnssec
  story: test_a_rollback_of_the_field_releases_no_ds_that_waits

# Followers
- rule: A follower copies only what the leader owns
  function: followers.names:NamePair.published.func
  old: 'one.place.is_marked and '
  new: ''
  provider: followers
  story: test_while_the_leaders_provider_is_down_edits_are_copied_and_new_names_wait
- rule: A follower gets no proxied origin
  function: contract._copies:ZonePair.copy_of
  old: if options.get("proxied")
  new: if False
  provider: followers
  story: test_the_origin_of_a_proxied_record_is_not_copied_and_the_old_copy_answers
- rule: A follower of another domain gets no delegation
  function: contract._copies:ZonePair.needs
  old: self.has_one_domain or
  new: True or
  provider: followers
  story: test_another_domain_gets_no_delegations
- rule: A follower adopts only while it fills
  function: followers.gather:pair_facts
  old: is_filling(zone) or
  new: True or
  provider: followers
  story: test_a_copy_adopts_an_equal_record_only_while_filling_or_with_permission
- rule: A follower deletes no copy without evidence
  function: followers.plan:_deletion
  old: else None
  new: else Outcome.DELETED
  provider: followers
  story: test_a_leader_from_an_old_backup_neither_deletes_nor_reverts_a_copy
- rule: A follower retains what the leader retains
  function: followers.plan:_deletion
  old: policy=RETAIN
  new: policy=IMMEDIATE
  provider: followers
  story: test_a_retained_record_stays_at_the_follower
- rule: A follower is frozen by a paused leader
  function: followers.gather:pair_facts
  old: is_true(leader.metadata.annotations.get(PAUSED_ANNOTATION))
  new: 'False'
  provider: followers
  story: test_a_paused_leader_freezes_the_copies
- rule: A follower is frozen by a deleted leader
  function: followers.gather:pair_facts
  old: leader.metadata.deleting or unit.metadata.deleting
  new: 'False'
  provider: followers
  story: test_records_that_go_with_the_leaders_zone_stay_at_the_follower
- rule: A follower ignores the history of an earlier leader
  function: followers.endings:deleted_in_history
  old: 'max((since, '
  new: 'max((since.replace(year=1), '
  provider: followers
  story: test_records_that_go_with_the_leaders_zone_stay_at_the_follower
- rule: A follower is frozen by a restored leader
  function: followers.gather:pair_facts
  old: is_restored or caches.usages.foreign(key)
  new: 'False'
  provider: followers
  story: test_a_leader_from_an_old_backup_neither_deletes_nor_reverts_a_copy
- rule: A follower is read again before a copy is deleted
  function: followers.reconciler:FollowerReconciler._copy
  old: await self._confirm(zones)
  new: pass
  provider: followers
  story: test_copies_outlive_follows_also_if_cores_cache_still_has_it
- rule: A follower keeps a copy until its successor is there
  function: followers.plan:_without_original
  old: if lacking and
  new: if False and
  provider: followers
  story: test_the_old_type_answers_if_its_successor_cannot_be_copied
- rule: A follower lets only the original's namespace override
  function: core.plan.acceptance.record_sets:_may_override
  old: if refusal else
  new: if False else
  provider: followers
  story: test_another_namespace_cannot_override_a_copy
- rule: A follower is listed only when it is equal
  function: core.plan.acceptance.together:_may_join
  old: 'snapshot.is_equal and '
  new: ''
  provider: followers
  story: test_a_follower_is_listed_only_once_it_has_the_records
- rule: A follower that falls behind stays listed
  function: core.plan.acceptance.together:with_servers
  old: twins.has_joined(own) or
  new: (twins.has_joined(own) and snapshot.is_equal) or
  provider: followers
  story: test_falling_behind_removes_no_server
- rule: A follower that leaves removes only added servers
  function: engine.plan.zone.apex:work_on_apex
  old: (ours - wanted) & listed
  new: listed - own - wanted
  provider: followers
  story: test_standby_removes_only_the_servers_that_were_added
- rule: A follower has left only after the TTL
  function: core.plan.acceptance.together:_has_left
  old: ' and until <= snapshot.now'
  new: ''
  provider: followers
  story: test_a_deleted_follower_stays_until_resolvers_have_forgotten_it
