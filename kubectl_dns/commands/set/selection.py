"""Finds the RecordSet that `set` edits, or says why there is none."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims, followers
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.edits import placement, submission, values
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.dns import _rdata

USAGE = "Write NAME TYPE VALUE..., or rset/OBJECT VALUE... To change only the TTL, give --ttl and no value."
SHOWN = 10
"""The maximum number of RecordSets in a message."""


@dataclass(frozen=True, slots=True)
class Request:
    """What the user typed. A missing option is ""."""

    namespace: str
    name: str
    """A full DNS name, or the name of a RecordSet if `by_object`."""
    by_object: bool
    type: str
    values: Sequence[str]
    ttl: str
    zone: str
    mode: Literal["replace", "add", "remove"] = "replace"


class AbsentError(Exception):
    """The namespace has no RecordSet to add the values to, so it needs a new one."""


def read(name: str, words: Sequence[str], namespace: str, ttl: str, zone: str) -> Request:
    """Parse the arguments. The type is optional after rset/OBJECT, because the object has only one."""
    rest = typed_names.without_kind("recordsets", name)
    type_, given = (words[0].upper(), words[1:]) if words and words[0].upper() in _rdata.TYPES else ("", words)
    if by_object := rest != name:
        namespace, name = claims.named(rest, namespace)
        if not (namespace and name):
            raise CommandError(f"rset/{rest} names no RecordSet", USAGE)
    elif type_:
        name = values.full_name(name)
    else:
        wrong = f"{words[0][:80]} is not a supported record type" if words else "the record type is missing"
        raise CommandError(wrong, USAGE)
    if not (given or ttl):
        raise CommandError("there is nothing to change", USAGE)
    return Request(namespace, name, by_object, type_, given, ttl, zone)


def find(cluster: Cluster, request: Request) -> tuple[Document, ClaimedRecord]:
    """Return the one RecordSet that the user means, and its summary. Raises CommandError or AbsentError."""
    listed = [_named(cluster, request)] if request.by_object else cluster.list("recordsets", request.namespace)
    unnamed = (one for one in listed if "fqdn" not in (one.get("status") or {}))
    domains = claims.known_domains(cluster, claims.zones_of(cluster, unnamed).values(), listed)
    stored = {claims.key_of(one): one for one in listed}
    at_name = [one for one in claims.records(listed, domains) if request.by_object or one.name == request.name]
    fitting = [one for one in at_name if request.type in {"", one.type} and _is_in(one, request.zone)]
    if not fitting and request.mode == "add" and not request.by_object:
        raise AbsentError
    if not fitting:
        raise _missing(cluster, request, at_name, listed)
    fitting = [one for one in fitting if not one.is_copy] or fitting[:1]
    fitting = [one for one in fitting if not one.deleted] or fitting[:1]
    record = _only(request, typed_names.outside_followers(cluster, fitting), stored)
    followers.refuse_copy(stored[record.owner], "Edit")
    for one in (one for one in fitting if one.zone != record.zone):
        output.say(f"Warning: the follower {'/'.join(one.zone)} keeps the values of rset/{one.owner[1]}.")
    if record.deleted:
        back = f"To get the record back: {spell_dns('undo', record.name, namespace=request.namespace)}"
        raise _no(f"RecordSet {'/'.join(record.owner)} is being deleted, so an edit has no effect", back)
    return stored[record.owner], record


def _named(cluster: Cluster, request: Request) -> Document:
    if claim := cluster.find("recordsets", (request.namespace, request.name)):
        return claim
    listing = f"To list the RecordSets: {spell_kubectl('get', 'rset', '--namespace', request.namespace)}"
    raise _no(f"RecordSet {request.namespace}/{request.name} does not exist", listing)


def _is_in(record: ClaimedRecord, zone: str) -> bool:
    return zone in {"", record.zone[1], "/".join(record.zone)}


def _only(request: Request, fitting: Sequence[ClaimedRecord], stored: dict[claims.ZoneKey, Document]) -> ClaimedRecord:
    """Return the only RecordSet. Of several that compete for the same record, that is the one that has it."""
    owners = [one for one in fitting if claims.has_name(stored[one.owner])]
    if len(owners) == 1 and len({(one.zone, one.set_identifier) for one in fitting}) == 1:
        return owners[0]
    if len(fitting) > 1:
        message = f"{len(fitting)} RecordSets have {request.name} {request.type}; write one in place of the name:"
        raise CommandError(message, *map(_line, fitting[:SHOWN]))
    return fitting[0]


def _line(record: ClaimedRecord) -> str:
    return f"  rset/{record.owner[1]}  {record.title}  {record.shown[:80]}  in Zone {'/'.join(record.zone)}"


def _missing(
    cluster: Cluster, request: Request, at_name: Sequence[ClaimedRecord], listed: Sequence[Document]
) -> CommandError:
    """Return the error for a record that the namespace does not have."""
    others = ["It has:", *map(_line, at_name[:SHOWN])] if at_name else []
    wanted = f"{request.name} {request.type}".strip() + (f" in Zone {request.zone}" if request.zone else "")
    if request.by_object:
        return _no(f"no RecordSet matches {wanted}. Its type and Zone cannot be changed", *others)
    message = f"namespace {request.namespace} has no RecordSet for {wanted}"
    if request.mode == "remove":
        return _no(message, *others, *_elsewhere(cluster, request))
    types = {one.type for one in at_name if _is_in(one, request.zone) and not one.deleted}
    if types and "CNAME" in {request.type, *types}:
        replace = "A CNAME cannot share its name, and a type cannot be changed. To replace the record, apply a new"
        return _no(message, *others, f"{replace} RecordSet, then delete the old one.")
    return _no(message, *others, *(_elsewhere(cluster, request) or _how_to_create(cluster, request, listed)))


def _elsewhere(cluster: Cluster, request: Request) -> list[str]:
    """Name the RecordSets of other namespaces that have the record, if the user may list them."""
    found = claims.records(claims.readable(cluster, "recordsets", [""]), {})
    fitting = (one for one in found if (one.name, one.type) == (request.name, request.type) and not one.is_copy)
    owners = [one.owner for one in fitting if one.owner[0] != request.namespace and _is_in(one, request.zone)]
    return [f"RecordSet {space}/{name} has it. If that is yours, add --namespace {space}." for space, name in owners]


def _how_to_create(cluster: Cluster, request: Request, listed: Sequence[Document]) -> list[str]:
    """Return the command that creates the record, or why a dry run says that it would be refused."""
    options = placement.ZoneOptions(request.namespace, request.zone)
    try:
        place = placement.choose(request.name, options, placement.known_places(cluster, options, listed))
    except CommandError as error:
        return [f"Also, {error.message}", *error.hints]
    if reasons := submission.obstacles(cluster, request.name, request.type, request.namespace, place):
        return ["It cannot create one either:", *(f"  {one}" for one in reasons)]
    words = [request.name, request.type, *(request.values or ["VALUE"])]
    command = spell_dns("create", *words, ttl=request.ttl, zone=request.zone, namespace=request.namespace)
    return [f"To create it: {command}"]


def _no(message: str, *hints: str) -> CommandError:
    return CommandError(message, *hints, code=ExitCode.NO)
