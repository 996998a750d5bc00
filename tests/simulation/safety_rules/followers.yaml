# Followers
- rule: A follower copies only what the leader owns
  function: followers.names:NamePair.published.func
  old: 'entry.place.is_marked and '
  new: ''
  provider: followers
  story: test_while_the_leaders_provider_is_down_edits_are_copied_and_new_names_wait
- rule: A follower gets no proxied origin
  function: contract.follower_copies:ZonePair.copy_of
  old: if options.get("proxied")
  new: if False
  provider: followers
  story: test_the_origin_of_a_proxied_record_is_not_copied_and_the_old_copy_answers
- rule: A follower of another domain gets no delegation
  function: contract.follower_copies:ZonePair.needs
  old: self.has_one_domain or
  new: True or
  provider: followers
  story: test_another_domain_gets_no_delegations
- rule: A follower adopts only while it fills
  function: followers.gather:gather_pair
  old: is_filling(zone) or
  new: True or
  provider: followers
  story: test_a_copy_adopts_an_equal_record_only_while_filling_or_with_permission
- rule: A follower deletes no copy without evidence
  function: followers.plan:_plan_deletion
  old: "original_key:\n        return None"
  new: "original_key:\n        return writes.delete(copy, policy=IMMEDIATE, successor_in=successor_in)"
  provider: followers
  story: test_a_leader_from_an_old_backup_neither_deletes_nor_reverts_a_copy
- rule: A follower retains what the leader retains
  function: followers.plan:_plan_deletion
  old: policy=RETAIN
  new: policy=IMMEDIATE
  provider: followers
  story: test_a_retained_record_stays_at_the_follower
- rule: A follower is frozen by a paused leader
  function: followers.gather:gather_pair
  old: is_true(leader.metadata.annotations.get(PAUSED_ANNOTATION))
  new: 'False'
  provider: followers
  story: test_a_paused_leader_freezes_the_copies
- rule: A follower is frozen by a deleted leader
  function: followers.gather:_find_obstacle
  old: leader.metadata.deleting or leader_unit.metadata.deleting
  new: 'False'
  provider: followers
  story: test_records_that_go_with_the_leaders_zone_stay_at_the_follower
- rule: A follower ignores the history of an earlier leader
  function: followers.endings:find_deleted_in_history
  old: 'max((since, '
  new: 'max((since.replace(year=1), '
  provider: followers
  story: test_records_that_go_with_the_leaders_zone_stay_at_the_follower
- rule: A follower is frozen by a restored leader
  function: followers.gather:_find_obstacle
  old: is_in_review(leader_unit) or has_unconfirmed or caches.usages.foreign(leader.key)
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
  function: followers.plan:_decide_without_original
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
  function: core.plan.acceptance.follower_serving:_may_join
  old: 'if not snapshot.is_equal:'
  new: 'if False:'
  provider: followers
  story: test_a_follower_is_listed_only_once_it_has_the_records
- rule: A follower that falls behind stays listed
  function: core.plan.acceptance.follower_serving:with_servers
  old: serving_partners.has_joined(own) or
  new: (serving_partners.has_joined(own) and snapshot.is_equal) or
  provider: followers
  story: test_falling_behind_removes_no_server
- rule: A follower that leaves removes only added servers
  function: engine.plan.zone.follower_apex:work_on_apex
  old: (ours - wanted) & listed
  new: listed - own - wanted
  provider: followers
  story: test_standby_removes_only_the_servers_that_were_added
- rule: A follower is listed only without records of its own
  function: core.plan.acceptance.follower_serving:_may_join
  old: any(find_differences(snapshot, own.zone))
  new: 'False'
  provider: followers
  story: test_a_follower_with_records_of_its_own_does_not_begin_to_serve
- rule: A follower does not list a leader that is seen to sign
  function: core.plan.acceptance.follower_serving:obstacles
  old: 'elif partner.is_signed:'
  new: 'elif False:'
  provider: followers
  story: test_a_follower_does_not_begin_to_serve_with_a_leader_that_signs_by_itself
- rule: A follower has not left while an apex lists it
  function: core.plan.acceptance.follower_serving:removals
  old: other is None or other is own
  new: 'True'
  provider: followers
  story: test_a_follower_has_not_left_while_an_apex_lists_it
- rule: A follower has left only after the TTL
  function: core.plan.acceptance.follower_serving:_has_left
  old: ' and until <= snapshot.now'
  new: ''
  provider: followers
  story: test_a_deleted_follower_stays_until_resolvers_have_forgotten_it
- rule: A follower replaces a deleted override although the leader's edit waits
  function: followers.plan:_plan_rescue
  old: 'item.restored is None or '
  new: ''
  provider: followers
  story: test_a_follower_answers_if_an_override_is_taken_back_while_the_leaders_edit_is_paused
- rule: A follower replaces a copied group only as a whole
  function: core.plan.ownership.follower_overrides:_missing_member
  old: if item.set_identifier is None
  new: if True
  provider: followers-groups
  story: test_a_copied_group_yields_only_to_a_group_with_all_its_members
- rule: A follower retains no record that the leader deleted
  function: followers.plan:_plan_deletion
  old: policy=IMMEDIATE
  new: policy=RETAIN
  provider: followers
  story: test_a_deletion_waits_for_the_leaders_delay_and_skips_the_followers
- rule: A follower's override removes no record of another type
  function: core.plan.ownership.follower_overrides:removal_verdict
  old: 'if not removed:'
  new: 'if True:'
  provider: followers-aliases
  story: test_a_cname_override_removes_no_text_and_enters_when_that_is_gone
- rule: A follower copies an alias only on request
  function: contract.follower_copies:ZonePair.copies_aliases.fget
  old: aliases == "CNAME"
  new: aliases != "Skip"
  provider: followers-aliases
  story: test_without_the_field_an_alias_is_not_copied_and_its_override_is_compared
- rule: A follower keeps the CNAME of an alias beside a later type
  function: followers.aliases:find_alias_copy
  old: if is_new and not pair
  new: if not pair
  provider: followers-aliases
  story: test_the_cname_of_an_alias_stays_when_a_text_appears
- rule: A follower repeats its own wildcard before it gets a token
  function: sources.acme.wildcards.reconciler:WildcardReconciler._in_all_zones
  old: if gets_tokens_of(other, zone)
  new: if False
  provider: followers
  story: test_the_followers_answer_does_not_depend_on_the_controller_once_the_token_exists
