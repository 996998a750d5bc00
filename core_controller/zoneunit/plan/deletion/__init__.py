"""Decides what becomes of a record whose RecordSet is deleted, and when.

These are the reasons for which a deletion waits, each with the function that decides. Core requests the deletion when
none applies. From then on, the provider's controller names the cause in `waitsFor`.

While the deleted RecordSet exists (`STEPS` in `deleted_claims.py` has the order, and the records that stay for good):

    its ledger object is missing                          releases.release_without_item
    its pipeline hands it to another namespace            deleted_claims._pipeline_names_a_successor
    a successor is about to enter the ledger              deleted_claims._successor_is_entering
    it moves to another namespace                         deleted_claims._record_moves
    a successor or a member of its group is refused       deleted_claims._successor_is_refused
    its deletion policy is misspelt or not permitted      deleted_claims._policy_is_not_delete

Once its item has a delay, because the Zone is protected, or the record must outlive its RecordSet for a successor:

    the Zone's owner keeps the record                     reservations.is_to_keep
    its ledger object is restored, and not adopted yet    delayed_items.decide_delayed_items
    a new RecordSet needs the item's key                  delayed_items._decide_item
    its successor went with the CRD                       delayed_items._awaits_manifests
    a successor is not ready, or is only a standby        delayed_items.decide_for_successors
    a successor has gone, so the delay starts again       delayed_items._decide_without_successor
    the Zone is paused, or a restore is under review      due.is_zone_halted
    the guard holds the Zone's deletions                  choices.is_held
    the delay still runs, or the Zone is missing          due.seems_due
    a webhook is unreachable, or was a short time ago     outages.is_shut_out, due.after_outage
    the caches are not compared with the API server yet   due.is_due
    another namespace's RecordSet has yet to enter        delayed_items._is_awaited, handovers.offer_due_records
    a member of its routing group is refused              delayed_items._has_refused_sibling

The comparison also waits while the namespace has an unreadable RecordSet (`probes/live_checks.py`). A deleted Zone
waits for its records, and for the delegations to it (`withdrawals.find_awaited_delegation`).
"""
