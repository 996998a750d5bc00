# Retain, the guard, the pause, and what adapters send and read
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
  seed: 1
  function: rfc2136.updates:_require
  old: update.present(name, *_content(standing))
  new: update.present(name, standing.key.type)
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
  old: ledger_object.from_backup
  new: 'False'
  provider: route53-restores
- rule: A restored mark proves only known content
  story: test_a_restored_mark_does_not_cover_a_strangers_record
  function: engine.plan.evidence.ownership:_known_content
  old: return is_last or
  new: return True or
  provider: route53-restores
- rule: A restored deletion is held
  story: test_a_restore_with_velero_writes_nothing
  function: engine.plan.sending.holds:_build_case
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
  function: engine.plan.sending.holds:_find_removal
  old: item.is_unconfirmed
  new: 'False'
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
  old: 'if batch and consequence_of(error).maybe_applied:'
  new: 'if False:'
  provider: rfc2136
- rule: A call without an answer gets 30 seconds
  seed: 26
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
  seed: 37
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
  function: engine.memory.comparison:Comparison.schedule
  old: settings.drift_interval * stretch
  new: settings.drift_interval * 1000
  seed: 13
  provider: rfc2136
- rule: A reconcile request causes a comparison
  story: test_a_reconcile_request_finds_an_edit_without_a_new_serial
  function: engine.observe.observer:_read_on
  old: whole=_needs_all(snapshot, memory)
  new: whole=not memory.comparison.list_at or snapshot.now >= memory.comparison.list_at
  provider: rfc2136
- rule: A name is read right before a write without a guard
  seed: 9
  function: engine.apply.last_read:select_unchanged
  old: not is_guarded or
  new: ''
  provider: no-promises
- rule: Only equal content is adopted
  seed: 0
  function: rules.ownership.adoption:find_obstacle
  old: if not facts.overwrites and
  new: if False and
  provider: rfc2136
- rule: A name is read before it is adopted
  seed: 6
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
  seed: 24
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
- rule: A small protected Zone counts its waiting deletions together
  story: test_a_small_zone_is_held_at_once_and_its_last_record_may_come_back_late
  function: engine.plan.sending.protection:_ends
  old: ' or item.waiting'
  new: ''
  provider: cloudflare
- rule: A small protected Zone remembers its largest size
  story: test_a_slow_loss_is_held_across_restarts
  function: engine.plan.sending.zone_size:_count_for_protection
  old: 'len(gone & before)'
  new: '0'
  provider: rfc2136
- rule: A small protected Zone holds all deletions while it terminates
  story: test_a_protected_zone_that_is_deleted_with_its_records_needs_one_confirmation
  function: engine.plan.sending.protection:_is_endangered
  old: return True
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

# Finalizers
- rule: A revocation does not end a hold
  story: test_a_held_deletion_that_is_revoked_and_requested_again_is_still_held
  function: engine.plan.sending.holds:_is_asked
  old: ' or item.revoked'
  new: ''
  provider: rfc2136
- rule: The ledger gets the engine's finalizer
  story: test_a_cascading_deletion_of_the_zone_waits_for_an_engine_that_is_down
  function: engine.apply.writes:LedgerWriter.hold
  old: if ledger_object and not
  new: if False and not
  provider: cloudflare

# Delegations
- rule: A DS waits for its NS
  seed: 3
  function: engine.plan.names.dnssec_delegations:wait_for_delegation
  old: if not ds_items or
  new: if True or
  provider: rfc2136

# Admission by core
- rule: A waiting item owns only its published content
  function: engine.plan.evidence.ownership:_is_published
  old: 'not state.may_have_new_owner'
  new: 'True'
  provider: cloudflare
  story: test_a_waiting_record_that_a_stranger_has_edited_is_not_deleted
- rule: Teams adopt only with the Zone's permission
  function: rules.ownership.adoption:may_namespace_adopt
  old: namespace == zone_namespace
  new: 'True'
  provider: route53
  story: test_a_tenant_gets_no_unmanaged_record_by_adopting_or_moving_it
- rule: A kept record goes with its zone only after a confirmation
  function: engine.plan.cleanup:_outlives_zone
  old: item.reserved
  new: 'False'
  provider: route53
  story: test_a_kept_record_outlives_a_zone_that_is_deleted_without_a_confirmation
- rule: Retain ends a deletion that was not sent yet
  story: test_retain_ends_a_deletion_that_waits_for_a_second_read
  function: engine.model.outcomes:wait_condition
  old: text.reason
  new: Reason.PROVIDER_CHANGE_PENDING if cause is WaitCause.SECOND_READ else text.reason
  provider: no-promises

# Old caches
- rule: The live ledger is read before a record is restored
  story: test_a_retained_record_is_not_restored_from_an_old_cache
  function: engine.apply.live_checks:_may_be_retained
  old: condition is not None
  new: 'False'
  provider: rfc2136

# Taking over from ExternalDNS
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
  function: engine.plan.names.adoptions:_decide_by_adoption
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

# The removal of markers
- rule: Only the markers of one owner are removed
  story: test_a_removal_leaves_other_values_the_markers_of_others_and_forged_ones
  function: engine.plan.markers.changes:removal_of
  old: owner_of(value) != owner
  new: owner_of(value) is None
  provider: route53
- rule: The removal of a marker gives its record to nobody else
  story: test_a_marker_stays_if_its_removal_would_give_the_record_to_another_owner
  function: engine.plan.markers.removal:_decide_markers_at
  old: of_another_owner(fallbacks,
  new: of_another_owner((),
  provider: route53
- rule: The other markers of a record are read before a removal
  story: test_a_marker_stays_if_its_removal_would_give_the_record_to_another_owner
  function: engine.plan.markers.removal:_decide_markers_at
  old: relied_on += fallbacks
  new: pass
  provider: route53
- rule: A deleted record's marker goes with it
  story: test_a_team_does_not_overwrite_what_was_made_by_hand_after_a_deletion
  function: engine.plan.markers.deletions:remove_left_markers
  old: 'if not finished:'
  new: 'if True:'
  provider: route53
- rule: A deleted record's marker is not left to a newer record
  story: test_a_record_that_is_made_by_hand_during_a_crash_does_not_inherit_the_marker
  function: engine.plan.markers.left_behind:has_lost_record
  old: 'if state.evidence.has_deletion:'
  new: 'if False:'
  provider: route53
- rule: A deleted record's marker proves nothing for its successor
  story: test_a_record_that_is_made_by_hand_during_a_crash_does_not_inherit_the_marker
  function: engine.plan.names.adoptions:_unproven
  old: 'if _follows_deletion(state.item, context):'
  new: 'if False:'
  provider: route53
- rule: A deleted record's marker stays for a successor
  story: test_the_marker_outlasts_a_hand_over_and_goes_with_the_successor
  function: engine.plan.markers.left_behind:find_left_markers
  old: _list_staying(item, written, context)
  new: '[]'
  provider: route53
- rule: A deleted record's marker is not that of another type
  story: test_the_marker_of_another_type_stays
  function: engine.plan.markers.left_behind:find_left_markers
  old: 'if marker.key.name not in needed'
  new: 'if True'
  provider: rfc2136
- rule: A deleted record's marker is not a RecordSet's text
  story: test_a_record_set_that_only_looks_like_the_marker_stays
  function: engine.plan.markers.deletions:_Remover._is_of_record_set
  old: 'if marker.key in self._context.adoption.own_markers:'
  new: 'if False:'
  provider: rfc2136
- rule: A deleted record's marker does not go on an old read
  story: test_a_missing_record_is_read_again_before_its_marker_goes
  function: engine.plan.markers.deletions:_follow_record
  old: missing=missing
  new: missing=()
  provider: route53
- rule: A plain adoption waits beside a marker
  story: test_a_plain_adoption_does_not_undo_what_external_dns_writes
  function: engine.plan.names.adoptions:_check_adoption
  old: 'is_marked=_has_other_writer(state, observed, context)'
  new: 'is_marked=False'
  provider: route53
- rule: Values beside a removed marker stay
  story: test_a_removal_leaves_other_values_the_markers_of_others_and_forged_ones
  function: engine.plan.markers.changes:removal_of
  old: 'if not staying:'
  new: 'if True:'
  provider: route53
- rule: A marker that a RecordSet wrote is not removed
  story: test_a_removal_leaves_other_values_the_markers_of_others_and_forged_ones
  function: engine.plan.evidence.markers:WrittenMarkers.__contains__
  old: 'if _hash(key) in self.snapshot.state.own_marker_hashes:'
  new: 'if False:'
  provider: route53
- rule: An adoption waits for a removal that may still arrive
  story: test_a_marker_is_not_adopted_while_its_removal_may_still_arrive
  function: engine.plan.markers.removal:names_in_removal
  old: 'if not pending:'
  new: 'if True:'
  provider: rfc2136

# Pending changes
- rule: A pending change holds up completion
  story: test_a_record_that_returns_to_its_first_content_is_programmed_only_with_the_last_change
  function: engine.plan.names.pending:hold_completion
  old: if state.evidence.open}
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
- rule: No member joins a stranger's group
  seed: 1
  function: engine.plan.names.groups:refuse_joining
  old: 'if theirs is None:'
  new: 'if True:'
  provider: route53-groups
- rule: A name is read before a group begins
  story: test_no_member_joins_a_group_that_a_stranger_began_since_the_last_comparison
  function: engine.apply.last_read:_begins_group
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
  function: rules.ownership.adoption:find_obstacle
  old: if not facts.may_adopt_in_shared_zone or
  new: if False or
  provider: route53
- rule: In a shared zone, the permission for markers covers no other adoption
  story: test_in_a_shared_zone_the_owner_too_overwrites_only_what_has_a_permitted_marker
  function: engine.plan.names.confirmations:may_adopt_if_shared
  old: covers(item.marker)
  new: texts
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
  function: engine.plan.zone.networks:_compare_networks
  old: map(Network.of, state.networks)
  new: zone.networks
  provider: route53
- rule: New VPCs are added first
  story: test_a_vpc_stays_while_its_replacement_is_refused
  function: engine.plan.zone.networks:_compare_networks
  old: if has_all_listed
  new: if True
  provider: route53
- rule: An authorized VPC is not added yet
  story: test_a_vpc_stays_until_the_other_account_has_associated_its_replacement
  function: engine.plan.zone.networks:_compare_networks
  old: ' and not awaited'
  new: ''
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
  old: ' and observed.unanswered_until is None'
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
  story: test_a_deleted_ledger_waits_until_core_has_retained_its_last_record
  function: engine.plan.cleanup:waits_for_claims
  old: key in snapshot.live_claims
  new: 'False'
  provider: route53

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
- rule: A deleted child's tags are read for the word on sharing
  story: test_a_child_that_was_just_shared_keeps_its_delegation
  function: engine.observe.zone:see_sharing
  old: if is_new and
  new: if False and
  provider: route53
- rule: The change of an earlier RecordSet of the same name is no mark
  function: engine.plan.render:item_statuses
  old: for change in changes
  new: for change in ()
  provider: route53
  story: test_the_change_of_a_retained_record_proves_nothing_for_another_dns_name
- rule: An adoption reads a name that another item still seems to own
  function: engine.observe.stale_reads:_meets_records
  old: "owned:\n        return item.adopts"
  new: "owned:\n        return False"
  provider: rfc2136
  story: test_an_adoption_reads_the_name_although_the_cache_still_shows_its_former_owner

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
  old: self._note_partly(batch, error)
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
  function: engine.plan.evidence.fingerprints:_fingerprint_old_content
  old: if not alters(dialect) or
  new: if True or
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
  old: programmed is None or programmed.generation != item.generation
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
  old: first & second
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
  story: test_an_ignored_write_is_ours_if_the_first_list_that_shows_it_comes_after_the_longest_lag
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
  function: engine.plan.cleanup:_may_leave_records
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
  old: programmed.status != ConditionStatus.TRUE
  new: 'True'
  provider: route53-unseen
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
  old: consequence_of(error).maybe_applied or
  new: ''
  provider: route53

# The tokens of Challenges
- rule: Another client's ACME token is no drift
  function: engine.plan.evidence.ownership:own_records
  old: state.item.has_tokens
  new: 'False'
  provider: challenges
  story: test_a_strangers_token_in_place_of_ours_is_no_drift
- rule: The copies of a wildcard at one host come and go in one batch
  function: engine.plan.sending.acme_copies:collected_copies
  old: end > snapshot.now
  new: 'False'
  provider: challenges-wildcard
  story: test_copies_go_together_although_their_controller_dies_between_two_writes
- rule: No copy of a wildcard is published beside another record
  function: engine.plan.sending.acme_copies:without_unwanted_copies
  old: not group.before
  new: 'False'
  provider: challenges-wildcard
  story: test_no_copy_is_published_beside_a_strangers_record
- rule: Only the left-over tokens that the Zone's owner has named are removed
  function: engine.plan.names.acme_left_over_tokens:decide_other_tokens
  old: code in context.adoption.removable_tokens
  new: context.adoption.removable_tokens
  provider: challenges
  story: test_the_permission_for_a_left_over_token_removes_no_later_one
- rule: ACME tokens are not held in a Zone without protection
  function: engine.plan.sending.unguarded:is_unguarded
  old: item.acme_tokens
  new: 'False'
  provider: challenges
  story: test_a_wave_of_renewals_is_neither_delayed_nor_held

# Rules that matter only if several steps come in one order
- rule: After a lost call, an equal value with other settings is not ours
  seed: 730018
  function: engine.plan.evidence.record_ids:has_fingerprint
  old: state.evidence.applied is not None or observed.ttl is None
  new: 'True'
  provider: short-races
- rule: A hold that grows gets a new token
  seed: 730007
  function: engine.plan.sending.deletions:_holding
  old: if held == guard.held else
  new: if guard.held else
  provider: short
- rule: An id does not prove the content of a waiting record
  story: test_a_record_that_a_stranger_edits_after_a_lost_deletion_stays
  function: engine.plan.evidence.ownership:_has_published_values
  old: 'return all('
  new: 'return any('
  provider: cloudflare
- rule: The values that a repair was to remove are not ours
  story: test_a_strangers_value_stays_in_a_waiting_record_whose_repair_broke_off_in_a_crash
  function: engine.plan.evidence.fingerprints:stored
  old: 'item.was_unattended'
  new: 'False'
  provider: bridge
- rule: A mark proves each of its records
  story: test_a_record_goes_although_a_stranger_removed_a_value_while_its_edit_was_paused
  function: engine.plan.evidence.record:RecordState.mark_for
  old: ', records=records'
  new: ''
  provider: ids-only
- rule: One answer does not prove that a zone is gone
  story: test_a_hidden_zone_goes_with_its_zone_object
  function: engine.plan.zone.provider_zone:_missing
  old: 'if deletes and'
  new: 'if False and'
  provider: cloudflare
- rule: A refusal for stale data ends with that data
  story: test_a_record_that_a_stranger_edits_and_then_deletes_during_its_repair_is_not_put_back
  function: engine.plan.names.refusals:rejected
  old: 'if rejection.stale and'
  new: 'if False and'
  provider: ids-only
- rule: The engine waits for an unanswered put-back of the bridge
  story: test_a_late_put_back_of_the_bridge_leaves_no_token
  function: bridge.replacements:Writer.write
  old: 'self._unanswered or '
  new: ''
  provider: bridge
- rule: A standby does not begin without its refused main member
  function: engine.plan.names.shifts:_is_shift
  old: ' or _leaves_standbys(members[0], draft)'
  new: ''
  provider: shifts
- rule: A confirmed takeover covers only the content that was shown
  function: engine.plan.names.confirmations:offered
  old: item.digest, dialect.digest(observed), owners
  new: item.digest, owners
  provider: takeovers
- rule: A delegation waits for a record that is being repaired
  story: test_a_delegation_waits_for_a_host_that_is_being_repaired
  function: engine.plan.evidence.surroundings:_group_wanted
  old: 'filter(_is_wanted, ledger_object.items)'
  new: '(item for item in ledger_object.items if _is_wanted(item) and item.facts.mark is None)'
  provider: route53
- rule: A read can lag behind several changes
  story: test_two_edits_and_a_deletion_while_reads_lag_leave_no_orphan
  function: engine.plan.evidence.phases:Progress._shows_earlier_state
  old: 'return is_as_marked or '
  new: 'return '
  provider: route53
- rule: A DS waits for the move to its Zone, also without spec.dnssec
  story: test_the_ds_of_a_zone_without_the_field_waits_for_the_move_although_the_old_child_is_deleted
  function: engine.plan.names.dnssec_guard:_check_delegation_elsewhere
  old: ' or is_next:'
  new: ':'
  provider: dnssec
