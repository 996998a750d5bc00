"""Checks Zones that follow another, and shows the records that they cannot get."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from kubectl_dns.objects import claims, followers
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.plans import targets
from kubectl_dns.plans.changes import PlannedAction, PlannedChange, place_of
from kubectl_dns.plans.manifests import Key
from kubectl_dns.plans.providers import ProviderContracts
from kubectl_dns.plans.references import References
from kubectl_dns.plans.surroundings import Surroundings
from libdnsapi.api._followers import copy_name
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.meta import ObjectKey
from libdnsapi.contract._copies import NotCopied, ZonePair
from libdnsapi.contract._specs.versions import served_version
from libdnsapi.contract.targets import Target
from libdnsapi.dns._followers import Classes, class_visibility, missing_leader, override_refusal, relation_problems
from libdnsapi.dns.exclusions import dns_excludes
from libdnsapi.dns.names import fqdn
from libdnsapi.dns.policy import policy_refusal

UNMANAGED = "Records without a RecordSet are not copied, so import them into the leader first."
ONLY_FILES = "Only the leader's RecordSets in these files were checked for copying."
ONLY_READABLE = "You may not list all RecordSets, so more of the leader's records may not be copied."
NO_LEADER = "Zone {} is not in these files, so its records were not checked for copying."
EDITS_COPY = "It is a copy of RecordSet {}, so core takes this edit back. Edit the original."
FREEZES = "Zone {} follows it, and keeps its copies as they are."
Zones = Mapping[ZoneKey, Document]
Specs = dict[str, dict[Key, RecordSetSpec]]
"""The RecordSets of one Zone, by owner name."""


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
            result[one.key] = one.refused(*problems) if problems else one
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
        added = [one for one in changes if _is_made(one) and not one.stored and one.place and one.place[0] == zone.key]
        if leader and (is_new or edited or added):
            specs = targets.specs_after(changes, {key[1], *(one.key[1] for one in changes)}, around)
            copier = _Copier(leader, zone, _specs_in(zone, specs), providers, around)
            originals = _specs_in(leader, specs)
            result |= {one.key: _as_override(one, originals) for one in added}
            for owner, note, entry in copier.gaps(originals, None if is_new else edited):
                one = result[key if is_new else owner]
                result[one.key] = replace(one, not_copied=(*one.not_copied, entry)).warned(note)
        if is_new:
            result[key] = _with_limits(result[key], zone, leader, around)
    return list(result.values())


@dataclass(frozen=True, slots=True)
class _Copier:
    """Predicts what core copies into one follower."""

    leader: Zone
    follower: Zone
    overrides: Specs
    providers: ProviderContracts
    around: Surroundings

    def gaps(self, originals: Specs, only: set[Key] | None) -> Iterator[tuple[Key, str, Document]]:
        """Yield each original that gets no copy, with a note and the fields that scripts read."""
        for name, specs in sorted(originals.items()):
            full, has_proposal = fqdn(name, self.leader.spec.domain_name), False
            for key, spec in sorted(specs.items(), key=lambda pair: (pair[1].type, pair[0])):
                if (only is not None and key not in only) or (gap := self._gap(key, spec)) is None:
                    continue
                if gap.instead and has_proposal:
                    gap = NotCopied(gap.cause, "The CNAME that is proposed for this name replaces it too.")
                has_proposal |= gap.instead is not None
                home, zone = self._namespace(key[1], gap.instead), self.follower.key
                note = f"{full} {spec.type} ({key[1]}/{key[2]}) is not copied to Zone {zone}: {gap.cause}."
                entry = {"zone": as_reference(zone), "original": as_reference(key[1:]), "name": full, "type": spec.type}
                yield key, f"{note} {gap.remedy(home)}", entry | {"cause": gap.cause, "instead": gap.manifest(home)}

    def _gap(self, key: Key, spec: RecordSetSpec) -> NotCopied | None:
        pair = ZonePair(self.leader, self.follower, spec.provider)
        rightful = {key[1], self.follower.key.namespace}
        types = (one.type for other, one in self.overrides.get(spec.name, {}).items() if other[1] in rightful)
        if not pair.needs(spec) or any(one == spec.type or dns_excludes(one, spec.type) for one in types):
            return None
        if isinstance(copy := pair.copy_of(spec), NotCopied):
            return copy
        contract = self.providers.contract(pair.provider.name)
        version = served_version(pair.provider, Target.RECORD_SET, contract).version if contract else None
        return pair.refusal(copy, version) if version else None

    def _namespace(self, team: str, spec: RecordSetSpec | None) -> str:
        """Return the original's namespace if the follower admits a RecordSet from there, else the follower's."""
        rules = self.follower.spec.allowed_record_sets or ()
        is_admitted = spec and not policy_refusal(rules, self.around.labels(team).known, spec.name, spec.type)
        return team if is_admitted else self.follower.key.namespace


def _as_override(change: PlannedChange, originals: Specs) -> PlannedChange:
    """Refuse a follower's new RecordSet if another namespace has its name in the leader, even without a copy."""
    (zone, name, type_), team = place_of(change.key, change.after or {}), change.key[1]
    types = [(ObjectKey(*key[1:]), spec.type) for key, spec in originals.get(name, {}).items()]
    refusal = override_refusal(ObjectKey(*zone), team, type_, types)
    return change.refused(refusal) if refusal else change


def _with_limits(change: PlannedChange, zone: Zone, leader: Zone | None, around: Surroundings) -> PlannedChange:
    """Say what the check of a new follower has not seen."""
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
