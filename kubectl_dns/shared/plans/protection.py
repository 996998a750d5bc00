"""Says which deletions wait, and who takes their records over. Without protection, few records wait."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from kubectl_dns.objects import claims, members, sharing, zone_facts
from kubectl_dns.objects.claimed_record import DUE_AT
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.contents import content_of
from kubectl_dns.shared.plans import differences, holds
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, place_of
from kubectl_dns.shared.plans.manifests import Key
from kubectl_dns.shared.plans.pairs import PairRules, RecordSet
from kubectl_dns.shared.plans.surroundings import Absent, Surroundings
from libdnsapi.api._deletion_delay import delay_for, delay_of
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.admission_warnings import RECORD_STAYS
from libdnsapi.api.dns.references import is_object_name
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION

NEEDS_PERMISSION = f"It adopts nothing until the protected Zone has the annotation {ALLOW_ADOPTION_ANNOTATION}=true."
UNSEEN = "You may not read Zone {zone}. If it is protected, a waiting or kept record can block a new name."


def noted(
    changes: Sequence[PlannedChange], rules: PairRules, around: Surroundings
) -> tuple[list[PlannedChange], list[str]]:
    """Return the planned changes with notes on the effects of Zone protection, and the notes about whole Zones."""
    result, notes = {one.key: one for one in changes}, list[str]()
    by_zone = defaultdict[ZoneKey, list[PlannedChange]](list)
    for one in changes:
        if one.place and not one.is_refused and not one.is_passive:
            by_zone[one.place[0]].append(one)
    for key, own in by_zone.items():
        zone = around.zone(key) if any(one.action is not PlannedAction.NONE or one.waits_for for one in own) else None
        if zone and (zone_facts.is_protected(zone) or zone_facts.waiting_deletions(zone)):
            found = _ProtectedZone(zone, rules, result)
            lost = found.follow(own, around)
            notes += holds.notes(zone, own, lost, around)
        elif any(one.action is PlannedAction.CREATE for one in own) and _is_forbidden(key, around):
            notes.append(UNSEEN.format(zone="/".join(key)))
    return list(result.values()), notes


@dataclass(frozen=True, slots=True)
class _ProtectedZone:
    """Adds notes on the effects of one Zone's protection to the planned changes."""

    zone: Document
    rules: PairRules
    result: dict[Key, PlannedChange]

    def follow(self, own: Sequence[PlannedChange], around: Surroundings) -> list[Document]:
        """Add notes on delays and takeovers. Return the deleted RecordSets and waiting records with no successor."""
        is_protected = zone_facts.is_protected(self.zone)
        deleted = [one.stored for one in own if is_protected and one.stored and holds.is_delayed(one, around)]
        leaving = [*deleted, *around.waiting(claims.key_of(self.zone))]
        by_name = defaultdict[str, list[Document]](list)
        for old in leaving:
            by_name[place_of(*_pair(old))[1]].append(old)
        taken = {id(one.stored) for one in own if one.is_replaced}
        for one in own:
            for blocker in one.waits_for:
                self._note_wait(one.key, blocker, by_name[place_of(*blocker)[1]])
            if one.place and one.after and holds.is_new(one, around):
                olds = () if one.waits_for else by_name[one.place[1]]
                taken.update(id(old) for old in self._enter((one.key, one.after), olds) if DUE_AT in old)
            elif one.after and one.after.get("adoption") != (one.before or {}).get("adoption"):
                self._note_adoption((one.key, one.after))
        for old in deleted:
            self._note(_pair(old)[0], "Another RecordSet takes its place." if id(old) in taken else self._delay(old))
        return [old for old in leaving if id(old) not in taken]

    def _note_wait(self, key: Key, blocker: RecordSet, leaving: Sequence[Document]) -> None:
        old = next((one for one in leaving if _pair(one) == blocker), None)
        if old is None:
            self._warn(key, f"It is not published while the name is kept for namespace {blocker[0][1]}.")
        else:
            self._warn(key, f"It waits for {_record(old)}. {self._delay(old)}")

    def _enter(self, new: RecordSet, leaving: Sequence[Document]) -> Iterator[Document]:
        """Note and yield the deleted records that a new RecordSet takes over."""
        own = (old for old in leaving if claims.key_of(old)[0] == new[0][1])
        replaced = [old for old in own if self.rules.exclude(claims.key_of(self.zone), _pair(old), new)]
        for old in replaced:
            verb, cost = ("takes over", " without a write") if _is_equal(old, new[1]) else ("replaces", "")
            self._note(new[0], f"It {verb} {_record(old)}{cost}.")
            yield old
        if not replaced:
            self._note_adoption(new)

    def _note_adoption(self, new: RecordSet) -> None:
        if new[1].get("adoption") and sharing.needs_permission(self.zone, new[0][1]):
            self._warn(new[0], NEEDS_PERMISSION)

    def _delay(self, old: Document) -> str:
        if DUE_AT in old:
            summary = claims.record(old, {}).summary
            is_over = summary.state.passes and summary.waits_for != WaitCause.DELETION_DELAY
            return "The record is due." if is_over else summary.message
        whole = delay_of(self.zone["spec"]["protection"].get("deletionDelay"))
        seconds = int(delay_for(whole, old["metadata"].get("annotations") or {}).total_seconds())
        parts = zip((seconds // 3600, seconds // 60 % 60, seconds % 60), "hms", strict=True)
        length = "".join(f"{number}{unit}" for number, unit in parts if number)
        if not length:
            return "The record has no delay."
        return f"The record stays at least {length}, because the Zone is protected."

    def _warn(self, key: Key, note: str) -> None:
        self.result[key] = self.result[key].warned(note)

    def _note(self, key: Key, note: str) -> None:
        """Add a note to a planned change, in place of the webhook's warning that the record stays.

        The webhook knows neither the other changes nor when they are applied.
        """
        others = tuple(one for one in self.result[key].notes if RECORD_STAYS not in one)
        self.result[key] = replace(self.result[key], notes=others).noted(note)


def _pair(claim: Document) -> RecordSet:
    return ("RecordSet", *claims.key_of(claim)), claim["spec"]


def _record(old: Document) -> str:
    return f"the {old['spec']['type']} record of {'/'.join(claims.key_of(old))}"


def _is_forbidden(key: ZoneKey, around: Surroundings) -> bool:
    return around.is_online and all(map(is_object_name, key)) and around.stored(("Zone", *key)) is Absent.UNKNOWN


def _is_equal(old: Document, spec: Document) -> bool:
    before, after = (
        content_of({"spec": one}) | {"type": one["type"], "setIdentifier": members.identifier(one)}
        for one in (old["spec"], spec)
    )
    return differences.action(before, after) is PlannedAction.NONE
