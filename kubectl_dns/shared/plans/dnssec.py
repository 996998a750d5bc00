"""Says what a plan means for DNSSEC: for the signing of a Zone, and for the chain between parent and child."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from kubectl_dns.objects import claims, sharing, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.plans import differences, holds
from kubectl_dns.shared.plans.changes import Place, PlannedAction, PlannedChange, PlanVerdict, values_of
from kubectl_dns.shared.plans.context import Absent
from kubectl_dns.shared.plans.draft import PlanDraft, index_changes, is_field_edited
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.references import read_new_class
from libdnsapi.api.deletions.delay import IMMEDIATE
from libdnsapi.api.dns.fields.child_report import server_names
from libdnsapi.api.domains import is_below, relative_name
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DS_REMOVED_ANNOTATION
from libdnsapi.api.provider_table import lacks_signing_reports
from libdnsapi.api.status.dnssec import SIGNED, UNSIGNED
from libdnsapi.dns.dnssec import fits
from libdnsapi.dns.names import fqdn
from libdnsapi.rules.zones.children import explain_impossible_ds
from libdnsapi.rules.zones.followers import class_visibility
from libdnsapi.rules.zones.other_zones import ZoneVisibility

EFFECTS = {
    SIGNED: "The provider signs the zone. When status.dnssec is Ready, the parent or registrar needs its DS.",
    UNSIGNED: (
        "This zone and all below it become insecure. Signing stops when no resolver has the DS. At a registrar, remove "
        "the DS yourself; signing stops 49 hours after you confirm that."
    ),
    None: "Without spec.dnssec.state, signing is only watched: it neither starts nor stops.",
}
REMOVED = "Removing spec.dnssec does not stop signing, and cancels a stop in progress. To stop, set state: Unsigned."
DS_REMOVED = "If ds-removed has the token of status.dnssec, signing stops 49 hours later. The DS must be gone already."
DELETED = "This Zone is signed. A new zone with other keys cannot be delegated until no resolver has its DS or keys."
NO_STATE = "A {} Zone cannot have spec.dnssec.state, so it has no effect. Remove it."
UNWATCHED = "The child Zone needs spec.dnssec, even an empty one. Until then, this DS waits."
UNFIT = "This DS fits no key of the Zone of this name, so it waits while that Zone is delegated. Use rdata.fromZone."
DELAYED = "The protected Zone keeps this DS for its delay. Those TTLs begin only then."
DS_GOES = "Names at and below this one become insecure. Keep them signed for the TTL of the DS plus that of their keys."
NS_WAITS = "Unless the published DS fits the new Zone, this NS waits until that DS is gone and its TTL has passed."
DS_STAYS = "Delete the DS, or let its rdata.fromZone name the new Zone."
INSECURE = "{} is signed, but names that move to {} become insecure until that zone is signed and has a DS."


def add_dnssec_notes(draft: PlanDraft) -> None:
    """Add the notes about DNSSEC. The verdicts must be final."""
    accepted = [change for change in draft.list_changes() if change.verdict is PlanVerdict.ACCEPTED]
    chains = _Chains(accepted, draft)
    for change in accepted:
        if not change.is_passive:
            draft.put(chains.add_notes(change))


def _read_state(zone: Zone | None) -> str | None:
    return zone.spec.dnssec.state if zone and zone.spec.dnssec else None


def _read_token(zone: Zone | None) -> str | None:
    return zone.metadata.annotations.get(DS_REMOVED_ANNOTATION) if zone else None


def _is_signed_afterwards(zone: Zone | None) -> bool:
    """Return True if a Zone is known to be signed after the plan."""
    state = _read_state(zone)
    return state == SIGNED if state else zone_facts.is_signed(zone)


def _fits_keys(ds: Sequence[str], zone: Zone) -> bool | None:
    """Return whether DS values fit a Zone, or None if its keys are unknown."""
    signing = zone.status.dnssec
    if signing is None or signing.keys is None:
        return None
    return fits(zone.spec.domain_name, ds, signing.keys)


def _list_published_ds(parent: Zone | None, domain: str) -> list[str]:
    """Return the DS values that a Zone reports for a child's domain."""
    reports = parent.status.child_zones if parent else None
    values: list[str] = []
    for report in reports or ():
        if report.domain_name == domain and report.dnssec is not None:
            values += report.dnssec.ds or ()
    return values


class _DSRecords(NamedTuple):
    """The DS RecordSets of one name."""

    before: list[ClaimedRecord]
    after: list[ObjectKey | None]
    """For each one that exists after the plan, the child Zone that it follows, if any."""


class _Chains:
    """The accepted changes of a plan. It reads other objects only for changes that can concern DNSSEC."""

    def __init__(self, changes: Sequence[PlannedChange], draft: PlanDraft) -> None:
        self._domains = draft.domains
        self._context = draft.context
        self._planned = index_changes(changes)
        self._ds = defaultdict[Place, list[PlannedChange]](list)
        self._left: dict[str, ObjectKey] = {}
        """The Zone from which the plan deletes each full name."""
        for change in changes:
            place = change.place
            if place is None:
                continue
            if place.type == "DS":
                self._ds[place].append(change)
            elif change.action is PlannedAction.DELETE and place.zone in self._domains:
                self._left[self._spell_name(place)] = place.zone

    def add_notes(self, change: PlannedChange) -> PlannedChange:
        if change.key.kind == "Zone":
            return self._note_zone(change)
        place = change.place
        if change.action is PlannedAction.NONE or place is None:
            return change
        claim = change.new_record_set
        if place.type == "DS":
            return self._note_ds(change, place, claim) if claim else self._note_deleted_ds(change, place)

        namespace = change.key.namespace
        if change.action is PlannedAction.CREATE and place.zone in self._domains:
            name = self._spell_name(place)
            if place.type == "NS":
                change = change.with_notes(*self._warn_of_insecure_names(place.zone, name, namespace))
            elif parent := self._left.get(name):
                change = change.with_notes(*self._warn_of_insecure_names(parent, self._domains[place.zone], namespace))
        return self._note_ns(change, place) if place.type == "NS" and claim else change

    def _note_zone(self, change: PlannedChange) -> PlannedChange:
        zone = change.new_zone
        if zone is None:
            return change.with_notes(DELETED) if zone_facts.is_signed(change.stored_zone) else change

        state = _read_state(zone)
        if state == UNSIGNED:
            token = _read_token(self._context.zone(zone.key))
            if token is not None and token != _read_token(change.stored_zone):
                change = change.warned(DS_REMOVED)
        if not is_field_edited(change, "dnssec"):
            return change
        if zone.spec.dnssec is None:
            return change.with_notes(REMOVED)
        if lacks_signing_reports(zone.spec.provider.name):
            return change  # nothing is watched, and the Zone has a warning that says so
        if state and (obstacle := self._find_obstacle(zone, change.stored_zone)):
            return change.warned(NO_STATE.format(obstacle))
        return change.with_notes(EFFECTS[state]) if state in EFFECTS else change  # a later release may have more states

    def _find_obstacle(self, zone: Zone, stored: Zone | None) -> str:
        """Return why a Zone cannot be signed: "private", "shared" or ""."""
        planned = self._planned.get(ManifestKey("ZoneClass", *zone.class_key))
        zone_class = read_new_class(planned) if planned else self._context.stored_class(zone.class_key)
        if zone_facts.is_private(stored):
            return "private"
        if isinstance(zone_class, Absent):
            return ""
        if class_visibility(zone_class) is ZoneVisibility.PRIVATE:
            return "private"
        return "shared" if sharing.has_shared_tag(zone_class.spec.parameters) else ""

    def _note_deleted_ds(self, change: PlannedChange, place: Place) -> PlannedChange:
        stored = change.stored_record_set
        if stored is None or change.is_replaced or not holds.has_record(change, self._context):
            return change
        policy = claims.deletion_policy(stored)
        if policy == "Retain":
            return change
        is_protected = self._context.protected_zone(place.zone) is not None
        if is_protected and holds.is_delayed(change, self._context) and policy != IMMEDIATE:
            return change.with_notes(DS_GOES, DELAYED)
        return change.with_notes(DS_GOES)

    def _note_ds(self, change: PlannedChange, place: Place, claim: RecordSet) -> PlannedChange:
        if claim.child_key is not None:
            child = self._context.zone(claim.child_key)
            if child is not None and (obstacle := explain_impossible_ds(child)):
                return change.warned(obstacle)
            is_unwatched = child is not None and child.spec.dnssec is None and child.status.dnssec is None
            return change.warned(UNWATCHED) if is_unwatched and change.before is None else change

        spec = claims.spec_document(claim)
        children = self._list_public_zones(self._spell_name(place), change.key.namespace)
        fits_none = {_fits_keys(values_of(spec), child) for child in children} == {False}
        if fits_none and differences.values(change.before or {}, spec).added:
            return change.warned(UNFIT)
        return change

    def _note_ns(self, change: PlannedChange, place: Place) -> PlannedChange:
        """Say if an NS leads to another Zone, whose keys the published DS may not fit."""
        name = self._spell_name(place)
        earlier = {zone.key for zone in self._list_targets(change.old_record_set, name)}
        child = next(
            (zone for zone in self._list_targets(change.new_record_set, name) if zone.key not in earlier), None
        )
        if child is None:
            return change

        records = self._find_ds_records(Place(place.zone, place.name, "DS"), change.key.namespace)
        ds = _list_published_ds(self._context.zone(place.zone), name)
        if not ds:
            for record in records.before:
                if record.from_zone != child.key:
                    ds += record.values
        if not ds or _fits_keys(ds, child):
            return change

        is_deleted = bool(records.before) and not records.after
        if is_deleted or child.key in records.after:
            return change.with_notes(NS_WAITS)
        return change.warned(NS_WAITS, DS_STAYS)

    def _warn_of_insecure_names(self, parent: ObjectKey, domain: str, namespace: str) -> Iterator[str]:
        above = self._domains[parent]
        if not is_below(domain, above) or not _is_signed_afterwards(self._context.zone(parent)):
            return
        followed = self._find_ds_records(Place(parent, relative_name(domain, above), "DS"), namespace).after
        if not any(child is None or _is_signed_afterwards(self._context.zone(child)) for child in followed):
            yield INSECURE.format(above, domain)

    def _find_ds_records(self, place: Place, namespace: str) -> _DSRecords:
        unplanned = []
        for claim in self._context.record_sets(place.zone, place.name, namespace):
            is_planned = ManifestKey("RecordSet", *claim.key) in self._planned
            if claim.spec.type == place.type and not is_planned and claims.has_name(claim):
                unplanned.append(claim)

        before = list(unplanned)
        after = []
        for change in self._ds[place]:
            if change.stored_record_set and holds.has_record(change, self._context):
                before.append(change.stored_record_set)
            if change.new_record_set:
                after.append(change.new_record_set.child_key)
        after += [claim.child_key for claim in unplanned]
        return _DSRecords(claims.describe_records(before, {}), after)

    def _list_targets(self, claim: RecordSet | None, name: str) -> list[Zone]:
        """Return the known Zones that an NS RecordSet leads to."""
        if claim is None:
            return []
        if claim.child_key is not None:
            child = self._context.zone(claim.child_key)
            return [child] if child else []
        servers = server_names(claim.name_servers)
        zones = self._list_public_zones(name, claim.key.namespace)
        return [zone for zone in zones if servers & server_names(zone_facts.name_servers(zone))]

    def _list_public_zones(self, name: str, namespace: str) -> list[Zone]:
        domains = {**self._context.own_domains(namespace), **self._domains}
        zones = (self._context.zone(key) for key, domain in domains.items() if domain == name)
        return [zone for zone in zones if zone and not zone_facts.is_private(zone)]

    def _spell_name(self, place: Place) -> str:
        return fqdn(place.name, self._domains.get(place.zone, ""))
