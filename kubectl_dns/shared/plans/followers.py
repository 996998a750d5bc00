"""Checks Zones that follow another, and shows the records that they cannot get."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims, models
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.shared.plans import targets
from kubectl_dns.shared.plans.changes import Place, PlannedChange
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.draft import PlanDraft, is_made
from kubectl_dns.shared.plans.follower_answers import find_uncovered_hosts, warn_of_signing
from kubectl_dns.shared.plans.follower_copies import Copier, Specs
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.references import References
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.rules.zones.followers import (
    Classes,
    class_visibility,
    missing_leader,
    override_refusal,
    relation_problems,
)

UNMANAGED = "Records without a RecordSet are not copied, so import them into the leader first."
ONLY_FILES = "Only the leader's RecordSets in these files were checked for copying."
ONLY_READABLE = "You may not list all RecordSets, so more of the leader's records may not be copied."
NO_LEADER = "Zone {} is not in these files, so its records were not checked for copying."
SKIPS_ALIASES = "With spec.follows.aliases: CNAME, most aliases get their CNAMEs by themselves, and these follow edits."
EDITS_COPY = "It is a copy of RecordSet {}, so core takes this edit back. Edit the original."
FREEZES = "Zone {} follows it, and keeps its copies as they are."
type Zones = Mapping[ObjectKey, Zone]


def drop_pruned_copies(changes: Iterable[PlannedChange]) -> list[PlannedChange]:
    """Leave out the deletions of copies. Copies are never pruned, because core owns them."""
    return [change for change in changes if change.after is not None or _find_original(change) is None]


def _find_original(change: PlannedChange) -> ObjectKey | None:
    return change.stored_record_set.original_key if change.stored_record_set else None


def check_relations(draft: PlanDraft) -> None:
    """Refuse Zones that do not fit their leader or followers, and say what becomes of copies."""
    zones = _index_zones_after(draft)
    if not any(zone.leader_key for zone in zones.values()):
        return
    changes = draft.list_changes()
    before = _index_zones_before(draft)
    references = References(changes, draft.context)

    for change in filter(is_made, changes):
        key = change.key.object_key
        if change.key.kind != "Zone":
            original = _find_original(change)
            if original and not draft.context.is_online:  # else the webhook has said it
                draft.put(change.warned(EDITS_COPY.format(original)))
        elif key in zones:
            draft.put(_check_relation(change, zones, before, references))
        elif change.after is None:
            frozen = [zone.key for zone in zones.values() if zone.leader_key == key]
            draft.put(change.with_notes(*map(FREEZES.format, frozen)))


def _check_relation(change: PlannedChange, zones: Zones, before: Zones, references: References) -> PlannedChange:
    """Refuse a Zone only for the problems that it does not have today, so that it can be repaired step by step."""
    zone = zones[change.key.object_key]
    classes = _read_classes(zone, zones.values(), references, change)
    old = before.get(zone.key)
    known = list(relation_problems(old, list(before.values()), classes)) if old else []
    problems = [problem for problem in relation_problems(zone, list(zones.values()), classes) if problem not in known]
    if problems:
        return change.refused(*map(str, problems))

    for follower in zones.values():
        leader = zones.get(follower.leader_key) if follower.leader_key else None
        if leader is not None and zone.key in (follower.key, leader.key):
            change = warn_of_signing(change, leader, follower, _read_classes(follower, [follower], references, change))
    return change


def check_copies(draft: PlanDraft) -> None:
    """Warn of records that cannot be copied: of all at a new follower, else at each new or edited RecordSet."""
    changes = draft.list_changes()
    zones = _index_zones_after(draft)
    for follower in zones.values():
        if follower.leader_key is None:
            continue
        key = ManifestKey("Zone", *follower.key)
        leader = zones.get(follower.leader_key)
        is_new = key in draft.by_key and _begins_to_follow(draft.by_key[key])
        if leader is not None:
            _check_pair(leader, follower, changes, draft, is_new=is_new)
        if is_new:
            draft.put(_note_limits(draft.by_key[key], follower, leader, draft.context))


def _begins_to_follow(change: PlannedChange) -> bool:
    return is_made(change) and (change.old_zone is None or change.old_zone.spec.follows is None)


def _check_pair(
    leader: Zone, follower: Zone, changes: Sequence[PlannedChange], draft: PlanDraft, *, is_new: bool
) -> None:
    """Refuse the follower's new RecordSets that may not override, and then say what it does not get."""
    at_leader = _index_made_in(leader, changes)
    at_follower = _index_made_in(follower, changes)
    if not (is_new or at_leader or at_follower):
        return

    namespaces = {follower.key.namespace, *(change.key.namespace for change in changes)}
    records = targets.index_records_after(changes, namespaces, draft.context)
    created = {change.key for change in changes if change.before is None}
    new_overrides = created & at_follower.keys()
    originals = _index_specs(leader, records)
    overrides = _index_specs(follower, records)
    copier = Copier(leader, follower, originals, overrides, records.keys() - created, draft.providers, draft.context)
    for change in changes:
        if change.key in new_overrides:
            draft.put(_check_override(change, at_follower[change.key], copier))

    refused = {key for key in created if draft.by_key[key].is_refused}
    accepted = {key: claim for key, claim in records.items() if key not in refused}
    copier = replace(copier, overrides=_index_specs(follower, accepted))
    made = {change.key for change in filter(is_made, changes)}
    _warn_of_differences(copier, None if is_new else at_leader, made, draft)


def _index_made_in(zone: Zone, changes: Sequence[PlannedChange]) -> dict[ManifestKey, Place]:
    """Return the RecordSets of a Zone that the plan creates, edits or deletes."""
    made = {}
    for change in filter(is_made, changes):
        if change.place and change.place.zone == zone.key:
            made[change.key] = change.place
    return made


def _check_override(change: PlannedChange, place: Place, copier: Copier) -> PlannedChange:
    """Refuse a follower's new RecordSet if another namespace has its name in the leader, or if it removes records."""
    originals = [(key.object_key, spec.type) for key, spec in copier.originals.get(place.name, {}).items()]
    refusal = override_refusal(place.zone, change.key.namespace, place.type, originals)
    refusal = refusal or copier.find_removal(change.key, place.name)
    return change.refused(refusal) if refusal else change


def _warn_of_differences(
    copier: Copier, edited: Mapping[ManifestKey, Place] | None, made: set[ManifestKey], draft: PlanDraft
) -> None:
    """Warn at the leader's `edited` RecordSets. That is None for a new follower, which gets the warnings itself."""
    follower = ManifestKey("Zone", *copier.follower.key)
    for gap in copier.list_gaps(edited):
        change = draft.by_key[follower if edited is None else gap.original]
        draft.put(replace(change, not_copied=(*change.not_copied, gap.fields)).warned(gap.note))
    for key, note in copier.find_mismatches(made):
        draft.warn(key, note)
    for key, note in find_uncovered_hosts(copier, edited):
        draft.warn(key, note)


def _note_limits(change: PlannedChange, zone: Zone, leader: Zone | None, context: PlanContext) -> PlannedChange:
    """Say what the check of a new follower has not seen."""
    if zone.spec.follows and not zone.spec.follows.aliases and any(gap["instead"] for gap in change.not_copied):
        change = change.with_notes(SKIPS_ALIASES)
    if not context.is_online:
        return change.with_notes(ONLY_FILES if leader else NO_LEADER.format(zone.leader_key), UNMANAGED)

    missing = list(missing_leader(zone, ()))
    if leader is None:
        return (
            change.with_notes(ONLY_READABLE)
            if context.zone(zone.leader_key or zone.key)
            else change.with_notes(*missing)
        )
    change = replace(change, notes=tuple(note for note in change.notes if note not in missing))  # the plan brings it
    return change.with_notes(UNMANAGED) if context.sees_all else change.warned(ONLY_READABLE, UNMANAGED)


def _index_zones_before(draft: PlanDraft) -> Zones:
    specs = {}
    for change in draft.list_changes():
        if change.key.kind == "Zone":
            specs[change.key] = change.before if change.stored else None
    return _index_zones(draft, specs)


def _index_zones_after(draft: PlanDraft) -> Zones:
    specs = {}
    for change in draft.list_changes():
        if change.key.kind == "Zone":
            specs[change.key] = change.before if change.is_refused else change.after
    return _index_zones(draft, specs)


def _index_zones(draft: PlanDraft, specs: Mapping[ManifestKey, Document | None]) -> Zones:
    """Return the Zones, the planned ones with these specs. One that is absent or not understood is left out."""
    zones: dict[ObjectKey, Zone | None] = {}
    for key, stored in draft.stored_zones.items():
        zones[key] = None if stored.unfit else stored
    for planned, spec in specs.items():
        zones[planned.object_key] = _read_zone(planned.object_key, spec, draft.by_key[planned].stored_zone)
    return {key: zone for key, zone in zones.items() if zone is not None}


def _read_zone(key: ObjectKey, spec: Document | None, stored: models.Zone | None) -> Zone | None:
    """Return a Zone with this spec and its stored status, or None."""
    with suppress(ValueError):  # deleted, invalid, or from a later release
        return Zone.model_validate((stored.document if stored else {}) | {"metadata": as_reference(key), "spec": spec})
    return None


def _read_classes(follower: Zone, zones: Iterable[Zone], references: References, change: PlannedChange) -> Classes:
    """Return what the ZoneClasses of a follower and of its leader among `zones` say about visibility."""
    if follower.leader_key is None:
        return {}
    classes = {}
    for zone in zones:
        if zone.key not in (follower.key, follower.leader_key):
            continue
        with suppress(ValueError):  # the class is invalid, or from a later release
            if zone_class := references.find_class(zone.class_key, change).found:
                classes[zone.class_key] = class_visibility(zone_class)
    return classes


def _index_specs(zone: Zone, records: Mapping[ManifestKey, models.RecordSet]) -> Specs:
    """Return a Zone's RecordSets, without previews and a follower's copies."""
    specs: Specs = defaultdict(dict)
    for key, claim in records.items():
        if claim.zone_key != zone.key or claims.is_preview(claim):
            continue
        if zone.leader_key and claim.has_copy_key:
            continue
        with suppress(ValueError):  # the rules for copies need a spec that is valid in every field
            spec = RecordSetSpec.model_validate(claims.spec_document(claim))
            specs[spec.name][key] = spec
    return specs
