"""Checks Zones that follow another, and shows the records that they cannot get."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from kubectl_dns.objects import claims, followers
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.plans import targets
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, place_of
from kubectl_dns.shared.plans.follower_answers import find_uncovered_hosts, warn_of_signing
from kubectl_dns.shared.plans.follower_copies import Copier, Specs
from kubectl_dns.shared.plans.manifests import Key
from kubectl_dns.shared.plans.providers import ProviderContracts
from kubectl_dns.shared.plans.references import References
from kubectl_dns.shared.plans.surroundings import Surroundings
from libdnsapi.api._followers import copy_name
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns._followers import Classes, class_visibility, missing_leader, override_refusal, relation_problems

UNMANAGED = "Records without a RecordSet are not copied, so import them into the leader first."
ONLY_FILES = "Only the leader's RecordSets in these files were checked for copying."
ONLY_READABLE = "You may not list all RecordSets, so more of the leader's records may not be copied."
NO_LEADER = "Zone {} is not in these files, so its records were not checked for copying."
SKIPS_ALIASES = "With spec.follows.aliases: CNAME, most aliases get their CNAMEs by themselves, and these follow edits."
EDITS_COPY = "It is a copy of RecordSet {}, so core takes this edit back. Edit the original."
FREEZES = "Zone {} follows it, and keeps its copies as they are."
Zones = Mapping[ZoneKey, Document]


def judged(changes: Sequence[PlannedChange], stored: Zones, around: Surroundings) -> list[PlannedChange]:
    """Refuse Zones that do not fit their leader or followers. Copies are never pruned, because core owns them."""
    result = {one.key: one for one in changes if one.after is not None or not followers.original(one.stored)}
    zones = _after(changes, stored)
    if not any(one.leader_key for one in zones.values()):
        return list(result.values())
    before = _modelled({**stored, **{one.key[1:]: one.stored for one in changes if one.key[0] == "Zone"}})
    references, others = References(changes, around), [*zones.values()]
    for one in filter(_is_made, list(result.values())):
        if not around.is_online and (original := followers.original(one.stored)):  # else the webhook has said it
            result[one.key] = one.warned(EDITS_COPY.format(original))
        elif one.key[0] == "Zone" and (zone := zones.get(one.key[1:])):
            classes, old = _classes(zone, others, references, one), before.get(zone.key)
            known = [*relation_problems(old, [*before.values()], classes)] if old else []
            problems = [str(each) for each in relation_problems(zone, others, classes) if each not in known]
            result[one.key] = one.refused(*problems) if problems else _with_signing(one, zones, references)
        elif one.key[0] == "Zone" and one.after is None:
            result[one.key] = one.noted(
                *(FREEZES.format(each.key) for each in others if each.leader_key == one.key[1:])
            )
    return list(result.values())


def noted(
    changes: Sequence[PlannedChange], stored: Zones, providers: ProviderContracts, around: Surroundings
) -> list[PlannedChange]:
    """Warn of records that cannot be copied: of all at a new follower, else at each new or edited RecordSet."""
    result, zones = {one.key: one for one in changes}, _after(changes, stored)
    for zone in (one for one in zones.values() if one.leader_key):
        key, leader = ("Zone", *zone.key), zones.get(zone.leader_key or ("", ""))
        is_new = key in result and _is_made(result[key]) and not (result[key].before or {}).get("follows")
        edited = {one.key for one in changes if _is_made(one) and one.place and one.place[0] == zone.leader_key}
        own = [one for one in changes if _is_made(one) and one.place and one.place[0] == zone.key]
        if leader and (is_new or edited or own):
            specs = targets.specs_after(changes, {key[1], *(one.key[1] for one in changes)}, around)
            originals, new = _specs_in(leader, specs), {one.key for one in changes if one.before is None}
            copier = Copier(leader, zone, originals, _specs_in(zone, specs), specs.keys() - new, providers, around)
            result |= {one.key: _as_override(one, copier) for one in own if one.before is None}
            accepted = {each: spec for each, spec in specs.items() if each not in new or not result[each].is_refused}
            copier = replace(copier, overrides=_specs_in(zone, accepted))
            for owner, note, entry in copier.gaps(None if is_new else edited):
                one = result[key if is_new else owner]
                result[one.key] = replace(one, not_copied=(*one.not_copied, entry)).warned(note)
            for owner, note in copier.find_mismatches({one.key for one in changes if _is_made(one)}):
                result[owner] = result[owner].warned(note)
            names = None if is_new else {one.key: one.place[1] for one in changes if one.place and one.key in edited}
            for owner, note in find_uncovered_hosts(leader, zone, (originals, copier.overrides), names):
                result[owner] = result[owner].warned(note)
        if is_new:
            result[key] = _with_limits(result[key], zone, leader, around)
    return list(result.values())


def _as_override(change: PlannedChange, copier: Copier) -> PlannedChange:
    """Refuse a follower's new RecordSet if another namespace has its name in the leader, or if it removes records."""
    (zone, name, type_), team = place_of(change.key, change.after or {}), change.key[1]
    types = [(ObjectKey(*key[1:]), spec.type) for key, spec in copier.originals.get(name, {}).items()]
    refusal = override_refusal(ObjectKey(*zone), team, type_, types) or copier.find_removal(change.key, name)
    return change.refused(refusal) if refusal else change


def _with_signing(change: PlannedChange, zones: Mapping[ZoneKey, Zone], references: References) -> PlannedChange:
    for follower in (one for one in zones.values() if change.key[1:] in (one.key, one.leader_key)):
        if follower.leader_key and (leader := zones.get(follower.leader_key)):
            change = warn_of_signing(change, leader, follower, _classes(follower, [follower], references, change))
    return change


def _with_limits(change: PlannedChange, zone: Zone, leader: Zone | None, around: Surroundings) -> PlannedChange:
    """Say what the check of a new follower has not seen."""
    if zone.spec.follows and not zone.spec.follows.aliases and any(one["instead"] for one in change.not_copied):
        change = change.noted(SKIPS_ALIASES)
    if not around.is_online:
        return change.noted(ONLY_FILES if leader else NO_LEADER.format(zone.leader_key), UNMANAGED)
    missing = [*missing_leader(zone, ())]
    if leader is None:
        return change.noted(*([ONLY_READABLE] if around.zone(zone.leader_key or zone.key) else missing))
    change = replace(change, notes=tuple(one for one in change.notes if one not in missing))  # the plan brings it
    return change.noted(UNMANAGED) if around.sees_all else change.warned(ONLY_READABLE, UNMANAGED)


def _is_made(one: PlannedChange) -> bool:
    return one.action is not PlannedAction.NONE and not one.is_refused


def _after(changes: Sequence[PlannedChange], stored: Zones) -> dict[ZoneKey, Zone]:
    """Return the Zones after the plan, or none if there is no follower."""
    found: dict[ZoneKey, Document | None] = dict(stored)
    for one in (one for one in changes if one.key[0] == "Zone"):
        spec = one.before if one.is_refused else one.after
        found[one.key[1:]] = spec and (one.stored or {}) | {"spec": spec}
    return _modelled(found) if any(one and "follows" in one["spec"] for one in found.values()) else {}


def _modelled(documents: Mapping[ZoneKey, Document | None]) -> dict[ZoneKey, Zone]:
    found = {}
    for key, one in documents.items():
        with suppress(ValueError):  # deleted, invalid, or from a later release
            found[key] = Zone.model_validate((one or {}) | {"metadata": as_reference(key)})
    return found


def _classes(zone: Zone, others: Sequence[Zone], references: References, change: PlannedChange) -> Classes:
    found = {}
    for key in (one.class_key for one in others if zone.leader_key and one.key in (zone.key, zone.leader_key)):
        with suppress(ValueError):  # the class is unknown
            spec = references.find(("ZoneClass", *key), change).spec
            found[key] = class_visibility(ZoneClass.model_validate({"metadata": key._asdict(), "spec": spec}))
    return found


def _specs_in(zone: Zone, specs: Mapping[Key, Document]) -> Specs:
    """Return a Zone's RecordSets, without previews and a follower's copies."""
    found: Specs = defaultdict(dict)
    for key in (key for key, spec in specs.items() if place_of(key, spec)[0] == zone.key):
        with suppress(ValueError):
            spec = RecordSetSpec.model_validate(specs[key])
            own = zone.key.namespace, copy_name(zone.key.name, spec.name, spec.type, spec.set_identifier)
            if not (zone.leader_key and key[1:] == own) and not claims.is_preview({"spec": specs[key]}):
                found[spec.name][key] = spec
    return found
