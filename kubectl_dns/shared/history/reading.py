"""Finds the Zones that a question is about, and reads their histories."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from difflib import get_close_matches

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims, unclaimed
from kubectl_dns.objects.models import RecordSet, Zone, ZoneGrant
from kubectl_dns.objects.reading import (
    find_readable,
    index_by_key,
    list_all_or_own_namespace,
    list_objects,
    list_readable,
    list_requested,
    make_list_path,
)
from kubectl_dns.shared.history.writes import History, Subject, ZoneHistory
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, RequestError
from libdnsapi.api.dns.history_pages import history_selector
from libdnsapi.api.domains import is_subdomain
from libdnsapi.api.meta import ObjectKey

_ZONES_AT_ONCE = 8
"""A history can have megabytes, which the API server holds until we have read them."""


@dataclass(frozen=True, slots=True)
class Histories:
    """The histories that may be read, and the Zones whose history may not."""

    readable: list[History]
    forbidden: list[ObjectKey]
    home: str
    """The namespace that the user asks about."""
    own: unclaimed.Visible
    """Its waiting deletions, from its ZoneGrants."""


def subject_of(text: str, namespace: str) -> Subject:
    """Read NAME: a full DNS name, or a RecordSet as [rset/][NAMESPACE/]OBJECT."""
    rest = typed_names.without_kind("recordsets", text)
    name = ""
    if rest == text and "." in text:
        with suppress(CommandError):  # it can still be the name of an object
            name = typed_names.dns_name(text)
    return Subject(name, claims.parse_key(rest, namespace))


def read_histories(
    cluster: Cluster, subject: Subject, zone: str, namespace: str, *, exact: bool = True, everywhere: bool = False
) -> Histories:
    """Read the history of the Zone that --zone names, or of every Zone that may have the requested records.

    Without `exact`, the API server answers from its cache. For a full history that takes a ninth of its time.
    `everywhere` adds all Zones that may be read, because a namespace can have deleted its last RecordSet in one.
    """
    home = _choose_home(subject, namespace)
    with cluster.read_ahead(make_list_path(Zone), make_list_path(Zone, namespace), make_list_path(ZoneGrant, home)):
        listed, is_whole = list_all_or_own_namespace(cluster, Zone, namespace)
        found = Histories([], [], home, unclaimed.read_from_grants(cluster, home))
    zones = index_by_key(listed)

    if zone:
        # A tenant knows domains only from their own RecordSets.
        own = [] if zones else list_readable(cluster, RecordSet, [namespace])
        keys = {typed_names.find_zone(cluster, zone, namespace, listed=own)}
    else:
        keys = _find_candidates(cluster, subject, zones, found, is_whole=is_whole)
        if everywhere:
            keys.update(zones)

    for key, pages in _read_pages_of_zones(cluster, sorted(keys), exact=exact):
        if pages is None:
            found.forbidden.append(key)
            continue
        history = History(key, zones.get(key) or find_readable(cluster, Zone, key), pages)
        if zone and history.zone is None and not pages:
            raise _make_unknown_zone_error(key, zones)
        found.readable.append(history)
    return found


def _choose_home(subject: Subject, namespace: str) -> str:
    if subject.namespace:
        return subject.namespace
    if subject.owner and not subject.name:
        return subject.owner.namespace
    return namespace


def _make_unknown_zone_error(key: ObjectKey, zones: Mapping[ObjectKey, Zone]) -> CommandError:
    similar = get_close_matches(str(key), [str(other) for other in zones], n=1)
    listing = spell_dns("zones", all_namespaces=True)
    hint = f"Did you mean {similar[0]}?" if similar else f"To list the Zones: {listing}"
    return CommandError(f"there is no Zone {key}, and no history of it", hint)


def _find_candidates(
    cluster: Cluster, subject: Subject, zones: Mapping[ObjectKey, Zone], found: Histories, *, is_whole: bool
) -> set[ObjectKey]:
    """Return the Zones that may have the subject's records. `is_whole`: `zones` are all Zones of the cluster."""
    if subject.is_everything:
        return {zone.key for zone in list_requested(cluster, Zone, "")}
    above = {key for key, zone in zones.items() if is_subdomain(subject.name, zone.spec.domain_name)}
    if above and is_whole:
        return above

    namespaces = {found.home}
    if subject.owner:
        namespaces.add(subject.owner.namespace)
    own = [*list_readable(cluster, RecordSet, sorted(namespaces)), *found.own.records]
    used = {claim.zone_key for claim in own if subject.has_claim(claim)}
    if subject.namespace:
        return used | {key for key in zones if key.namespace == found.home}
    return (above | used) or set(zones)  # a deleted RecordSet can have been in any Zone


def _read_pages_of_zones(
    cluster: Cluster, keys: Sequence[ObjectKey], *, exact: bool
) -> Iterator[tuple[ObjectKey, list[ZoneHistory] | None]]:
    """Yield each Zone with its pages, or with None if they may not be read."""
    for start in range(0, len(keys), _ZONES_AT_ONCE):
        batch = keys[start : start + _ZONES_AT_ONCE]
        paths = [make_list_path(ZoneHistory, key.namespace, history_selector(key.name), exact=exact) for key in batch]
        with cluster.read_ahead(*paths):
            found = {key: _read_pages(cluster, key, exact=exact) for key in batch}
        yield from found.items()


def _read_pages(cluster: Cluster, key: ObjectKey, *, exact: bool) -> list[ZoneHistory] | None:
    try:
        return list_objects(cluster, ZoneHistory, key.namespace, history_selector(key.name), exact=exact)
    except RequestError as error:
        if error.status == NOT_FOUND:
            raise CommandError("this cluster keeps no history", "Upgrade the charts dnsapi-crds and dnsapi.") from error
        if error.status != FORBIDDEN:
            raise
    return None
