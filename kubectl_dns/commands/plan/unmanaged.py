"""Compares the RecordSets that have no record yet with the unmanaged records of their Zones."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.plan import adoptions, other_types
from kubectl_dns.commands.plan.adoptions import ZoneTerms
from kubectl_dns.objects import availability, claims, inventory, ledgers, problems, sharing, unmanaged_names
from kubectl_dns.objects.inventory import Inventory, Unmanaged
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES
from kubectl_dns.shared.diagnosis.lookup import Origin, PublishedZone
from kubectl_dns.shared.plans.changes import Adoption, KeyedSpec, PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.context import Absent, PlanContext
from kubectl_dns.shared.plans.evaluation import Planned
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.shared.plans.providers import ProviderContracts
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.dns.zoneunit import RecordSetItem, has_mark
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.states import summarise
from libdnsapi.api.status.waits import UNMANAGED_CAUSES, WaitCause
from libdnsapi.dns.exclusions import allows_beside_cname
from libdnsapi.dns.names import fqdn
from libdnsapi.rules.ownership.adoption import is_removable_type

_KEPT_OUT = {
    Reason.PROVIDER_CONFLICT,
    Reason.EXTERNAL_RESOURCE_MISMATCH,
    Reason.EXTERNAL_RESOURCE_NOT_FOUND,
    Reason.EXTERNAL_RESOURCE_NOT_MARKED,
}
"""The reasons of a stored RecordSet that has no record because of what the provider has or lacks."""


class _Identity(NamedTuple):
    """What tells a record set from the others of its Zone."""

    name: str
    type: str
    set_identifier: str


class ProviderRecords:
    """What a plan knows of the unmanaged records. It reads each Zone's once."""

    def __init__(self, cluster: Cluster, context: PlanContext) -> None:
        """Read nothing yet."""
        self.cluster = cluster
        self.context = context
        self._page_reader = inventory.make_page_reader(cluster)
        self._inventories: dict[ObjectKey, Inventory | None] = {}

    def read_inventory(self, key: ObjectKey) -> Inventory | None:
        """Return the unmanaged records of a Zone, or None if the Zone does not exist or may not be read."""
        if key not in self._inventories:
            zone = self.context.stored_zone(key) if self.context.zone(key) else Absent.UNKNOWN
            if isinstance(zone, Absent):
                self._inventories[key] = None
            else:
                self._inventories[key] = inventory.read_inventory(self.cluster, zone, self._page_reader)
        return self._inventories[key]


def may_have_records(new_zone: Zone) -> bool:
    """Return True if a new Zone may use a zone that exists: it adopts one, or its provider cannot create any."""
    from kubectl_dns.shared.accounts.providers.table import SETUPS  # noqa: PLC0415 — slow imports, rarely needed

    # With spec.activePassive, it joins the only zone of its domain.
    if new_zone.spec.adoption is not None or new_zone.spec.active_passive is not None:
        return True
    return any(row.group == new_zone.spec.provider.name and SETUPS[row].zone_ids is None for row in BUILT_IN)


def judge_changes(planned: Planned, records: ProviderRecords) -> Planned:
    """Mark adoptions, refuse the RecordSets that will get no record, and warn of those that a delegation hides."""
    by_zone: dict[ObjectKey, list[PlannedChange]] = {}
    for change in planned.changes:
        if change.place:
            by_zone.setdefault(change.place.zone, []).append(change)

    judged = {}
    doubts: list[str] = []
    closed = []
    for key, own in by_zone.items():
        asking = [change for change in own if _asks_for_record(change)]
        redirecting = [change for change in own if _redirects_clients(change) and not _asks_for_record(change)]
        if not asking and not redirecting:
            continue
        zone = _Zone(key, own, records)
        verdicts = zone.judge_other_types([*map(zone.judge, asking), *redirecting])
        for change in verdicts:
            may_lack_name = zone.is_forbidden and not change.is_refused
            judged[change.key] = replace(change, is_refused_by_provider=change.is_refused, may_lack_name=may_lack_name)
        doubts += zone.describe_doubts(verdicts)
        if key in planned.domains and zone.is_forbidden:
            closed.append(str(key))
    if closed:
        names = ", ".join(sorted(closed))
        doubts.append(f"Not compared with unmanaged records, which only the Zone's owner sees: {names}.")
    changes = [judged.get(change.key, change) for change in planned.changes]
    return Planned(changes, [*planned.notes, *doubts], planned.domains)


def mark_offline_adoptions(planned: Planned) -> Planned:
    """Mark the new RecordSets that can only adopt. Without a cluster, nobody knows whether they succeed."""
    freed = {change.place for change in planned.changes if change.action is PlannedAction.DELETE}
    marked = []
    for change in planned.changes:
        is_new = change.action is PlannedAction.CREATE and change.place not in freed
        adopts = is_new and _asks_for_record(change) and adoptions.read_wish(change.new_record_set).needs_record
        marked.append(replace(change, adoption=Adoption.UNCHECKED) if adopts else change)
    return planned._replace(changes=marked)


def _asks_for_record(change: PlannedChange) -> bool:
    if change.is_refused or change.is_passive:
        return False
    if change.new_record_set is None or claims.is_preview(change.new_record_set):
        return False
    stored = change.stored_record_set
    if change.action is PlannedAction.CREATE:
        return True
    if stored is None:
        return False
    # A stored RecordSet lacks its name while it is a preview, or core refuses it.
    is_admitted_now = change.action is PlannedAction.CHANGE and not claims.has_name(stored)
    return is_admitted_now or bool(_read_conflict(change))


def _redirects_clients(change: PlannedChange) -> bool:
    """Return True for an edit that turns a CNAME's proxy off, or gives an alias another target."""
    if change.is_refused or change.is_passive or not change.before or not change.after:
        return False
    before = unmanaged_names.describe_answer(change.before)
    after = unmanaged_names.describe_answer(change.after)
    return before.alias_target != after.alias_target or (after.hides_other_types and not before.hides_other_types)


def _may_hide_records(change: PlannedChange) -> bool:
    """Return True for a CNAME that its provider would publish beside other types."""
    claim = change.new_record_set
    return claim is not None and allows_beside_cname(claim.spec.provider.name, str(claim.spec.type), "TXT")


def _read_conflict(change: PlannedChange) -> str:
    """Return the message of a stored RecordSet that the provider's records keep out, or ""."""
    if change.stored is None:
        return ""
    summary = summarise(change.stored.document)
    return summary.message if summary.reason in _KEPT_OUT else ""


class _Zone:
    """One Zone, with all changes that the plan has in it."""

    def __init__(self, key: ObjectKey, changes: Sequence[PlannedChange], records: ProviderRecords) -> None:
        self._key = key
        self._cluster = records.cluster
        self._context = records.context
        self._stored = records.context.stored_zone(key)
        self._zone = records.context.zone(key)
        self._inventory = records.read_inventory(key)
        zones = {key: self._zone.document} if self._zone else {}
        self._pairs = PairRules(ProviderContracts(records.context.provider), zones)
        self._freed: set[_Identity] = set()
        self._edited_names: set[str] = set()
        for change in changes:
            if change.action is PlannedAction.DELETE and change.old_record_set:
                self._freed.add(_identify(change.old_record_set))
            if change.action is not PlannedAction.NONE and change.place:
                self._edited_names.add(change.place.name)
        self._by_name: dict[str, list[Unmanaged]] = {}
        for item in self._inventory.items if self._inventory else ():
            self._by_name.setdefault(item.relative_name, []).append(item)

    @property
    def is_forbidden(self) -> bool:
        """True if the user may not read the Zone."""
        return self._stored is Absent.UNKNOWN

    def judge(self, change: PlannedChange) -> PlannedChange:
        """Return a RecordSet's change with what the provider's records mean for it."""
        if change.new_record_set is None:
            return change
        wanted = _identify(change.new_record_set)
        at_name = self._by_name.get(wanted.name, [])
        if excluding := [other for other in at_name if self._excludes(change, wanted, other)]:
            lasting = [other for other in excluding if not self._may_replace(change, wanted, other)]
            if lasting:
                return self._refuse_excluded(change, wanted, lasting[0])
            advice = self._terms.advise_takeover(change, replaces_other_types=True)
            return adoptions.doubt_receipt(change, excluding[0], advice)

        existing = next((other for other in at_name if _identify_unmanaged(other) == wanted), None)
        if existing is not None and not self._is_owned(wanted):
            change = adoptions.judge_existing(change, existing, self._terms)
        else:
            change = self._judge_without_record(change, wanted)
        return change if change.is_refused else self._warn_of_delegation(change, wanted)

    def judge_other_types(self, changes: Sequence[PlannedChange]) -> list[PlannedChange]:
        """Refuse the changes that would take clients from an unmanaged record. They must have their other verdicts."""
        if self._zone is None or self._inventory is None:
            return [*changes]
        by_name: dict[str, list[PlannedChange]] = {}
        for change in changes:
            if change.place and (change.place.name in self._by_name or _may_hide_records(change)):
                by_name.setdefault(change.place.name, []).append(change)

        judged = {}
        for name, at_name in by_name.items():
            owned = self._marked_by_name.get(name, [])
            for change in other_types.judge_name(at_name, self._by_name.get(name, []), owned, self._terms):
                judged[change.key] = change
        return [judged.get(change.key, change) for change in changes]

    def describe_doubts(self, judged: Sequence[PlannedChange]) -> Iterator[str]:
        """Yield what limits the verdicts on these changes."""
        name = str(self._key)
        has_unchecked = any(change.adoption is Adoption.UNCHECKED for change in judged)
        if isinstance(self._stored, Absent) or self._inventory is None:
            if not self.is_forbidden and self._zone and may_have_records(self._zone):
                yield f"Not compared with the provider's records: Zone {name} does not exist yet. Apply it first."
        elif self._inventory.doubt and (has_unchecked or self._stored.status.unmanaged_record_sets):
            yield f"Not compared: {self._inventory.doubt}"
        elif any(change.is_refused for change in judged):
            yield f"If the provider's records have changed since the last comparison: {spell_dns('reconcile', name)}"

    def _judge_without_record(self, change: PlannedChange, wanted: _Identity) -> PlannedChange:
        """Judge a RecordSet for which the list of unmanaged records has nothing."""
        # `dependent_names` judges a RecordSet that waits for other names.
        stored = change.stored_record_set
        conflict = "" if stored and problems.read_wait_for_other_names(stored) else _read_conflict(change)
        if conflict and change.action is PlannedAction.NONE:
            # Another change at its name may end the conflict, such as that of a group's other member.
            return change if wanted.name in self._edited_names else self._repeat_conflict(change, conflict)
        if not adoptions.read_wish(change.new_record_set).is_asked or self._is_owned(wanted):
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
        waits_for = summarise(change.stored.document).waits_for if change.stored else ""
        # A record of the same type may give the answer that the object asks for.
        if change.of_source and waits_for not in {*UNMANAGED_CAUSES, WaitCause.ZONE}:
            return replace(change, verdict=PlanVerdict.UNKNOWN).warned(conflict)
        return change.refused(conflict)

    def _has_new_annotations(self, zone: Zone) -> bool:
        return not isinstance(self._stored, Absent) and zone.metadata.annotations != self._stored.metadata.annotations

    def _excludes(self, change: PlannedChange, wanted: _Identity, other: Unmanaged) -> bool:
        """Return True if an unmanaged record of another type or set identifier cannot share the name."""
        if other.record.type == wanted.type:
            return bool(other.record.set_identifier) != bool(wanted.set_identifier)
        return self._pairs.exclude(
            self._key, KeyedSpec(change.key, other.spec), KeyedSpec(change.key, change.after or {})
        )

    def _may_replace(self, change: PlannedChange, wanted: _Identity, other: Unmanaged) -> bool:
        """Return True if a receipt may remove a record of another type that keeps a RecordSet out."""
        has_other_type = other.record.type != wanted.type
        are_addresses = is_removable_type(other.record.type) and is_removable_type(wanted.type)
        return has_other_type and are_addresses and adoptions.may_inherit(change, other, self._terms)

    def _refuse_excluded(self, change: PlannedChange, wanted: _Identity, other: Unmanaged) -> PlannedChange:
        has = adoptions.describe_record(other)
        types = {other.record.type, wanted.type}
        if len(types) == 1:
            return change.refused(f"{has} A type has either members or one simple record set.")
        if change.of_source and types.issubset(ADDRESS_TYPES):
            advice = self._terms.advise_takeover(change, replaces_other_types=True)
            if change.lacks_address:
                return adoptions.doubt_address(change, has, advice)
            if _is_cname_for_alias(other, change.new_record_set):
                return adoptions.mark_answered(change, has, advice)
            return change.refused(has, advice)
        rule = "A CNAME must be alone at its name" if "CNAME" in types else "The two types cannot share a name there"
        return change.refused(f"{has} {rule}: delete that record, or use another name.")

    def _warn_of_delegation(self, change: PlannedChange, wanted: _Identity) -> PlannedChange:
        if not self._by_name or self._zone is None:
            return change
        found = self._published.predict(fqdn(wanted.name, self._zone.spec.domain_name), wanted.type)
        if found.origin is not Origin.DELEGATION:
            return change
        return change.warned(f"Resolvers do not see it here: an unmanaged record delegates {found.records[0].name}.")

    def _is_owned(self, wanted: _Identity) -> bool:
        """Return True if a RecordSet has or had this record. Core's rules then decide who gets it next."""
        if wanted in self._freed:
            return True
        items = self._marked_by_name.get(wanted.name, ())
        return any(wanted == (item.name, str(item.type), item.set_identifier or "") for item in items)

    @property
    def _knows_all(self) -> bool:
        return self._inventory is not None and not self._inventory.doubt

    @cached_property
    def _ledger(self) -> ledgers.Ledger | None:
        return None if self._inventory is None else self._context.any_ledger(self._key)

    @cached_property
    def _marked_by_name(self) -> dict[str, list[RecordSetItem]]:
        marked: dict[str, list[RecordSetItem]] = {}
        for row in self._ledger.rows() if self._ledger else ():
            if has_mark(row.entry):
                marked.setdefault(row.item.name, []).append(row.item)
        return marked

    @cached_property
    def _terms(self) -> ZoneTerms:
        assert self._zone is not None  # noqa: S101 — only a readable Zone has unmanaged records
        status = self._ledger.unit.status.zone if self._ledger else None
        is_reported_shared = status is not None and bool(status.shared)
        return ZoneTerms(self._zone, is_reported_shared or sharing.is_shared(self._cluster, self._zone))

    @cached_property
    def _published(self) -> PublishedZone:
        assert self._zone is not None and self._inventory is not None  # noqa: S101, PT018 — it has unmanaged records
        return PublishedZone(availability.places([self._zone], ())[0], self._inventory.records)


def _is_cname_for_alias(existing: Unmanaged, claim: RecordSet | None) -> bool:
    """Return True if a CNAME leads all clients to the target for which a RecordSet asks as an alias."""
    if claim is None or existing.record.type != "CNAME":
        return False
    wanted = claims.describe_record(claim, {})
    if wanted.set_identifier or existing.record.set_identifier:
        return False
    return wanted.alias and wanted.content.has_same_targets(existing.record.content)


def _identify(claim: RecordSet) -> _Identity:
    return _Identity(claim.spec.name, str(claim.spec.type), claim.spec.set_identifier or "")


def _identify_unmanaged(unmanaged: Unmanaged) -> _Identity:
    return _Identity(unmanaged.relative_name, unmanaged.record.type, unmanaged.record.set_identifier)
