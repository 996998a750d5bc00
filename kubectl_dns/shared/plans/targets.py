"""Warns about dangling records: those whose target the plan deletes, and those that have a warning already.

Only the RecordSets in the files and those that the user may list count.
"""

from collections.abc import Iterator, Mapping, Sequence

from kubectl_dns.objects import claims, followers, zone_facts
from kubectl_dns.objects.claims import ALIAS, Document, ZoneKey
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, place_of, values_of
from kubectl_dns.shared.plans.manifests import Key
from kubectl_dns.shared.plans.owners import RETAINED
from kubectl_dns.shared.plans.surroundings import Absent, Surroundings
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns._targets import Target, targets_of
from libdnsapi.dns.names import fqdn

DANGLES = "RecordSet {} still points to {}. Unless others manage a record there, its clients get no answer."
_SHOWN = 10
Domains = Mapping[ZoneKey, str]
Names = dict[str, list[tuple[Key, ZoneKey, str]]]
"""The key, Zone and type of the RecordSets at each full name."""


def noted(changes: Sequence[PlannedChange], domains: Domains, around: Surroundings) -> list[PlannedChange]:
    """Add a note to each deletion that takes away another RecordSet's target. The verdicts are final."""
    going = {one.key: one.before for one in changes if _deletes_record(one) and one.before}
    if not going:
        return list(changes)
    specs = specs_after(changes, {key[1] for key in going}, around)
    copies = {
        claims.key_of(one) for one in around.all_record_sets({key[1] for key in going}) if followers.original(one)
    }
    specs = {key: spec for key, spec in specs.items() if key[1:] not in copies}
    gone, staying = _names(going, domains), _names(specs, domains)
    notes: dict[Key, list[str]] = {}
    for key, zone, target in _targets(specs):
        for deleted, there, type_ in (each for name in target.sources() for each in gone.get(name, ())):
            is_lost = type_ in target.types and not _stays(target, there, staying, domains)
            if is_lost and _sees(zone, there, domains, around):
                notes.setdefault(deleted, []).append(DANGLES.format("/".join(key[1:]), target.name))
    return [one.noted(*_shortened(notes.get(one.key, []))) for one in changes]


def dangling(changes: Sequence[PlannedChange]) -> Iterator[str]:
    """Yield a sentence for each RecordSet of the manifests whose status says that it dangles."""
    for one in changes:
        status = one.stored.get("status") if one.stored and one.place and one.after else None
        for warning in (status or {}).get("warnings") or ():
            if warning["reason"] in {WarningReason.DANGLING_TARGET, WarningReason.DELEGATION_OUTDATED}:
                yield f"RecordSet {'/'.join(one.key[1:])} has a warning today: {warning['message']}"


def _deletes_record(one: PlannedChange) -> bool:
    return one.action is PlannedAction.DELETE and bool(one.place) and not one.is_refused and RETAINED not in one.notes


def specs_after(changes: Sequence[PlannedChange], namespaces: set[str], around: Surroundings) -> dict[Key, Document]:
    """Return the specs of the records that exist after the plan. A refused change leaves the stored one as it is."""
    specs: dict[Key, Document | None] = {
        ("RecordSet", *claims.key_of(one)): one["spec"]
        for one in around.all_record_sets(namespaces)
        if claims.has_name(one) and "deletionTimestamp" not in one["metadata"]
    }
    for one in (one for one in changes if one.place):
        specs[one.key] = one.before if one.is_refused or RETAINED in one.notes else one.after
    return {key: spec for key, spec in specs.items() if spec}


def _names(specs: Mapping[Key, Document], domains: Domains) -> Names:
    found: Names = {}
    for key, spec in specs.items():
        zone, name, type_ = place_of(key, spec)
        if zone in domains:
            found.setdefault(fqdn(name, domains[zone]), []).append((key, zone, type_))
    return found


def _targets(specs: Mapping[Key, Document]) -> Iterator[tuple[Key, ZoneKey, Target]]:
    for key in sorted(specs):
        (zone, name, type_), values = place_of(key, specs[key]), values_of(specs[key])
        aliases = (value.removeprefix(ALIAS) for value in values if value.startswith(ALIAS))
        yield from ((key, zone, target) for target in targets_of(name, type_, values, aliases))


def _stays(target: Target, zone: ZoneKey, staying: Names, domains: Domains) -> bool:
    """Return True if a target still has records, in this Zone or in a parent or child."""

    def types_at(name: str) -> list[str]:
        return [type_ for _, other, type_ in staying.get(name, ()) if other == zone or domains[other] != domains[zone]]

    return target.is_in(types_at)


def _sees(zone: ZoneKey, other: ZoneKey, domains: Domains, around: Surroundings) -> bool:
    """Return True if the clients of a Zone also get their answers from another one."""
    if zone == other or domains.get(zone) == domains[other]:
        return zone == other
    return not _is_private(other, around) or _is_private(zone, around)


def _is_private(zone: ZoneKey, around: Surroundings) -> bool:
    stored = around.stored(("Zone", *zone))
    return not isinstance(stored, Absent) and zone_facts.is_private(stored)


def _shortened(notes: list[str]) -> list[str]:
    return [*notes[:_SHOWN], f"So do {len(notes) - _SHOWN} more."] if len(notes) > _SHOWN + 1 else notes
