"""Finds what an argument of `explain` is about: RecordSets, and the requests of source objects."""

import ipaddress
from collections import defaultdict
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cached_property

from kubectl_dns.commands.explain.sources import gateways, served
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.source_kinds import CERTIFICATE, GATEWAY, KINDS, Request, Source, SourceName, token_name
from kubectl_dns.shared.diagnosis.groups import Group, groups
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.sources import acme, marks
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.meta import ObjectKey


@dataclass(frozen=True)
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
    named: ObjectKey | None = None
    """The RecordSet that the argument means. It is explained even if another one has its name."""

    @property
    def unserved(self) -> list[Request]:
        """The requests that have no RecordSet."""
        return [request for request in self.requests if not self.find_serving(request)]

    @cached_property
    def _found_by_name(self) -> dict[str, list[Pair]]:
        return _group_by_name(self.found)

    @cached_property
    def _requests_by_name(self) -> dict[str, list[Request]]:
        return _group_requests(self.requests)

    def find_requests(self, name: str) -> Sequence[Request]:
        """Return the requests for a name. An object can have tens of thousands of others."""
        return self._requests_by_name.get(name, ())

    def find_serving(self, request: Request) -> list[Pair]:
        """Return the RecordSets that have the name and type of a request, whoever they were made for."""
        return [pair for pair in self._found_by_name.get(request.name, ()) if served.serves(pair.record, request)]

    def has_own_record(self, request: Request) -> bool:
        """Return True if a RecordSet at a request's name was made for it."""
        return any(marks.is_made_for(claim, request) for claim, _ in self.find_serving(request))

    def without_foreign_records(self, requests: Sequence[Request]) -> Subject:
        """Leave out these requests, and the RecordSets that others have in their place."""
        lost = _group_requests(requests)
        found = []
        for pair in self.found:
            if not any(served.serves(pair.record, request) for request in lost.get(pair.record.name, ())):
                found.append(pair)
        kept = [request for request in self.requests if request not in lost.get(request.name, ())]
        return replace(self, found=found, requests=kept)

    @property
    def groups(self) -> list[Group]:
        """The RecordSets by name, Zone and type."""
        if not self.is_object:
            return groups(self.found, self.named)
        found = []
        for at_name in self._found_by_name.values():
            found += groups(at_name, self.named)
        return found


def find_named_source(text: str, view: View) -> Source | None:
    """Return the object of an argument such as `ingress/shop`. A RecordSet in a namespace `ingress` has priority."""
    before, slash, after = text.partition("/")
    kinds = [kind for kind in (*KINDS, GATEWAY) if slash and kind.is_called(before)]
    if not kinds or _find_owned(ObjectKey(before, after), view):
        return None

    # Istio and the Gateway API both have Gateways.
    reader = view.context.reader
    key = claims.parse_key(after, view.namespace)
    for kind in kinds[:-1]:
        if reader.named_object(kind.group, kind.resource, key):
            return reader.named(kind, after, view.namespace)
    served_kinds = [kind for kind in kinds if reader.serves(kind)]
    return reader.named((served_kinds or kinds)[-1], after, view.namespace)


def find_by_gateway(gateway: Source, type_: str, view: View) -> Subject:
    """Return the RecordSets at the names that a Gateway of the Gateway API mentions. Other objects ask for them."""
    names = gateways.list_names(gateway)
    found = _drop_copies(_keep_type(_find_at_names(names, view), type_))
    return Subject(next(iter(names), ""), found, (), is_object=True)


def find_by_source(source: Source, type_: str, view: View) -> Subject:
    """Return an object's RecordSets, and for its other names those that exist instead."""
    all_requests = view.context.requests([source])
    requests = [request for request in all_requests if not type_ or request.fits(type_)]
    own = _keep_type(view.keep_chosen(view.index.find_made_for(source.key)), type_)
    foreign = _find_foreign(source, Subject("", own, requests).unserved, view)
    found = _drop_copies([*own, *foreign])

    if not found and not requests:
        if all_requests:
            raise CommandError(f"{source.key} asks for no {type_} record")
        return Subject("", found, [Request(source, "")], is_object=True)
    name = requests[0].name if requests else found[0].record.name
    return Subject(name, found, requests, is_object=True, named=_find_replacement(requests, own))


def _find_foreign(source: Source, unserved: Sequence[Request], view: View) -> list[Pair]:
    """Return the RecordSets that were not made for an object, but have a name and type that it asks for."""
    by_name = _group_requests(unserved)
    foreign = []
    for pair in _find_at_names(by_name, view):
        claim, record = pair
        is_asked_for = any(request.fits(record.type) for request in by_name.get(record.name, ()))
        if is_asked_for and source.key not in marks.contributors(claim):
            foreign.append(pair)
    return foreign


def _find_replacement(requests: Sequence[Request], own: Sequence[Pair]) -> ObjectKey | None:
    """Return the RecordSet that an object asks for, if its RecordSet with an earlier set identifier has the name."""
    own_by_name = _group_by_name(own)
    for request in requests:
        if request.outcome is None:
            continue
        asked = {record_set.key for record_set in request.outcome.stored}
        for group in groups(own_by_name.get(request.name, ())):
            waiting = [record.owner for record in group.others if record.owner in asked]
            if waiting and group.first.owner not in asked:
                return waiting[0]
    return None


def find_by_name(text: str, type_: str, view: View) -> Subject:
    """Return the RecordSets and requests at a name."""
    name, named = resolve_name(text, view)
    found = _keep_type(_find_possibly_at(name, view), type_)
    if named:
        found = [pair for pair in found if pair.record.zone == named.zone]
    found = _drop_copies(found)

    asking = _list_requests(name, found, view)
    requests = []
    certificates = []
    for request in asking:
        is_token = request.source.kind is CERTIFICATE and request.name == token_name(name)
        if is_token and not acme.is_issued(request):
            certificates.append(request.source.key)
        if request.name == name and (not type_ or request.fits(type_)):
            requests.append(request)
    if named is None:
        return Subject(name, found, requests, certificates=certificates)

    of_found = []
    for request in requests:
        if any(served.serves(record, request) for _, record in found):
            of_found.append(request)
    return Subject(name, found, of_found, is_object=True, certificates=certificates, named=named.owner)


def _list_requests(name: str, found: Sequence[Pair], view: View) -> list[Request]:
    """Return the requests of the objects that may ask for a name. Only for a new name are all namespaces searched."""
    made = [record for claim, record in found if marks.contributors(claim)]
    home = made[0].owner.namespace if made else view.namespace
    is_new = not any(record.has_full_name and not record.unclaimed for _, record in found)
    sources = view.context.sources(home, everywhere=view.whole and is_new)
    # Only the objects of the namespace that has the name show whether its record is still wanted.
    holder = next((record.owner.namespace for record in made if record.is_published), home)
    if holder != home:
        sources += view.context.sources(holder)
    requests = view.context.requests(sources, name)
    if requests or is_new or view.namespace in (home, holder):
        return requests
    # The record has outlasted its objects, so an object of the user's namespace may be the only one that asks.
    return view.context.requests(view.context.sources(view.namespace), name)


def resolve_name(text: str, view: View) -> tuple[str, ClaimedRecord | None]:
    """Return the full name that is asked for, and the RecordSet if one is named."""
    with suppress(ValueError):
        return ipaddress.ip_address(text).reverse_pointer, None
    rest = typed_names.without_kind("recordsets", text)
    owner = claims.parse_key(rest, view.namespace)
    is_plain_dns_name = "." in text and "/" not in text
    record = None if is_plain_dns_name else _find_owned(owner, view)

    if rest == text:
        name = typed_names.dns_name(text)
        # A name with dots is a DNS name first, even with a slash (RFC 2317).
        if "." in text:
            is_object = "/" in text and record is not None and not _find_possibly_at(name, view)
        else:
            is_object = "/" in text or record is not None
        if not is_object:
            return name, None
    if record is None:
        raise CommandError(f"there is no RecordSet {owner.namespace}/{owner.name} that you may read")
    return record.name, record


def _find_owned(owner: ObjectKey, view: View) -> ClaimedRecord | None:
    owned = view.keep_chosen(view.index.find_owned(owner))
    return owned[0].record if owned else None


def _find_at_names(names: Iterable[str], view: View) -> list[Pair]:
    return view.keep_chosen(view.index.find_at(*names))


def _find_possibly_at(wanted: str, view: View) -> list[Pair]:
    return view.keep_chosen(view.index.find_possibly_at(wanted))


def _keep_type(pairs: Sequence[Pair], type_: str) -> list[Pair]:
    return [pair for pair in pairs if type_ in ("", pair.record.type)]


def _drop_copies(pairs: Sequence[Pair]) -> list[Pair]:
    """Leave out the copies of names that another Zone explains."""
    written_in = defaultdict[str, set[ObjectKey]](set)
    for _, record in pairs:
        if not record.is_copy:
            written_in[record.name].add(record.zone)

    kept = []
    for pair in pairs:
        other_zones = written_in[pair.record.name] - {pair.record.zone}
        if not (pair.record.is_copy and other_zones):
            kept.append(pair)
    return kept


def _group_requests(requests: Sequence[Request]) -> dict[str, list[Request]]:
    by_name: dict[str, list[Request]] = {}
    for request in requests:
        by_name.setdefault(request.name, []).append(request)
    return by_name


def _group_by_name(pairs: Sequence[Pair]) -> dict[str, list[Pair]]:
    found: dict[str, list[Pair]] = {}
    for pair in sorted(pairs, key=lambda pair: pair.record.name):
        found.setdefault(pair.record.name, []).append(pair)
    return found
