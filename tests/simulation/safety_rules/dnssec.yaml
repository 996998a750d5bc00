# DNSSEC
- rule: A DS is offered only after the zone's largest TTL
  function: engine.plan.dnssec.states:_await_unsigned_answers
  old: facts.now < until
  new: 'False'
  provider: dnssec
- rule: Settling counts a TTL that was lowered
  function: engine.plan.dnssec.calls:_with_largest_ttl
  old: snapshot.now, earlier
  new: snapshot.now, 0
  provider: dnssec
  story: test_a_ttl_that_was_just_lowered_does_not_shorten_settling
- rule: Settling allows for a change that nobody confirmed
  function: engine.plan.dnssec.states:_await_unsigned_answers
  old: facts.now + facts.propagation
  new: facts.now
  provider: dnssec
  story: test_a_crash_does_not_shorten_the_time_until_all_name_servers_sign
- rule: Settling outlasts a late stop
  function: engine.plan.dnssec.leaving:end_leaving
  old: report.stopping and facts.seen.keys
  new: 'False'
  provider: dnssec
  story: test_a_stop_that_arrives_late_meets_no_new_ds
- rule: Settling ends with a read
  function: engine.plan.dnssec.calls:_read
  old: until is not None and until <= snapshot.now
  new: 'False'
  provider: dnssec
  story: test_no_ds_is_offered_for_signing_that_stopped_while_it_settled
- rule: Only a zone that was Ready skips Settling after Leaving
  function: engine.plan.dnssec.leaving:end_leaving
  old: report.was_ready and not report.stopping
  new: 'True'
  provider: dnssec
  story: test_leaving_is_no_shortcut_through_settling
- rule: A DS is offered only for a published key
  function: engine.plan.dnssec.states:_report_signed
  old: if facts.fits(values))
  new: if values)
  provider: dnssec
  story: test_a_cds_of_an_unpublished_key_is_not_followed
- rule: A DS stays when a stranger stops signing
  function: engine.plan.dnssec.states:_report_unsigned
  old: report.ds and may_have_ds
  new: 'False'
  provider: dnssec
  story: test_a_watched_zone_that_stops_signing_keeps_its_ds_and_warns
- rule: A Zone without a state never stops signing
  function: engine.plan.dnssec.calls:_wants_signing
  old: "is None:\n        return None"
  new: "is None:\n        return False"
  provider: dnssec
  story: test_a_rollback_that_removes_the_field_keeps_signing_and_the_ds
- rule: Leaving waits while the parent has a DS
  function: engine.plan.dnssec.leaving:decide_unsigning
  old: 'if facts.published:'
  new: 'if False:'
  provider: dnssec
  story: test_leaving_waits_for_a_paused_parent
- rule: Leaving waits for the TTL of the DS
  function: engine.plan.dnssec.leaving:_await_cached_ds
  old: if now < until
  new: if False
  provider: dnssec
  story: test_leaving_counts_from_when_no_name_server_has_the_ds
- rule: Leaving counts a DS TTL that was lowered
  function: engine.plan.zone.dnssec_reports:_report_ds
  old: (ttl or 0) < (old.ttl or 0)
  new: 'False'
  provider: dnssec
  story: test_a_ds_ttl_that_was_just_lowered_does_not_shorten_leaving
- rule: Leaving ends with a read of the parent
  function: engine.plan.dnssec.leaving:_is_outdated
  old: asked_at < max(until, facts.now - FRESH)
  new: 'False'
  provider: dnssec
  story: test_a_ds_that_a_stranger_puts_back_keeps_the_zone_signed
- rule: Leaving begins again after a restore
  function: engine.plan.dnssec.calls:_load_report
  old: until=None,
  new: ''
  provider: dnssec
  story: test_leaving_begins_again_after_a_restore_of_etcd
- rule: Leaving also holds for a zone that hides its keys
  function: engine.plan.dnssec.states:_follow_wish
  old: facts.may_sign
  new: seen.keys
  provider: dnssec
  story: test_a_zone_that_is_half_turned_off_and_shows_no_key_still_waits
- rule: An old confirmation does not remove a registry's DS
  function: engine.plan.dnssec.leaving:_await_cached_ds
  old: facts.ds_removed == token
  new: facts.ds_removed
  provider: dnssec
  story: test_below_a_registry_signing_stops_two_days_after_the_confirmation
- rule: A registry's DS counts as cached for two days
  function: engine.plan.dnssec.leaving:_await_cached_ds
  old: + REGISTRY_TTL
  new: + REGISTRY_TTL / 2
  provider: dnssec
  story: test_below_a_registry_signing_stops_two_days_after_the_confirmation
- rule: A deleted Zone goes through Leaving
  function: engine.plan.dnssec.calls:must_unsign
  old: spec is None or
  new: True or
  provider: dnssec
  story: test_a_deleted_zone_stays_signed_until_no_resolver_has_its_ds
- rule: A delegation does not move away from its DS
  function: engine.plan.names.dnssec_guard:_check_delegation_to
  old: report.ds and not fits(domain, report.ds, keys)
  new: 'False'
  provider: dnssec
  story: test_a_delegation_does_not_move_away_from_its_ds
- rule: A delegation waits for a cached DS
  function: engine.plan.names.dnssec_guard:_check_delegation_to
  old: report.former or ()
  new: ()
  provider: dnssec
  story: test_a_child_that_is_created_anew_does_not_meet_the_old_ds
- rule: A DS must fit a key of the child
  function: engine.plan.names.dnssec_guard:_find_ds_wait
  old: not fits(name.draft.name, values, child.keys)
  new: 'False'
  provider: dnssec
  story: test_a_pasted_ds_that_fits_no_key_waits
- rule: A pasted DS waits for Settling
  function: engine.plan.names.dnssec_guard:_find_wait_of_fitting_ds
  old: not has_settled
  new: 'False'
  provider: dnssec
  story: test_a_pasted_ds_waits_while_the_child_settles
- rule: A DS waits for a child that cannot be read
  function: engine.plan.names.dnssec_guard:_find_wait_of_fitting_ds
  old: child.state == SigningState.UNKNOWN
  new: 'False'
  provider: dnssec
  story: test_keys_that_cannot_be_read_again_get_no_ds
- rule: A DS waits for the child's answer
  function: engine.plan.names.dnssec_guard:_Delegation._check_zone
  old: asked_at in (signing.answers or ())
  new: 'True'
  provider: dnssec
  story: test_the_keys_are_read_again_after_a_ds_has_waited
- rule: A DS that has waited needs a new answer
  function: engine.plan.zone.dnssec_reports:_hash_pending
  old: ', str(waits)'
  new: ''
  provider: dnssec
  story: test_the_keys_are_read_again_after_a_ds_has_waited
- rule: A DS waits for the answers of the former name servers
  function: engine.plan.names.dnssec_guard:_find_wait_of_fitting_ds
  old: not _is_still_cached(name, new)
  new: 'False'
  provider: dnssec
  story: test_a_zone_that_is_signed_half_an_hour_after_its_move_stays_valid
- rule: A DS waits until a move has reached all name servers
  function: engine.plan.zone.dnssec_reports:_track_moves
  old: ' + name.snapshot.propagation'
  new: ''
  provider: dnssec
  story: test_a_delegation_moves_between_signed_zones
- rule: A DS waits for the delegation to its Zone
  function: engine.plan.names.dnssec_guard:_check_delegation_elsewhere
  old: if is_early
  new: if False
  provider: dnssec
  story: test_a_ds_waits_while_the_delegation_leads_to_servers_of_no_zone
- rule: A rollover waits for a DS with a higher TTL
  function: engine.plan.names.dnssec_guard:_after_longer_ds
  old: former.ds != canonical(new.values)
  new: 'False'
  provider: dnssec
  story: test_a_rollover_waits_for_a_ds_that_is_cached_with_a_higher_ttl
- rule: A DS is withdrawn when its child wants none
  function: core.plan.deletion.dnssec:must_withdraw_ds
  old: if needs_no_ds(facts)
  new: if False
  provider: dnssec
  seed: 8
- rule: A DS is withdrawn before its delegation moves
  function: core.plan.deletion.dnssec:must_withdraw_ds
  old: return is_moving and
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
  function: engine.plan.dnssec.states:_note_ttls
  old: key_ttl=key_ttl or None
  new: key_ttl=None
  provider: dnssec
  seed: 1
- rule: A delegation also waits for the TTL of the former keys
  function: engine.plan.zone.dnssec_reports:_list_former_ds
  old: ' + timedelta(seconds=key_ttl)'
  new: ''
  provider: dnssec
  story: test_a_delegation_moves_between_signed_zones
- rule: A rollback releases no DS
  function: engine.plan.dnssec.calls:_load_report
  old: had_spec=had_spec or None
  new: had_spec=None
  provider: dnssec
  story: test_a_rollback_of_the_field_releases_no_ds_that_waits
- rule: Settling assumes a high TTL before the first read
  function: engine.plan.dnssec.calls:_load_report
  old: dnssec.UNSEEN_TTL
  new: '0'
  provider: dnssec
  story: test_settling_counts_a_ttl_that_was_lowered_before_the_zone_was_watched
- rule: Settling counts each TTL that was sent
  function: engine.plan.dnssec.calls:_with_largest_ttl
  old: 'if plan.waiting:'
  new: 'if False:'
  provider: dnssec
  story: test_settling_counts_a_ttl_that_was_published_between_two_comparisons
- rule: Settling begins again after signing was interrupted
  function: engine.plan.dnssec.states:_note_keys
  old: stored.keys == ()
  new: 'False'
  provider: dnssec
  story: test_a_zone_settles_again_if_its_signing_was_interrupted_before_the_first_ds
- rule: A DS waits for the unseen TTLs of the former zone
  function: engine.plan.zone.dnssec_reports:_track_moves
  old: former_until, dnssec.UNSEEN_TTL
  new: former_until, 0
  provider: dnssec
  story: test_a_ds_waits_for_the_unknown_ttls_of_a_former_zone_that_was_deleted
- rule: The report of a move outlives its Zone
  function: engine.plan.zone.child_reports:child_reports
  old: report.moved_until
  new: 'False'
  provider: dnssec
  story: test_a_ds_waits_for_the_unknown_ttls_of_a_former_zone_that_was_deleted
- rule: A delegation that is seen for the first time has just moved
  function: engine.plan.zone.dnssec_reports:_track_moves
  old: dropped or name.has_unknown_past
  new: dropped
  provider: dnssec
  story: test_a_ds_waits_for_a_delegation_that_moved_before_its_parent_was_a_zone
- rule: A restore assumes a cached DS
  function: engine.plan.zone.dnssec_reports:_list_former_ds
  old: name.has_unknown_past
  new: 'False'
  provider: dnssec
  story: test_signing_outlives_a_ds_that_had_a_higher_ttl_after_the_backup
- rule: A rollover keeps the TTL of the DS
  function: engine.plan.names.dnssec_guard:_keep_ttl_in_rollover
  old: ttl=report.ttl
  new: ttl=new.ttl
  provider: dnssec
  story: test_a_rollover_keeps_the_ttl_that_the_same_edit_lowers
- rule: A lower TTL waits for the old values of the DS
  function: engine.plan.names.dnssec_guard:_find_ds_wait
  old: effective_ttl(new) < (name.report.ttl or 0)
  new: 'False'
  provider: dnssec
  story: test_the_ttl_of_a_ds_is_not_lowered_while_its_old_values_are_cached
- rule: A restore keeps a withdrawal that is still needed
  function: core.plan.deletion.withdrawals:decide_withdrawal
  old: confirmed=is_needed
  new: confirmed=False
  provider: dnssec
  story: test_a_child_that_was_deleted_during_a_move_to_it_goes_after_a_restore
- rule: A restore drops a withdrawal that is no longer needed
  function: core.plan.deletion.withdrawals:decide_withdrawal
  old: confirmed=is_needed
  new: confirmed=True
  provider: dnssec
  story: test_a_withdrawal_that_only_the_backup_asks_for_removes_no_ds
- rule: A withdrawn RecordSet loses Programmed before its item
  function: core.plan.deletion.withdrawals:decide_withdrawal
  old: verdict, finalizers=
  new: verdict, place, finalizers=
  provider: dnssec
  seed: 7
- rule: Leaving waits while the provider sees the DS
  function: engine.plan.dnssec.leaving:_await_cached_ds
  old: facts.seen.parent_has_ds
  new: 'False'
  provider: dnssec
  story: test_the_wait_begins_when_the_provider_no_longer_sees_the_ds
- rule: Leaving begins again after a refused stop
  function: engine.plan.dnssec.leaving:_restart_after_refusal
  old: refused_at is None
  new: 'True'
  provider: dnssec
  story: test_a_refused_stop_needs_a_new_confirmation
- rule: A retired key stays in the DS until resolvers have the new one
  function: engine.plan.dnssec.retirement:retire_keys
  old: facts.now < until
  new: 'False'
  provider: dnssec
  story: test_a_retired_key_leaves_the_ds_before_it_is_removed
- rule: A retired key outlives its cached DS
  function: engine.plan.dnssec.retirement:_await_parent
  old: facts.now < until
  new: 'False'
  provider: dnssec
  story: test_a_retired_key_leaves_the_ds_before_it_is_removed
- rule: A denied read does not show that a zone is unsigned
  function: engine.plan.dnssec.calls:must_unsign
  old: not is_guarded
  new: 'False'
  provider: dnssec
  story: test_a_zone_whose_signing_may_not_be_read_is_not_deleted
