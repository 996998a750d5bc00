"""Finds the Zones that a question is about, and reads their histories."""

from contextlib import suppress
from dataclasses import dataclass
from difflib import get_close_matches

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims, unclaimed
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.history.writes import History, Subject
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, RequestError
from libdnsapi.api._domains import is_subdomain
from libdnsapi.api.dns._history_pages import history_selector


@dataclass(frozen=True, slots=True)
class Histories:
    """The histories that may be read, and the Zones whose history may not."""

    readable: list[History]
    forbidden: list[ZoneKey]
    home: str
    """The namespace that the user asks about."""
    own: unclaimed.Visible
    """Its waiting deletions, from its ZoneGrants."""


def subject_of(text: str, namespace: str) -> Subject:
    """Read NAME: a full DNS name, or a RecordSet as [rset/][NAMESPACE/]OBJECT."""
    rest, name = typed_names.without_kind("recordsets", text), ""
    if rest == text and "." in text:
        with suppress(CommandError):  # it can still be the name of an object
            name = typed_names.dns_name(text)
    return Subject(name, claims.named(rest, namespace))


def read(
    cluster: Cluster, subject: Subject, zone: str, namespace: str, *, exact: bool = True, everywhere: bool = False
) -> Histories:
    """Read the history of the Zone that --zone names, or of every Zone that may have the requested records.

    Without `exact`, the API server answers from its cache. For a full history that takes a ninth of its time.
    `everywhere` adds all Zones that may be read, because a namespace can have deleted its last RecordSet in one.
    """
    known, whole = claims.widest(cluster, "zones", namespace)
    zones = {claims.key_of(one): one for one in known}
    home = subject.namespace or (subject.owner[0] if subject.owner and not subject.name else namespace)
    found = Histories([], [], home, unclaimed.of_grants(cluster, home))
    if zone:
        keys = [_named(cluster, zone, namespace, zones)]
    else:
        keys = sorted({*_candidates(cluster, subject, zones, found, whole=whole), *(zones if everywhere else ())})
    for key in keys:
        pages = _pages(cluster, key, exact=exact)
        if pages is None:
            found.forbidden.append(key)
        else:
            found.readable.append(History(key, zones.get(key) or claims.readable_zone(cluster, key), pages))
    if zone and any(one.zone is None and not one.pages for one in found.readable):
        typed = "/".join(keys[0])
        similar = get_close_matches(typed, ["/".join(key) for key in zones], n=1)
        listing = spell_dns("zones", all_namespaces=True)
        hint = f"Did you mean {similar[0]}?" if similar else f"To list the Zones: {listing}"
        raise CommandError(f"there is no Zone {typed}, and no history of it", hint)
    return found


def _named(cluster: Cluster, text: str, namespace: str, zones: dict[ZoneKey, Document]) -> ZoneKey:
    """Return the Zone of a name or domain. A tenant knows domains only from their own RecordSets."""
    own = [] if zones else claims.readable(cluster, "recordsets", [namespace])
    return typed_names.find_zone(cluster, text, namespace, listed=own)


def _candidates(
    cluster: Cluster, subject: Subject, zones: dict[ZoneKey, Document], found: Histories, *, whole: bool
) -> list[ZoneKey]:
    if subject == Subject():
        return sorted(map(claims.key_of, claims.requested(cluster, "zones", "")))
    above = [key for key, domain in claims.domains(zones.values()).items() if is_subdomain(subject.name, domain)]
    if above and whole:
        return above
    own = claims.readable(cluster, "recordsets", sorted({found.home, (subject.owner or [found.home])[0]}))
    own += found.own.records
    used = {claims.zone_of(one) for one in own if subject.has(full_name(one), claims.key_of(one))}
    if subject.namespace:
        return sorted(used | {key for key in zones if key[0] == found.home})
    return sorted({*above, *used} or zones)  # a deleted RecordSet can have been in any Zone


def full_name(claim: Document) -> str:
    """Return the full name of a RecordSet, or "" if no Zone has accepted it."""
    return str((claim.get("status") or {}).get("fqdn", ""))


def _pages(cluster: Cluster, key: ZoneKey, *, exact: bool) -> list[Document] | None:
    try:
        return cluster.list("zonehistories", key[0], selector=history_selector(key[1]), exact=exact)
    except RequestError as error:
        if error.status == NOT_FOUND:
            raise CommandError("this cluster keeps no history", "Upgrade the charts dnsapi-crds and dnsapi.") from error
        if error.status != FORBIDDEN:
            raise
    return None
