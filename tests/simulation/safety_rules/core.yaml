# Retain, the guard, the pause, and what adapters send and read
- rule: A misspelt deletion policy deletes nothing
  function: core.plan.acceptance.deletion_policy:outcome_in
  old: asks_for_deletion(annotations)
  new: annotations.get(DELETION_POLICY_ANNOTATION) != RETAIN
  provider: rules
- rule: A released deletion waits again
  function: core.plan.deletion.choices:apply_choice
  old: snapshot.now), delay)
  new: snapshot.now), delay / 10)
  provider: protected-choices
  story: test_a_released_record_waits_without_the_annotation_that_older_releases_ignore
- rule: A partial confirmation covers only the listed deletions
  function: core.plan.deletion.choices:apply_choice
  old: deletion in choice.confirmed
  new: 'True'
  provider: protected-choices
  story: test_a_choice_covers_no_other_team
- rule: A deleted ledger ends no delay
  function: core.gather:CoreGatherer._orphans
  old: placed.item.kept or placed.item.is_delayed
  new: placed.item.kept
  provider: route53
  story: test_a_ledger_that_is_deleted_without_protection_ends_no_delay
- rule: An interrupted pass forgets no name
  function: core.pacing.dirty_names:DirtyNames.postpone
  old: self.mark(unit, names)
  new: pass
  provider: bulks
  story: test_all_records_of_a_bulk_are_published_although_another_team_interrupts_it
- rule: Retain needs the Zone's permission
  seed: 1
  function: core.plan.acceptance.deletion_policy:_permission
  old: get(ALLOW_RETAIN_ANNOTATION)
  new: get(ALLOW_RETAIN_ANNOTATION, PERMITTED)
  provider: rules

# Restores
- rule: A restored RecordSet confirms nothing
  story: test_a_restore_with_velero_writes_nothing
  function: core.plan.ownership.restores:_is_of_today
  old: return is_edited
  new: return True
  provider: restores
- rule: A restored ledger writes nothing during its review
  story: test_the_review_holds_an_old_record_set_that_had_no_item
  function: ledger.restores:is_in_review
  old: REVIEW
  new: '"never"'
  provider: route53-restores

# The guard against mass deletion
- rule: A small protected Zone is held if too little would be left
  story: test_a_small_zone_is_held_at_once_and_its_last_record_may_come_back_late
  function: ledger.zone_size:is_too_small
  old: 'return left'
  new: 'return False and left'
  provider: cloudflare

# Successors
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
- rule: A hand-over waits until all successors are stored
  story: test_a_hand_over_waits_for_a_second_successor_that_enters_another_ledger_object
  function: core.plan.ownership.readiness:_is_on_its_way
  old: if decision.place is not None and
  new: if False and
  provider: route53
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
- rule: The Zone's owner keeps only the records whose uids the Zone lists
  story: test_a_deletion_after_the_owner_kept_the_held_records_is_not_kept
  function: core.plan.acceptance.deletion_policy:_is_kept
  old: claim.metadata.uid in uids
  new: bool(uids)
  provider: route53
- rule: A Zone gets a finalizer
  seed: 39
  function: core.plan.passes:_zone_actions
  old: 'if ZONE_FINALIZER not in zone.metadata.finalizers:'
  new: 'if False:'
  provider: route53
- rule: The ledger gets core's finalizer
  story: test_core_keeps_a_deleted_ledger_that_has_lost_the_providers_finalizer
  function: core.plan.unit:_unit_release
  old: 'if zone is not None and snapshot.holders:'
  new: 'if False:'
  provider: rfc2136

# Admission by core
- rule: The Zone's policy is checked
  seed: 27
  function: core.plan.acceptance.record_sets:_zone_allows
  old: 'if zone is None:'
  new: 'if True:'
  provider: route53
- rule: A rule's exception keeps its names from the rule's namespaces
  story: test_no_other_namespace_takes_a_reserved_name_before_its_owner
  function: rules.access.policy:covers
  old: ' and not is_excepted(names, name)'
  new: ''
  provider: rfc2136
- rule: A name has one owner
  function: core.plan.ownership.new_claims:decide_newcomer
  old: 'if lost is None:'
  new: 'if True:'
  provider: rfc2136
- rule: A waiting record stays until it is due
  function: core.plan.deletion.due:seems_due
  old: 'item.deletion_due_at <= snapshot.now'
  new: 'True'
  provider: rfc2136
  story: test_a_record_goes_when_it_is_due_and_no_sooner_without_protection
- rule: A waiting item that is taken back must prove its content
  function: core.plan.ownership.returns:take_back
  old: 'transitions.reactivate(item, wanted)'
  new: 'transitions.reactivate(item, wanted).model_copy(update={"returned": None})'
  provider: route53
  story: test_a_record_set_that_returns_with_other_content_does_not_overwrite_a_replacement
- rule: A RecordSet that takes a waiting item back does not show the earlier one's result
  function: core.plan.status.projection:item_result
  old: 'bool(item.returned and entry.conditions)'
  new: 'False'
  provider: route53
  story: test_a_record_set_that_returns_does_not_show_a_late_result_for_the_kept_record
- rule: A waiting item moves only with its mark
  function: core.plan.ownership.returns:free_key
  old: 'if copy is not None:'
  new: 'if copy is not None and not name.placement.remove(place):'
  provider: cloudflare
  story: test_a_waiting_record_keeps_its_mark_when_its_object_name_is_used_again
- rule: A waiting record gets a new delay when its successor goes
  function: core.plan.deletion.delayed_items:_decide_without_successor
  old: delayed(snapshot, _keep_waiting(name, place, item))
  new: _keep_waiting(name, place, item)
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
  new: ask(key) if checks.reports_outage
  provider: protected-outage
  story: test_an_outage_that_begins_just_before_a_record_is_due_keeps_it
- rule: A delay outlasts the outage of a namespace's policy engine
  function: core.plan.deletion.outages:is_shut_out
  old: ' or item.key.namespace in state.namespaces'
  new: ''
  provider: protected-outage
  story: test_a_policy_engine_that_hangs_just_before_a_record_is_due_keeps_it
- rule: Nothing is due while the dry run in its namespace has no answer
  function: core.plan.deletion.due:is_due
  old: ' or item.key.namespace in snapshot.webhook.unanswered'
  new: ''
  provider: protected-outage
  story: test_a_policy_engine_that_hangs_just_before_a_record_is_due_keeps_it
- rule: A delay outlasts a time without a leader
  function: core.plan.deletion.outages:is_shut_out
  old: state.resumed_at is None
  new: 'True'
  provider: protected-outage
  story: test_people_get_time_after_a_full_etcd
- rule: Nothing is due during an outage of the webhook
  function: core.plan.deletion.due:is_due
  old: and _needs_webhook(snapshot, item)
  new: and False
  provider: protected-outage
  story: test_an_outage_that_begins_just_before_a_record_is_due_keeps_it
- rule: Core notices an outage that ends before a record is due
  function: core.reconciler:CoreReconciler._set_timers
  old: self._probe.watch(snapshot.key, wanted.probe_until)
  new: pass
  provider: protected-outage
  story: test_an_outage_that_ends_just_before_a_record_is_due_keeps_it
- rule: A waiting record is not due on a stale cache
  function: core.plan.deletion.due:is_due
  old: 'item.key in snapshot.compared'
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
  function: core.plan.ownership.addresses:find_address_conflict
  old: if owner is None
  new: if True
  provider: route53
  story: test_another_namespace_adds_no_address_until_the_waiting_record_is_gone
- rule: Teams keep the addresses of a name while a record waits
  function: core.plan.ownership.addresses:find_address_conflict
  old: if _can_block(rival.item, item)
  new: if not rival.leaving
  provider: route53
  story: test_another_namespace_adds_no_address_until_the_waiting_record_is_gone
- rule: Teams move only their own records
  function: core.plan.ownership.moves:_is_offered
  old: 'place.is_marked and '
  new: ''
  provider: route53
  story: test_a_tenant_gets_no_unmanaged_record_by_adopting_or_moving_it
- rule: Retain keeps a record
  function: core.plan.acceptance.deletion_policy:outcome_in
  old: 'if asks_for_deletion(annotations):'
  new: 'if True:'
  provider: cloudflare

# Old caches
- rule: Only the watch tells core of a deletion
  story: test_core_does_not_act_on_a_deletion_before_its_watch_shows_the_successor
  function: core.indexes.caches:observe_claim
  old: if known is None or
  new: if True or
  provider: rfc2136

# Taking over from ExternalDNS
- rule: Overwriting needs the permission of the Zone's owner
  seed: 32
  function: core.plan.acceptance.adoption:lacks_permission
  old: if zone is None
  new: if True
  provider: rfc2136
- rule: The permission for markers covers no other adoption
  story: test_a_team_overwrites_only_what_has_a_permitted_marker
  function: api.dns.permitted_markers:PermittedMarkers.covers
  old: _spell_settings(settings) in self.texts
  new: bool(self.texts)
  provider: rfc2136
- rule: A preview blocks no RecordSet
  story: test_a_preview_keeps_no_record_set_from_its_name
  function: core.plan.ownership.conflicts:name_conflict
  old: if is_preview(item.adoption) or
  new: if True or
  provider: rfc2136
- rule: A preview is no successor
  story: test_no_deletion_waits_for_a_refused_preview
  function: core.plan.ownership.successors:_find_candidates
  old: is_preview(new.claim.spec.adoption)
  new: 'False'
  provider: rfc2136

# Routing groups
- rule: A group has one namespace
  story: test_another_namespace_cannot_join_a_group
  function: rules.ownership.owners:_excludes
  old: claim.key.namespace != other.key.namespace
  new: 'False'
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

# Child Zones
- rule: A deleted child waits for its delegation
  story: test_a_child_keeps_its_hosted_zone_while_a_paused_parent_delegates_to_it
  function: core.plan.deletion.withdrawals:find_awaited_delegation
  old: if is_true(
  new: if True or is_true(
  provider: route53
- rule: A withdrawal waits for the provider's word on sharing
  story: test_a_child_that_was_just_shared_keeps_its_delegation
  function: core.plan.acceptance.shared_children:is_shared
  old: None if is_served and
  new: None if False and
  provider: route53
- rule: The delegation to a deleted child is withdrawn
  seed: 3
  function: core.plan.acceptance.child_zones:child_ends
  old: return child is not None and
  new: return False and
  provider: route53-delegation
- rule: A RecordSet that went in spite of its new finalizer leaves no record
  function: core.indexes.late_finalizers:is_admitted
  old: is_added and
  new: False and
  provider: rfc2136
  story: test_a_late_finalizer_leaves_no_orphan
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

# What cannot be seen
- rule: Another account refuses no successor
  story: test_a_record_waits_for_its_successor_while_the_class_names_another_account
  function: core.plan.acceptance.record_sets:zone_admits
  old: ZoneVerdicts(zone.core, zone.core)
  new: zone
  provider: cloudflare
- rule: A removed CRD deletes no record
  story: test_records_outlive_the_crd_of_record_sets
  function: core.probes.removed_kinds:with_removals
  old: definitions[kind].took(metadata)
  new: 'False'
  provider: cloudflare

# The sources
- rule: A record of a pipeline that never deletes outlives its namespace
  story: test_a_kept_record_stays_when_its_zone_is_deleted_and_retained
  function: core.plan.acceptance.deletion_policy:asks_to_be_kept
  old: facts.namespace_deleting
  new: 'False'
  provider: sources-pipelines
- rule: A record whose RecordSet was deleted before its namespace does not outlive it
  story: test_an_orphan_that_is_deleted_just_before_its_namespace_takes_its_record_along
  function: core.plan.acceptance.deletion_policy:asks_to_be_kept
  old: _was_deleted_by_hand(facts)
  new: 'False'
  provider: sources-pipelines
- rule: The API server is asked whether a namespace ends
  story: test_a_record_outlives_its_namespace_although_core_hears_late_of_that_and_the_engine_is_down
  function: core.probes.namespace_checks:confirm_namespaces
  old: in names
  new: in ()
  provider: sources-pipelines

# The tokens of Challenges
- rule: No label or edit makes a record an ACME token
  function: core.plan.ownership.items:_has_only_had_tokens
  old: place.item.acme_tokens for place in facts.own_places
  new: place.item.acme_tokens for place in ()
  provider: protected
  story: test_a_record_that_is_labelled_and_edited_into_a_token_stays_protected
- rule: A delayed deletion does not wait for a wildcard's copy
  function: core.plan.ownership.successors:_find_candidates
  old: 'may_replace(new.claim, old)'
  new: 'True'
  provider: challenges-wildcard
  story: test_a_copy_does_not_replace_a_record_whose_deletion_is_delayed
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
  old: following == item and _is_proven(place)
  new: 'True'
  provider: short-restores
- rule: An edit before the backup does not confirm a restored RecordSet
  seed: 730007
  function: core.plan.ownership.restores:_is_of_today
  old: generation > 1 and
  new: generation > 1 or
  provider: short-restores

# Contests for one name
- rule: A record stays until the other namespace has entered
  function: core.plan.deletion.handovers:_select_staying_items
  old: now < entry_deadline(name.snapshot, record.item)
  new: 'False'
  provider: contests
  story: test_a_record_goes_back_without_a_gap_if_its_new_owner_leaves_before_reads_show_the_hand_over
- rule: An immediate deletion does not wait for the delay of another record
  function: core.plan.deletion.handovers:_select_staying_items
  old: 'if are_free_soon:'
  new: 'if True:'
  provider: contests
  seed: 10
- rule: The oldest RecordSet gets a free name
  function: core.plan.deletion.handovers:_list_candidates
  old: age(new))
  new: new.claim.key)
  seed: 32
  provider: contests
- rule: A lone standby does not replace a waiting main record
  function: core.plan.ownership.successors:are_standbys
  old: 'if not successors:'
  new: 'if True:'
  provider: groups
  seed: 1
- rule: A uid keeps a record whose RecordSet has just gone
  function: core.plan.deletion.reservations:is_to_keep
  old: uid in listed_uids(request)
  new: 'False'
  provider: returns
  story: test_a_record_stays_if_it_is_kept_just_as_its_record_set_is_released_for_a_refused_successor
- rule: A new member that core refuses stops a shift
  function: core.plan.ownership.members:_is_changed_member
  old: all(place.generation != claim
  new: any(place.generation != claim
  provider: shifts
  seed: 2
- rule: A refused member revokes a requested deletion
  function: core.plan.deletion.deleted_claims:_successor_is_refused
  old: revoke(name, facts)
  new: pass
  provider: shifts
- rule: A record stays reserved without the annotation
  function: core.plan.deletion.reservations:is_to_keep
  old: 'if item.reserved:'
  new: 'if False:'
  provider: deadlines
  seed: 3
- rule: No new record enters a full quota
  function: core.plan.ownership.quotas:take_room
  old: 'if not full:'
  new: 'if True:'
  provider: quotas
- rule: Only a confirmed takeover passes a full quota
  function: core.plan.ownership.quota_previews:_is_confirmed
  old: offer.found and offer.token in confirmed
  new: offer.found
  provider: quotas
  story: test_activate_takes_over_each_name_that_has_a_record
- rule: A refused RecordSet gets an item only where a record exists
  function: core.plan.ownership.quota_previews:_needs_comparison
  old: may_meet_record(*lookup, item.set_identifier or "")
  new: 'True'
  provider: quotas
  story: test_a_flood_adds_no_item_and_costs_no_call
- rule: A RecordSet enters by itself when its quota has room
  function: core.indexes.quota_counts:QuotaCounts.list_next_names
  old: not self._requests[request.name][request]
  new: "False"
  provider: quotas
  seed: 11
- rule: The oldest of two waiting namespaces gets the name
  function: core.plan.deletion.handovers:_list_candidates
  old: (live_place(new) is None, age(new))
  new: (live_place(new) is None, new.claim.key)
  provider: contests
  seed: 37
- rule: A follower's copy waits for each new member of its group
  function: core.plan.ownership.successors:own_successors
  old: ' or is_copy_without_delay:'
  new: ':'
  provider: followers-groups
  seed: 789805
