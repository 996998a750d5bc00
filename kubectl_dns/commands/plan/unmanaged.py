"""Compares the RecordSets that have no record yet with the unmanaged records of their Zones."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.plan import adoptions
from kubectl_dns.commands.plan.adoptions import ZoneTerms
from kubectl_dns.objects import availability, claims, inventory, ledgers, members, sharing
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.inventory import Inventory, Unmanaged
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES
from kubectl_dns.shared.diagnosis.lookup import Origin, PublishedZone
from kubectl_dns.shared.plans.changes import Adoption, PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.evaluation import Planned
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.shared.plans.providers import ProviderContracts
from kubectl_dns.shared.plans.surroundings import Absent, Surroundings
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.dns.zoneunit import REJECTED_KEY
from libdnsapi.api.reasons import Reason
from libdnsapi.api.states import summarise
from libdnsapi.dns.names import fqdn

_KEPT_OUT = {
    Reason.PROVIDER_CONFLICT,
    Reason.EXTERNAL_RESOURCE_MISMATCH,
    Reason.EXTERNAL_RESOURCE_NOT_FOUND,
    Reason.EXTERNAL_RESOURCE_NOT_MARKED,
}
"""The reasons of a stored RecordSet that has no record because of what the provider has or lacks."""


class ProviderRecords:
    """What a plan knows of the unmanaged records. It reads each Zone's once."""

    def __init__(self, cluster: Cluster, around: Surroundings) -> None:
        """Read nothing yet."""
        self.cluster = cluster
        self.around = around
        self._inventories: dict[ZoneKey, Inventory | None] = {}

    def read_inventory(self, key: ZoneKey) -> Inventory | None:
        """Return the unmanaged records of a Zone, or None if the Zone does not exist or may not be read."""
        if key not in self._inventories:
            zone = self.around.stored(("Zone", *key)) if self.around.zone(key) else Absent.UNKNOWN
            self._inventories[key] = None if isinstance(zone, Absent) else inventory.read(self.cluster, zone)
        return self._inventories[key]


def judge_changes(planned: Planned, records: ProviderRecords) -> Planned:
    """Mark adoptions, refuse the RecordSets that will get no record, and warn of those that a delegation hides."""
    changes, notes, domains = planned
    by_zone: dict[ZoneKey, list[PlannedChange]] = {}
    for change in changes:
        if change.place:
            by_zone.setdefault(change.place[0], []).append(change)

    judged: dict[tuple[str, str, str], PlannedChange] = {}
    doubts: list[str] = []
    closed = []
    for key, own in by_zone.items():
        asking = [change for change in own if _asks_for_record(change)]
        if not asking:
            continue
        zone = _Zone(key, own, records)
        judged |= {change.key: zone.judge(change) for change in asking}
        doubts += zone.describe_doubts([judged[change.key] for change in asking])
        if key in domains and zone.is_forbidden:
            closed.append("/".join(key))
    if closed:
        names = ", ".join(sorted(closed))
        doubts.append(f"Not compared with unmanaged records, which only the Zone's owner sees: {names}.")
    return [judged.get(change.key, change) for change in changes], [*notes, *doubts], domains


def mark_offline_adoptions(planned: Planned) -> Planned:
    """Mark the new RecordSets that can only adopt. Without a cluster, nobody knows whether they succeed."""
    changes, notes, domains = planned
    freed = {change.place for change in changes if change.action is PlannedAction.DELETE}
    marked = []
    for change in changes:
        is_new = change.action is PlannedAction.CREATE and change.place not in freed
        adopts = is_new and _asks_for_record(change) and adoptions.read_wish(change.after).needs_record
        marked.append(replace(change, adoption=Adoption.UNCHECKED) if adopts else change)
    return marked, notes, domains


def _asks_for_record(change: PlannedChange) -> bool:
    if change.place is None or change.after is None or change.is_refused or change.is_passive:
        return False
    if claims.is_preview({"spec": change.after}):
        return False
    if change.stored is None:
        return change.action is PlannedAction.CREATE
    # A stored RecordSet lacks its name while it is a preview, or core refuses it.
    is_admitted_now = change.action is PlannedAction.CHANGE and not claims.has_name(change.stored)
    return is_admitted_now or bool(_read_conflict(change))


def _read_conflict(change: PlannedChange) -> str:
    """Return the message of a stored RecordSet that the provider's records keep out, or ""."""
    summary = summarise(change.stored or {})
    return summary.message if summary.reason in _KEPT_OUT else ""


class _Zone:
    """One Zone, with all changes that the plan has in it."""

    def __init__(self, key: ZoneKey, changes: Sequence[PlannedChange], records: ProviderRecords) -> None:
        self._key = key
        self._cluster = records.cluster
        self._stored = records.around.stored(("Zone", *key))
        self._zone = records.around.zone(key)
        self._inventory = records.read_inventory(key)
        self._pairs = PairRules(ProviderContracts(records.around.provider), {key: self._zone} if self._zone else {})
        self._freed = {_identify(change.before or {}) for change in changes if change.action is PlannedAction.DELETE}
        edited = (change for change in changes if change.action is not PlannedAction.NONE)
        self._edited_names = {change.place[1] for change in edited if change.place}
        self._by_name: dict[str, list[Unmanaged]] = {}
        for item in self._inventory.items if self._inventory else ():
            self._by_name.setdefault(item.spec["name"], []).append(item)

    @property
    def is_forbidden(self) -> bool:
        """True if the user may not read the Zone."""
        return self._stored is Absent.UNKNOWN

    def judge(self, change: PlannedChange) -> PlannedChange:
        """Return a RecordSet's change with what the provider's records mean for it."""
        spec = change.after or {}
        at_name = self._by_name.get(spec.get("name", ""), [])
        if other := next((other for other in at_name if self._excludes(change, other)), None):
            return self._refuse_excluded(change, other)
        existing = next((other for other in at_name if _identify(other.spec) == _identify(spec)), None)
        if existing is not None and not self._is_owned(spec):
            change = adoptions.judge_existing(change, existing, self._terms)
        else:
            change = self._judge_without_record(change)
        return change if change.is_refused else self._warn_of_delegation(change)

    def describe_doubts(self, judged: Sequence[PlannedChange]) -> Iterator[str]:
        """Yield what limits the verdicts on these changes."""
        name = "/".join(self._key)
        has_unchecked = any(change.adoption is Adoption.UNCHECKED for change in judged)
        if isinstance(self._stored, Absent) or self._inventory is None:
            if not self.is_forbidden and self._zone and "adoption" in self._zone["spec"]:
                yield f"Not compared with the provider's records: Zone {name} does not exist yet. Apply it first."
        elif self._inventory.doubt and (has_unchecked or inventory.count(self._stored)):
            yield f"Not compared: {self._inventory.doubt}"
        elif any(change.is_refused for change in judged):
            yield f"If the provider's records have changed since the last comparison: {spell_dns('reconcile', name)}"

    def _judge_without_record(self, change: PlannedChange) -> PlannedChange:
        """Judge a RecordSet for which the list of unmanaged records has nothing."""
        spec = change.after or {}
        conflict = _read_conflict(change)
        if conflict and change.action is PlannedAction.NONE:
            # Another change at its name may end the conflict, such as that of a group's other member.
            return change if spec["name"] in self._edited_names else self._repeat_conflict(change, conflict)
        if not adoptions.read_wish(spec).is_asked or self._is_owned(spec):
            is_open = conflict and not self._knows_all
            return change.warned(f"Today it is not published: {conflict}") if is_open else change
        if self._knows_all:
            return adoptions.judge_missing(change)
        return adoptions.judge_unseen(change, self._terms if self._zone else None)

    def _repeat_conflict(self, change: PlannedChange, conflict: str) -> PlannedChange:
        """Return an unchanged RecordSet with the verdict that it has today."""
        gets_permission = self._zone is not None and self._has_new_annotations(self._zone)
        if gets_permission:
            return change.warned(f"Today it is not published: {conflict}")
        if change.of_source:  # the other record may give the answer that the object asks for
            return replace(change, verdict=PlanVerdict.UNKNOWN).warned(conflict)
        return change.refused(conflict)

    def _has_new_annotations(self, zone: Document) -> bool:
        return not isinstance(self._stored, Absent) and ledgers.annotations(zone) != ledgers.annotations(self._stored)

    def _excludes(self, change: PlannedChange, other: Unmanaged) -> bool:
        """Return True if an unmanaged record of another type or set identifier cannot share the name."""
        spec = change.after or {}
        if other.record.type == spec["type"]:
            return bool(other.record.set_identifier) != bool(members.identifier(spec))
        return self._pairs.exclude(self._key, (change.key, other.spec), (change.key, spec))

    def _refuse_excluded(self, change: PlannedChange, other: Unmanaged) -> PlannedChange:
        has = adoptions.describe_record(other)
        types = {other.record.type, (change.after or {})["type"]}
        if len(types) == 1:
            return change.refused(f"{has} A type has either members or one simple record set.")
        if change.of_source and types.issubset(ADDRESS_TYPES):
            advice = self._terms.advise_takeover(change, replaces_other_types=True)
            return adoptions.doubt_address(change, has, advice) if change.lacks_address else change.refused(has, advice)
        rule = "A CNAME must be alone at its name" if "CNAME" in types else "The two types cannot share a name there"
        return change.refused(f"{has} {rule}: delete that record, or use another name.")

    def _warn_of_delegation(self, change: PlannedChange) -> PlannedChange:
        if not self._by_name or self._zone is None or change.place is None:
            return change
        _, name, type_ = change.place
        found = self._published.predict(fqdn(name, self._zone["spec"]["domainName"]), type_)
        if found.origin is not Origin.DELEGATION:
            return change
        return change.warned(f"Resolvers do not see it here: an unmanaged record delegates {found.records[0].name}.")

    def _is_owned(self, spec: Document) -> bool:
        """Return True if a RecordSet has or had this record. Core's rules then decide who gets it next."""
        return _identify(spec) in self._freed or _identify(spec) in self._marked

    @property
    def _knows_all(self) -> bool:
        return self._inventory is not None and not self._inventory.doubt

    @cached_property
    def _ledger(self) -> ledgers.Ledger | None:
        return None if self._inventory is None else ledgers.readable(self._cluster, self._key)

    @cached_property
    def _marked(self) -> set[tuple[str, str, str]]:
        marked = set()
        for item, entry in self._ledger.pairs() if self._ledger else ():
            state = (entry.get("provider") or {}).get("state") or {}
            if state.keys() - {REJECTED_KEY}:
                marked.add(_identify(item))
        return marked

    @cached_property
    def _terms(self) -> ZoneTerms:
        assert self._zone is not None  # noqa: S101 — only a readable Zone has unmanaged records
        status = self._ledger.unit.get("status", {}).get("zone", {}) if self._ledger else {}
        return ZoneTerms(self._zone, bool(status.get("shared")) or sharing.is_shared(self._cluster, self._zone))

    @cached_property
    def _published(self) -> PublishedZone:
        assert self._zone is not None and self._inventory is not None  # noqa: S101, PT018 — it has unmanaged records
        return PublishedZone(availability.places([self._zone], ())[0], self._inventory.records)


def _identify(spec: Document) -> tuple[str, str, str]:
    """Return the name, type and set identifier of a spec or a ledger item."""
    return str(spec.get("name")), str(spec.get("type")), members.identifier(spec)
