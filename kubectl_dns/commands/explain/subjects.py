"""Finds what an argument of `explain` is about: RecordSets, and the requests of source objects."""

import ipaddress
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from kubectl_dns.commands.explain.sources import gateways, served
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import ZoneKey
from kubectl_dns.objects.source_kinds import CERTIFICATE, GATEWAY, KINDS, Request, Source, SourceName, token_name
from kubectl_dns.shared.diagnosis.groups import Group, Pair, groups
from kubectl_dns.shared.diagnosis.sources import acme as certificates
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.shared.diagnosis.surroundings import Surroundings
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.errors import CommandError


@dataclass(frozen=True, slots=True)
class Subject:
    """The RecordSets and requests to explain."""

    name: str
    """The full name. For a source object, its first one or ""."""
    found: Sequence[Pair]
    requests: Sequence[Request]
    is_object: bool = False
    """True if the argument names a RecordSet or a source object."""
    certificates: Sequence[SourceName] = ()
    """The Certificates for this name that are not issued. They ask for another name, that of their token."""
    named: ZoneKey | None = None
    """The RecordSet that the argument means. It is explained even if another one has its name."""

    @property
    def unserved(self) -> list[Request]:
        """The requests that have no RecordSet."""
        named = _by_name(self.found)
        return [
            one for one in self.requests if not any(served.serves(each, one) for _, each in named.get(one.name, ()))
        ]

    def has_own_record(self, request: Request) -> bool:
        """Return True if a RecordSet at a request's name was made for it."""
        return any(served.serves(record, request) and marks.is_made_for(claim, request) for claim, record in self.found)

    def without_foreign_records(self, requests: Sequence[Request]) -> "Subject":
        """Leave out these requests, and the RecordSets that others have in their place."""
        found = [pair for pair in self.found if not any(served.serves(pair[1], request) for request in requests)]
        return replace(self, found=found, requests=[request for request in self.requests if request not in requests])

    @property
    def groups(self) -> list[Group]:
        """The RecordSets by name, Zone and type."""
        parts = _by_name(self.found).values() if self.is_object else [self.found]
        return [group for part in parts for group in groups(part, self.named)]


def named_source(text: str, namespace: str, pairs: Sequence[Pair], reader: SourceReader) -> Source | None:
    """Return the object of an argument such as `ingress/shop`. A RecordSet in a namespace `ingress` has priority."""
    before, slash, after = text.partition("/")
    kinds = [kind for kind in (*KINDS, GATEWAY) if slash and kind.is_called(before)]
    if not kinds or any(record.owner == (before, after) for _, record in pairs):
        return None
    # Istio and the Gateway API both have Gateways.
    key = claims.named(after, namespace)
    for kind in kinds[:-1]:
        if reader.named_object(kind.group, kind.resource, key):
            return reader.named(kind, after, namespace)
    served_kinds = [kind for kind in kinds if reader.serves(kind)]
    return reader.named((served_kinds or kinds)[-1], after, namespace)


def of_gateway(gateway: Source, type_: str, pairs: Sequence[Pair]) -> Subject:
    """Return the RecordSets at the names that a Gateway of the Gateway API mentions. Other objects ask for them."""
    names = gateways.list_names(gateway)
    found = _once([pair for pair in pairs if pair[1].name in names and type_ in ("", pair[1].type)])
    return Subject(next(iter(names), ""), found, (), is_object=True)


def of_source(source: Source, type_: str, pairs: Sequence[Pair], around: Surroundings) -> Subject:
    """Return an object's RecordSets, and for its other names those that exist instead."""
    every = around.requests([source])
    requests = [one for one in every if not type_ or one.fits(type_)]
    found = [pair for pair in pairs if source.key in marks.contributors(pair[0]) and type_ in ("", pair[1].type)]
    replacement = _find_replacement(requests, found)
    names = {one.name for one in requests}
    near = [pair for pair in pairs if pair[1].name in names and source.key not in marks.contributors(pair[0])]
    left = Subject("", found, requests).unserved
    found += [pair for pair in near if any(one.name == pair[1].name and one.fits(pair[1].type) for one in left)]
    found = _once(found)
    if not found and not requests:
        if every:
            raise CommandError(f"{source.key} asks for no {type_} record")
        requests = [Request(source, "")]
    name = requests[0].name if requests else found[0][1].name
    return Subject(name, found, requests, is_object=True, named=replacement)


def _find_replacement(requests: Sequence[Request], own: Sequence[Pair]) -> ZoneKey | None:
    """Return the RecordSet that an object asks for, if its RecordSet with an earlier set identifier has the name."""
    own_by_name = _by_name(own)
    for request in requests:
        if request.outcome is None:
            continue
        asked = {record_set.key for record_set in request.outcome.stored}
        for group in groups(own_by_name.get(request.name, ())):
            waiting = [record.owner for record in group.others if record.owner in asked]
            if waiting and group.first.owner not in asked:
                return waiting[0]
    return None


def of_name(
    text: str, type_: str, namespace: str, pairs: Sequence[Pair], around: Surroundings, *, whole: bool
) -> Subject:
    """Return the RecordSets and requests at a name. `whole` says that the user may read all namespaces."""
    wanted, named = full_name(text, namespace, pairs)
    own = named.zone if named else None
    found = [(c, one) for c, one in pairs if _is(one, wanted) and type_ in ("", one.type) and own in (None, one.zone)]
    found = _once(found)
    home = next((record.owner[0] for claim, record in found if marks.contributors(claim)), namespace)
    is_new = not any(record.has_full_name and not record.unclaimed for _, record in found)
    asking = around.requests(around.sources(home, everywhere=whole and is_new), wanted)
    tokens = (one for one in asking if one.source.kind is CERTIFICATE and one.name == token_name(wanted))
    pending = [one.source.key for one in tokens if not certificates.is_issued(one)]
    requests = [one for one in asking if one.name == wanted and (not type_ or one.fits(type_))]
    if own is not None:
        requests = [one for one in requests if any(served.serves(record, one) for _, record in found)]
    return Subject(wanted, found, requests, own is not None, pending, named.owner if named else None)


def full_name(name: str, namespace: str, pairs: Sequence[Pair]) -> tuple[str, ClaimedRecord | None]:
    """Return the full name that is asked for, and the RecordSet if one is named."""
    with suppress(ValueError):
        return ipaddress.ip_address(name).reverse_pointer, None
    rest = typed_names.without_kind("recordsets", name)
    owner = claims.named(rest, namespace)
    found = next((record for _, record in pairs if record.owner == owner), None)
    if rest == name:
        wanted = typed_names.dns_name(name)
        # A name with dots is a DNS name first, even with a slash (RFC 2317).
        if found is None:
            is_object = "/" in name and "." not in name
        else:
            is_object = "." not in name or ("/" in name and not any(_is(one, wanted) for _, one in pairs))
        if not is_object:
            return wanted, None
    if found is None:
        raise CommandError(f"there is no RecordSet {'/'.join(owner)} that you may read")
    return found.name, found


def known_part(name: str) -> str:
    """Return a record's name without the Zone that stands in for an unknown domain."""
    return name.partition(".[")[0]


def _once(pairs: Sequence[Pair]) -> list[Pair]:
    """Leave out the copies of names that another Zone explains."""
    written = {(one.name, one.zone) for _, one in pairs if not one.is_copy}
    return [
        (claim, one)
        for claim, one in pairs
        if not (one.is_copy and any(name == one.name and zone != one.zone for name, zone in written))
    ]


def _by_name(pairs: Sequence[Pair]) -> dict[str, list[Pair]]:
    found: dict[str, list[Pair]] = {}
    for pair in sorted(pairs, key=lambda pair: pair[1].name):
        found.setdefault(pair[1].name, []).append(pair)
    return found


def _is(record: ClaimedRecord, wanted: str) -> bool:
    """Return True if a record has this full name. If the record's domain is unknown, compare its relative name."""
    return record.name == wanted or (not record.has_full_name and wanted.startswith(f"{known_part(record.name)}."))
