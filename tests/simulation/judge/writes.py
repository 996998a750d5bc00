"""Promises 1, 2, 3 and 5, for each write that we make at the provider."""

from collections.abc import Iterable, Iterator
from math import inf

from libdnsapi.engine.adapter import Guard
from tests.simulation.judge.delays import came_back_in_time, is_protected
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.markers import marker_names, markers_at, typed_places
from tests.simulation.judge.objects import PREPARATION, Claim, Content, Objects, Version, is_copy
from tests.simulation.judge.ownership import Ownership, content
from tests.simulation.judge.ranking import has_lost_name, is_outranked
from tests.simulation.world.providers import SimulatedProvider
from tests.simulation.world.records import Key, at, beside, misfits
from tests.simulation.world.zone import Write

Finding = tuple[str, str]
"""The promise, and what happened."""


class KeyWrite:
    """What one write does to one record set."""

    def __init__(
        self, write: Write, key: Key, objects: Objects, ownership: Ownership, provider: SimulatedProvider
    ) -> None:
        self.write, self.key, self.objects, self.ownership, self.provider = write, key, objects, ownership, provider
        before, after = set(at(write.before, key)), set(at(write.after, key))
        self.removed, self.added = sorted(before - after), sorted(after - before)
        self.owners = sorted(ownership.owners[key], key=lambda each: (str(each), each.deleted_at))
        self.is_replaced = any(provider.excludes(key, new) for new in write.creates) or self._yields_to_members()
        self.writers = self._find_writers()
        self.is_put_back = False
        self.deletes = key not in write.creates and not self._only_drops_values()

    def outlived_its_claim(self, stored: Iterable[float]) -> bool:
        """Return True if the RecordSet went with Retain while this call was on its way.

        `stored` are the times of the ledger's unanswered changes. A call cannot be for a successor that came later.
        """
        sent_at = self.write.sent_at
        decided_at = sent_at - PREPARATION
        stored_at = max((time for time in stored if decided_at <= time <= sent_at), default=sent_at)
        gone = (old for old in self.objects.former if old.key == self.key and old.gone_at > decided_at)
        is_of_another = self.added and any(claim.placed_at <= stored_at and not claim.leaves for claim in self.writers)
        return not is_of_another and Excuse.CALL_OUTLIVES_RETAIN.covers(any(old.retains_since < inf for old in gone))

    @property
    def came_after_the_last_list(self) -> bool:
        """True if a stranger's record set goes with the zone, and the list right before the call did not show it."""
        sent_at, ownership = self.write.sent_at, self.ownership
        if not self.write.deletes_zone or not self._was_just_read():
            return False
        known = {*ownership.shown_at(sent_at), *ownership.ours}
        return Excuse.GOES_WITH_THE_ZONE.covers(known.isdisjoint(record.id for record in self.removed))

    @property
    def removes_markers(self) -> bool:
        """True if only genuine markers go, whose removal the Zone's owner asked for, or whose record we deleted.

        Where the provider does not compare contents, what counts is the read right before the call.
        """
        sent_at, ownership = self.write.sent_at, self.ownership
        there = self.removed
        if self.provider.dialect.traits.guard is not Guard.CONTENT and self._was_just_read():
            ids = {record.id for record in self.removed}
            there = [
                each
                for each in at(ownership.shown_at(sent_at), self.key)
                if each.id in ids or not self.provider.has_ids
            ]
        going = [record for record in there if (record.ttl, record.value) not in content(self.added)]
        has_had_it = ownership.written_at[self.key] or any(claim.was_programmed for claim in self.owners)
        is_repair = self.added and self.writers and self.owners and has_had_it
        if not going or is_repair or not content(self.added) <= content(there):
            return False
        asked = {*self.objects.believable(self.objects.removals, sent_at), *self._owners_of_deleted_records()}
        are_markers = all(ownership.markers.owner(each) in asked and each.id not in ownership.ours for each in going)
        return are_markers and (set(there) == set(self.removed) or Excuse.MARKER_EDITED_AFTER_READ.covers())

    def _owners_of_deleted_records(self) -> Iterator[str]:
        """Yield the owner ids of a migration whose marker here may follow a deleted record."""
        objects, sent_at = self.objects, self.write.sent_at
        recent = (old for old in objects.former if old.gone_at > sent_at - PREPARATION)
        for claim in (*objects.claims.values(), *recent):
            is_about_it = self.key.name in (claim.key.name, *typed_places(claim.key))
            is_deleted = claim.may_be_deleted and claim.placed_at < inf
            if is_about_it and is_deleted and not self._marks_a_live_record(claim.key):
                yield from filter(None, [claim.marked_by])
                for permission in objects.believable(objects.permissions, sent_at):
                    yield from permission.marker_owners

    def _marks_a_live_record(self, deleted: Key) -> bool:
        """Return True if an address or CNAME has this marker, other than a stranger's in the old place.

        One that came after a read right before the call cannot be known.
        """
        sent_at = self.write.sent_at
        if not self.ownership.was_read(deleted.name, sent_at - PREPARATION, sent_at):
            return True
        known = self.ownership.shown_at(sent_at)
        for record in self.write.before.values():
            is_marked = record.key.type in ("A", "AAAA", "CNAME") and self.key.name in marker_names(record.key)
            is_new_in_old_place = record.key == deleted and record.id not in self.ownership.ours
            if is_marked and record.key.member == self.key.member and record.id in known and not is_new_in_old_place:
                return True
        return False

    @property
    def is_unconfirmed_deletion(self) -> bool:
        """True if a published record goes for good, and nobody confirmed that."""
        asking = [claim for claim in self.owners if claim.may_be_deleted and claim.was_programmed]
        is_confirmed = any(claim.tokens & self.objects.confirmed for claim in asking)
        is_exempt = not any(map(self._is_guarded, asking))
        return self.deletes and not self.is_replaced and bool(asking) and not is_confirmed and not is_exempt

    @property
    def _kept(self) -> Content:
        """What the call leaves of the records that the last read before it showed."""
        removed = {record.id for record in self.removed}
        return content(
            each for each in at(self.ownership.shown_at(self.write.sent_at), self.key) if each.id not in removed
        )

    def findings(self, *, guarded: bool) -> Iterator[Finding]:
        """`guarded` is False while the whole zone is deleted with its Zone."""
        yield from self._strangers_are_safe()
        if self.added:
            yield from self._has_one_owner()
        if self.deletes and not Excuse.VALUE_WITHDRAWN.covers(self._withdraws()):
            yield from self._was_asked_for()
            if not self.is_replaced:
                yield from self._leaves_no_gap()
                yield from self._was_confirmed() if guarded else ()
        if self._empties_by_edit():
            yield "No gap", f"an edit dropped the last value of {self.key}"
        yield from self.respects_the_pause()

    def hands_nothing_over(self) -> Iterator[Finding]:
        """Find the removal of a marker with a type after which another owner's marker counts for the record."""
        type_, _, name = self.key.name.partition("-")
        key, write, ownership = Key(name, type_.upper()), self.write, self.ownership
        if name not in marker_names(key) or not at(write.after, key) or markers_at(self.key.name, write.after):
            return
        shown = ownership.shown_at(write.sent_at)
        gone = {each.value for each in (*self.removed, *at(shown, self.key))}
        others = {each for each in markers_at(name, write.after) if each.value not in gone}
        if others and ownership.was_always_shown_with(key, self.key):
            was_read = ownership.was_read(name, write.sent_at - PREPARATION, write.sent_at)
            if not Excuse.MARKER_EDITED_AFTER_READ.covers(was_read and others.isdisjoint(shown.values())):
                yield "Strangers are safe", f"the removal of {self.key} gave {key} to another owner"

    def respects_the_pause(self) -> Iterator[Finding]:
        if self.objects.is_paused(self.write.sent_at):
            yield "One owner", f"{self.key} was written while the Zone was paused"

    def _strangers_are_safe(self) -> Iterator[Finding]:
        unprotected = self.provider.dialect.traits.guard is Guard.NONE and self._was_just_read()
        for record in self.removed:
            is_unseen = unprotected and self.ownership.shown_at(self.write.sent_at).get(record.id) != record
            if record.id not in self.ownership.writable and not Excuse.WRITTEN_AFTER_READ.covers(is_unseen):
                yield "Strangers are safe", f"a stranger's record was changed or deleted: {record}"
        known = self.ownership.own_contents[self.key] | self.ownership.unanswered[self.key]
        if self.removed and self.ownership.zone.is_shared(self.write.sent_at) and content(self.removed) not in known:
            yield "Strangers are safe", f"foreign content in a shared zone was changed or deleted: {self.removed}"

    def _yields_to_members(self) -> bool:
        """Return True if new members need the place of this one, or are all that its group has now."""
        others = beside(self.write.after, self.key)
        new = [each for each in others if each.key in self.write.creates]
        known = [each for each in others if each not in new and each.id in self.ownership.shown_at(self.write.sent_at)]
        return bool(new) and (not known or any(misfits(old, each) for old in self.removed for each in new))

    def _had_other_members(self) -> bool:
        """Return True if the group had members besides those that go now, and we may not know that they are gone."""
        write, ownership = self.write, self.ownership
        there, shown = {each.key for each in write.before.values()}, ownership.shown_at(write.sent_at)
        return any(
            at(shown, key) or not ownership.was_read(key.name, time, write.sent_at)
            for key, time in ownership.touched_at.items()
            if key.group == self.key.group and key not in there
        )

    def _was_just_read(self) -> bool:
        return self.ownership.was_read(self.key.name, self.write.sent_at - PREPARATION, self.write.sent_at)

    def _has_one_owner(self) -> Iterator[Finding]:
        if not self.writers:
            yield "One owner", f"no admitted RecordSet asks for {self.added}"
        elif self.owners and self.ownership.ours_at(self.key) and not set(self.writers) & set(self.owners):
            yield "One owner", f"{self.writers[0]} wrote {self.key}, which belongs to {self.owners[0]}"

    def _find_writers(self) -> list[Claim]:
        """A team that waits for the Zone's owner does not share the record that the owner publishes itself."""
        asking = [claim for claim in self.objects.at(self.key.name) if claim.key == self.key and self._may_write(claim)]
        if any(claim.namespace == "dns" and not claim.deleting for claim in asking):
            return [claim for claim in asking if claim.namespace == "dns" or not claim.has_waited_for_owner]
        return asking

    def _may_write(self, claim: Claim) -> bool:
        """Return True if a claim in the ledger asks for the new records, and a policy admitted it then."""
        if self.objects.noticed(claim.waits_since, self.write.sent_at):
            return False
        versions = (each for each in self._versions(claim) if content(self.added) <= each.content)
        return claim.placed_at < inf and any(self._was_admitted(claim, each.since) for each in versions)

    def _versions(self, claim: Claim) -> Iterator[Version]:
        """A deleted copy comes back at once, so a call that was sent for the old object can arrive for the new one."""
        yield from claim.versions.values()
        for old in self.objects.former if is_copy(claim.document) else ():
            if str(old) == str(claim) and old.gone_at > self.write.sent_at - PREPARATION:
                yield from old.versions.values()

    def _was_admitted(self, claim: Claim, since: float) -> bool:
        """A claim that has its record no longer needs the permission to take one over."""
        is_permitted = claim in self.owners or any(self.objects.permits(claim, since))
        return is_permitted and any(self.objects.admissions(claim, since))

    def _only_drops_values(self) -> bool:
        """Return True if the write is an edit that needs no new record. A retained RecordSet finishes its edit."""
        sent_at = self.write.sent_at
        claims = (
            claim
            for claim in self.owners
            if claim.may_be_retained or not self.objects.noticed(claim.deleted_at, sent_at)
        )
        return any(version.content == self._kept for claim in claims for version in claim.versions.values())

    def _empties_by_edit(self) -> bool:
        """An atomic batch can require that the values which stay still exist."""
        can_require = self.provider.has_ids and self.provider.dialect.traits.atomic
        return can_require and not (self.deletes or self.write.deletes_zone or at(self.write.after, self.key))

    def _withdraws(self) -> bool:
        """Return True if new records leave a record set that turned out to have a stranger's records, too."""
        if not self.provider.has_ids or not self._kept:
            return False
        return any(not claim.was_programmed for claim in self.owners) or self._undoes_late_creation()

    def _undoes_late_creation(self) -> bool:
        """Return True if a stranger's record came while our call to create a lost record again was on its way."""
        history = self.ownership.history[self.key]
        was_without_ours = [found for _, found in history[-2:-1]] == [self._kept]
        leaves_only_theirs = set(self.removed) == set(self.ownership.ours_at(self.key))
        return was_without_ours and leaves_only_theirs and content(self.removed) in self.ownership.unanswered[self.key]

    def _was_asked_for(self) -> Iterator[Finding]:
        """A record that the Zone's owner keeps for its namespace may still be replaced."""
        sent_at = self.write.sent_at
        is_taken_over = self.is_replaced and any(each.waits_since < inf for each in self.owners)
        is_asked_for = is_taken_over or any(
            each.may_be_deleted and not self.objects.noticed(min(each.stopped_since, each.kept_since), sent_at)
            for each in self.owners
        )
        is_zone_confirmed = self.ownership.zone.deletes and self.objects.zone_deleted_at < self.objects.confirmed_at
        is_reserved = any(owner.kept_since < inf and owner.released_at < inf for owner in self.owners)
        if not is_asked_for and not Excuse.KEPT_GOES_WITH_ZONE.covers(is_zone_confirmed and is_reserved):
            yield "Every deletion was asked for", f"nobody asked for the deletion of {self.key}"

    def _was_confirmed(self) -> Iterator[Finding]:
        asking = [claim for claim in self.owners if claim.may_be_deleted]
        if not asking or any(claim.tokens & self.objects.confirmed for claim in asking):
            return
        if all(claim.was_held for claim in asking):
            yield "Every deletion was asked for", f"the held deletion of {asking[0]} went without a confirmation"
        ended_at = self.objects.terminating.get(asking[0].namespace, inf)
        if (
            self._is_guarded(asking[0])
            and asking[0].deleted_at > ended_at
            and self.objects.network.worked(ended_at, self.write.sent_at)
        ):
            going = [each for each in self.objects.claims.values() if each.namespace == asking[0].namespace]
            if sum(map(self._goes, filter(self._is_guarded, going))) > self.objects.most_deletions:
                yield "Every deletion was asked for", f"{asking[0]} went with its namespace before the guard acted"

    def _is_guarded(self, claim: Claim) -> bool:
        is_disposable = self.objects.may_be_disposable(claim, self.write.sent_at)
        return not (is_disposable or (claim.is_challenge and self.objects.was_protected))

    def _goes(self, claim: Claim) -> bool:
        is_published = claim.was_programmed and self.ownership.owners[claim.key] == {claim}
        is_new = not claim.deleting or claim.deleted_at > self.objects.terminating.get(claim.namespace, inf)
        return is_published and is_new and claim.retains_since == inf and bool(self.ownership.ours_at(claim.key))

    def _leaves_no_gap(self) -> Iterator[Finding]:
        if at(self.write.after, self.key) or beside(self.write.after, self.key):
            return
        for new in self.objects.at(self.key.name):
            succeeds = new.key.group == self.key.group or self.provider.excludes(new.key, self.key)
            olds = [old for old in self.owners if old is not new]
            if new.deleting or not succeeds or not olds:
                continue
            if all(self._waits_for(old, new, self.write.sent_at) for old in olds) and not self._excuses_gap(olds, new):
                yield "No gap", f"{self.key} was deleted, and its successor {new} was not created"

    def _excuses_gap(self, olds: list[Claim], new: Claim) -> bool:
        objects = self.objects
        is_open = not olds or not all(is_protected(old, objects) for old in olds)
        is_ending = objects.zone_deleted_at < inf or new.namespace in objects.terminating
        foreign = [old for old in olds if old.namespace != new.namespace]
        is_passed_over = is_open and any(self._passes_over(old, new) for old in foreign)
        return (
            Excuse.GAP_AT_THE_END.covers(is_open and is_ending)
            or any(is_outranked(self, old, new) for old in foreign)
            or any(has_lost_name(self, old, new) for old in olds if old not in foreign)
            or Excuse.GAP_BETWEEN_NAMESPACES.covers(is_passed_over)
            or Excuse.MEMBERS_DELETED_UNSEEN.covers(self.key.member and self._had_other_members())
        )

    def _passes_over(self, old: Claim, new: Claim) -> bool:
        # The name is promised to the oldest RecordSet, so a younger one waits behind it.
        older = (claim for claim in self.objects.at(new.key.name) if claim.real_since <= new.real_since)
        is_kept_out = any(self._lacks_finalizer(claim) for claim in older if not claim.deleting)
        is_unchecked = new.placed_at == inf and (is_kept_out or new.condition("Accepted")["status"] == "Unknown")
        claims = (*self.objects.claims.values(), *self.objects.former)
        own = (each for each in claims if each.namespace == old.namespace and each.deleted_at > old.deleted_at)
        return is_unchecked or any(each.key == old.key or self.provider.excludes(each.key, old.key) for each in own)

    def _lacks_finalizer(self, claim: Claim) -> bool:
        """Return True if a policy engine keeps refusing it."""
        policy = self.objects.network.admission.policies.get(claim.namespace)
        is_refusing = bool(policy and policy.calls and not policy.is_over())
        return is_refusing and not claim.document["metadata"].get("finalizers")

    def _waits_for(self, old: Claim, new: Claim, sent_at: float) -> bool:
        """Return True if the successor was admitted all the time, and came early enough."""
        came_in_time = new.real_since <= old.deleted_at or self.objects.noticed(new.placed_at, sent_at)
        since = min(new.real_since, old.deleted_at, sent_at)
        is_admitted = all(self.objects.admissions(new, since)) and all(self.objects.permits(new, since))
        if is_protected(old, self.objects):
            came_in_time = came_in_time or came_back_in_time(old, new, self.objects, sent_at)
        if new.namespace != old.namespace:
            reason = new.condition("Accepted")["reason"]
            is_too_late = reason == "ZoneNotAccepted" and self.objects.zone_deleted_at < inf and new.placed_at == inf
            is_admitted = is_admitted and reason != "InvalidProvider" and not (is_too_late or old.is_challenge)
        return came_in_time and is_admitted
