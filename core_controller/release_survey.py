"""What `release` finds: the objects with our finalizers, and what stays at the providers."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace

from pydantic import ValidationError

from core_controller.provider_finalizers import (
    BUILT_IN_KINDS,
    ENDINGS,
    Discovery,
    KnownProviders,
    known_providers,
)
from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.dns.zoneunit import ZONE_UNITS, RecordSetItemStatus, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES, ZoneUnitSlice
from libdnsapi.api.meta import JsonObject, KubernetesObject, ObjectKey, PartialObject, ResourceType
from libdnsapi.api.names import (
    RECORDSET_FINALIZER,
    ZONE_FINALIZER,
    ZONEUNIT_FINALIZER,
)
from libdnsapi.api.status.active_passive import ACTIVE_RECORD_PREFIX, RECEIPT_PAGE_PREFIX
from libdnsapi.runtime.errors import ForbiddenError, NotFoundError, UnavailableError, describe
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.rest import RawObject

CORE_FINALIZERS = frozenset({ZONE_FINALIZER, RECORDSET_FINALIZER, ZONEUNIT_FINALIZER})
RELEASED = (RECORD_SETS, ZONES, ZONE_UNIT_SLICES, ZONE_UNITS, ZONE_CLASSES)
"""The kinds in the order of release. Claims go first, so that a running controller cannot add them to a ledger again.

The identities follow.
"""

UNREADABLE = "cannot be read"
"""Shown in place of the domain if a ledger object cannot be parsed."""

Namespaces = tuple[str, ...]
"""A set of namespace names. Empty means all namespaces."""


@dataclass(frozen=True, slots=True)
class Remainder:
    """The zone and the number of record sets that a released ZoneUnit leaves at its provider."""

    unit: ObjectKey
    domain: str
    data: JsonObject
    record_sets: int


@dataclass(frozen=True, slots=True)
class Held:
    """An object that has one of our finalizers."""

    resource: ResourceType
    key: ObjectKey
    resource_version: str
    others: tuple[str, ...]
    """The finalizers that stay, because they are not ours."""


@dataclass(frozen=True, slots=True)
class Survey:
    """The objects whose finalizers `release` would remove, and the DNS data that would stay at the providers."""

    blocked: list[Held] = field(default_factory=list)
    """The objects to release, in order."""
    left: list[Remainder] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    unread: list[str] = field(default_factory=list)
    """One message for each identity kind that could not be listed. Its objects keep their finalizers."""


def find_remainders(
    units: Sequence[ZoneUnit], slices: Sequence[ZoneUnitSlice], namespaces: Namespaces
) -> list[Remainder]:
    """Return the zones and the number of record sets that these namespaces leave at the providers.

    A zone of another namespace is included if these namespaces have records in it.
    """
    found = []
    for unit in sorted(units, key=lambda unit: unit.key):
        entries = list(unit.status.record_sets)
        for piece in slices:
            if piece.unit_key == unit.key:
                entries += piece.status.record_sets
        programmed = [entry for entry in entries if _is_programmed(entry)]

        is_own = _is_chosen(unit.key, namespaces)
        if not is_own:
            programmed = [entry for entry in programmed if entry.record_set_namespace in namespaces]
        if is_own or programmed:
            found.append(Remainder(unit.key, unit.spec.zone.domain_name, _read_zone_data(unit), len(programmed)))
    return found


def _is_chosen(key: ObjectKey, namespaces: Namespaces) -> bool:
    return not namespaces or key.namespace in namespaces


def _read_zone_data(unit: ZoneUnit) -> JsonObject:
    """Return what identifies a zone at its provider. Not every provider publishes data, so the state may have to do."""
    public = unit.status.zone.provider if unit.status.zone is not None else None
    if public is not None and public.data:
        return public.data
    state = unit.status.provider.state if unit.status.provider is not None else None
    zone_id = state.get("hostedZoneID") if state else None
    return {"zoneID": zone_id} if zone_id else {}


def _waiting_warnings(units: Sequence[ZoneUnit], slices: Sequence[ZoneUnitSlice], namespaces: Namespaces) -> list[str]:
    """Return warnings about records that still wait for deletion, which users believe to be deleted."""
    names = defaultdict[ObjectKey, list[str]](list)
    ledgers: list[ZoneUnit | ZoneUnitSlice] = [*units, *slices]
    for ledger in ledgers:
        key = ledger.key if isinstance(ledger, ZoneUnit) else ledger.unit_key
        gone = {status.key for status in ledger.status.record_sets if status.deletion_completed}
        waiting = (item for item in ledger.spec.record_sets if item.is_delayed and item.key not in gone)
        names[key] += (f"{item.name} {item.type}" for item in waiting)
    return [
        f"in Zone {key}, these records of deleted RecordSets stay at the provider too: {', '.join(sorted(set(found)))}"
        for key, found in sorted(names.items())
        if found and _is_chosen(key, namespaces)
    ]


def _warn_of_role_records(units: Sequence[ZoneUnit], namespaces: Namespaces) -> list[str]:
    """Return warnings about the TXT records of `spec.activePassive`, which no RecordSet explains."""
    warnings = []
    for unit in sorted(units, key=lambda unit: unit.key):
        spec = unit.spec.zone.active_passive
        if spec is None or not _is_chosen(unit.key, namespaces):
            continue
        text = f"in Zone {unit.key}, the TXT record {ACTIVE_RECORD_PREFIX}{spec.group} stays at the provider too"
        if spec.is_automatic:
            text += (
                f", and so do the receipts in {RECEIPT_PAGE_PREFIX}*. With them, a cluster of the same name takes the "
                "records over without a question"
            )
        warnings.append(f"{text}. Delete such TXT records once no cluster has this Zone")
    return warnings


def _is_programmed(status: RecordSetItemStatus) -> bool:
    return status.provider is not None and bool(status.provider.state) and not status.deletion_completed


async def listed(
    client: Kubernetes, resource: ResourceType, namespaces: Namespaces, *, metadata_only: bool
) -> list[RawObject]:
    """Return all objects of a kind in these namespaces; none if the kind is not installed."""
    found: list[RawObject] = []
    for namespace in namespaces or ("",):
        found += await _pages(client, resource, namespace, metadata_only=metadata_only)
    return found


async def _pages(client: Kubernetes, resource: ResourceType, namespace: str, *, metadata_only: bool) -> list[RawObject]:
    found: list[RawObject] = []
    token = ""
    while True:
        try:
            page = await client.list_page(
                resource, namespace=namespace, continue_token=token, metadata_only=metadata_only
            )
        except NotFoundError:
            return []
        found.extend(page.items)
        token = page.continue_token
        if not token:
            return found


def parsed[T: KubernetesObject](model: type[T], found: Iterable[RawObject]) -> tuple[list[T], list[ObjectKey]]:
    """Return the objects that fit their model, and the keys of the others."""
    objects, unreadable = list[T](), list[ObjectKey]()
    for listed_object in found:
        try:
            objects.append(model.model_validate_json(listed_object.raw))
        except ValidationError:
            unreadable.append(listed_object.key)
    return objects, unreadable


async def survey(client: Kubernetes, namespaces: Namespaces, discover: Discovery) -> Survey:
    """Find the objects with dnsapi's finalizers in these namespaces, and the data that stays at the providers."""
    found = Survey()
    objects: list[Held] = []
    for resource in RELEASED:
        objects += await _with_finalizers(client, resource, namespaces)

    try:
        units, slices = await _ledgers(client, ())
    except ForbiddenError:  # without the right to list all, show what these namespaces have
        units, slices = await _ledgers(client, namespaces)

    classes = await listed(client, ZONE_CLASSES, namespaces, metadata_only=False)
    known = known_providers(await _providers(client, found), (*units, *classes))
    for resource in await _identity_kinds(known, discover, found):
        try:
            objects += await _with_finalizers(client, resource, namespaces)
        except ForbiddenError:
            found.unread.append(f"you may not list {resource.plural}.{resource.group}, so they keep their finalizers")

    _add_blocked(found, objects, CORE_FINALIZERS | known.finalizers)
    _add_remainders(found, units, slices, namespaces)
    return found


def _add_blocked(found: Survey, objects: Iterable[Held], ours: frozenset[str]) -> None:
    """Add the objects that have one of our finalizers. Warn of other finalizers that look like a provider's."""
    foreign: set[str] = set()
    for held in objects:
        staying = tuple(name for name in held.others if name not in ours)
        foreign.update(staying)
        if not ours.isdisjoint(held.others):
            found.blocked.append(replace(held, others=staying))
    for name in sorted(foreign):
        if name.endswith(ENDINGS):
            found.warnings.append(
                f"the finalizer {name} stays. If it is a provider's, apply that Provider object and release again"
            )


def _add_remainders(
    found: Survey, raw_units: Iterable[RawObject], raw_slices: Iterable[RawObject], namespaces: Namespaces
) -> None:
    """Add what the ledgers leave at the providers, and a row for each ledger object that cannot be read."""
    units, unreadable_units = parsed(ZoneUnit, raw_units)
    slices, unreadable_slices = parsed(ZoneUnitSlice, raw_slices)
    found.warnings.extend(_waiting_warnings(units, slices, namespaces))
    found.warnings.extend(_warn_of_role_records(units, namespaces))
    found.left.extend(find_remainders(units, slices, namespaces))
    for key in (*unreadable_units, *unreadable_slices):
        if _is_chosen(key, namespaces):
            found.left.append(Remainder(key, UNREADABLE, {}, 0))


async def _with_finalizers(client: Kubernetes, resource: ResourceType, namespaces: Namespaces) -> list[Held]:
    """Return the objects that have any finalizer, by key. All their finalizers count as `others` for now."""
    objects, _ = parsed(PartialObject, await listed(client, resource, namespaces, metadata_only=True))
    return [
        Held(resource, partial.key, partial.metadata.resource_version, tuple(partial.metadata.finalizers))
        for partial in sorted(objects, key=lambda partial: partial.key)
        if partial.metadata.finalizers
    ]


async def _providers(client: Kubernetes, found: Survey) -> list[RawObject]:
    try:
        return await listed(client, PROVIDERS, (), metadata_only=False)
    except ForbiddenError:
        found.warnings.append(
            "you may not list Providers, so external providers are found only through ZoneClasses and ZoneUnits"
        )
        return []


async def _identity_kinds(known: KnownProviders, discover: Discovery, found: Survey) -> list[ResourceType]:
    resources = list(BUILT_IN_KINDS)
    for group, kinds in sorted(known.identities.items()):
        try:
            resources += [resource for resource in await discover(group) if not kinds or resource.kind in kinds]
        except (ForbiddenError, UnavailableError) as error:
            found.unread.append(f"the kinds of {group} are not known, so they keep their finalizers: {describe(error)}")
    return resources


async def _ledgers(client: Kubernetes, namespaces: Namespaces) -> tuple[list[RawObject], list[RawObject]]:
    units = await listed(client, ZONE_UNITS, namespaces, metadata_only=False)
    return units, await listed(client, ZONE_UNIT_SLICES, namespaces, metadata_only=False)
