"""Finds the RecordSet that `set` edits, or says why there is none."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims, followers, reading
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.record_set_reader import RecordSetReader
from kubectl_dns.shared.edits import placement, submission, values
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns import rdata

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
    by_object = rest != name
    has_type = bool(words) and words[0].upper() in rdata.TYPES
    type_ = words[0].upper() if has_type else ""
    given = words[1:] if has_type else words
    if by_object:
        namespace, name = claims.parse_key(rest, namespace)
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


def find_record_set(cluster: Cluster, request: Request) -> tuple[RecordSet, ClaimedRecord]:
    """Return the one RecordSet that the user means, and its summary. Raises CommandError or AbsentError."""
    listed = [_get_named(cluster, request)] if request.by_object else _list_candidates(cluster, request)
    at_name = _describe_at_name(cluster, request, listed)
    fitting = [record for record in at_name if _has_type_and_zone(record, request)]
    if not fitting:
        if request.mode == "add" and not request.by_object:
            raise AbsentError
        raise _explain_missing(cluster, request, at_name, listed)

    stored = reading.index_by_key(listed)
    fitting = _prefer_editable(fitting)
    record = _choose_one(request, typed_names.outside_followers(cluster, fitting), stored)
    claim = stored[record.owner]
    followers.refuse_copy(claim, "Edit")
    for other in fitting:
        if other.zone != record.zone:
            output.say(f"Warning: the follower {other.zone} keeps the values of rset/{other.owner.name}.")
    if record.deleted:
        back = f"To get the record back: {spell_dns('undo', record.name, namespace=request.namespace)}"
        raise _refuse(f"RecordSet {record.owner} is being deleted, so an edit has no effect", back)
    return claim, record


def _get_named(cluster: Cluster, request: Request) -> RecordSet:
    if claim := reading.find_object(cluster, RecordSet, ObjectKey(request.namespace, request.name)):
        return claim
    listing = f"To list the RecordSets: {spell_kubectl('get', 'rset', '--namespace', request.namespace)}"
    raise _refuse(f"RecordSet {request.namespace}/{request.name} does not exist", listing)


def _list_candidates(cluster: Cluster, request: Request) -> list[RecordSet]:
    """Return the namespace's RecordSets. Of a long list, those at the name are enough if one of them fits."""
    reader = RecordSetReader(cluster, request.namespace)
    reader.fetch_first_page()
    reader.fetch_at([request.name])
    listed = [reading.read_stored(RecordSet, document) for document in reader.documents]
    if reader.is_complete:
        return listed

    # The domain of a RecordSet without a status may be known only from the other RecordSets of its Zone.
    are_all_named = all(claim.status.fqdn for claim in listed)
    at_name = claims.describe_records([claim for claim in listed if claim.status.fqdn == request.name], {})
    if are_all_named and any(_has_type_and_zone(record, request) for record in at_name):
        return listed
    # Only a whole list proves that a record is missing.
    return reading.list_objects(cluster, RecordSet, request.namespace)


def _describe_at_name(cluster: Cluster, request: Request, listed: Sequence[RecordSet]) -> list[ClaimedRecord]:
    """Return the records with the requested name, of any type and in any Zone."""
    unnamed = [claim for claim in listed if claim.status.fqdn is None]
    domains = claims.read_domains(cluster, claims.read_zones_of(cluster, unnamed).values(), listed)
    records = claims.describe_records(listed, domains)
    return [record for record in records if request.by_object or record.name == request.name]


def _has_type_and_zone(record: ClaimedRecord, request: Request) -> bool:
    return request.type in {"", record.type} and _is_in(record, request.zone)


def _is_in(record: ClaimedRecord, zone: str) -> bool:
    return zone in {"", record.zone.name, str(record.zone)}


def _prefer_editable(fitting: list[ClaimedRecord]) -> list[ClaimedRecord]:
    """Leave out copies and deleted RecordSets. If there are no others, one stays, so that the user learns why not."""
    originals = [record for record in fitting if not record.is_copy] or fitting[:1]
    return [record for record in originals if not record.deleted] or originals[:1]


def _choose_one(
    request: Request, fitting: Sequence[ClaimedRecord], stored: Mapping[ObjectKey, RecordSet]
) -> ClaimedRecord:
    """Return the only RecordSet. Of several that compete for the same record, that is the one that has it."""
    owners = [record for record in fitting if claims.has_name(stored[record.owner])]
    want_same_record = len({(record.zone, record.set_identifier) for record in fitting}) == 1
    if len(owners) == 1 and want_same_record:
        return owners[0]
    if len(fitting) > 1:
        message = f"{len(fitting)} RecordSets have {request.name} {request.type}; write one in place of the name:"
        raise CommandError(message, *map(_describe_choice, fitting[:SHOWN]))
    return fitting[0]


def _describe_choice(record: ClaimedRecord) -> str:
    return f"  rset/{record.owner.name}  {record.title}  {record.shown[:80]}  in Zone {record.zone}"


def _explain_missing(
    cluster: Cluster, request: Request, at_name: Sequence[ClaimedRecord], listed: Sequence[RecordSet]
) -> CommandError:
    """Return the error for a record that the namespace does not have."""
    others = ["It has:", *map(_describe_choice, at_name[:SHOWN])] if at_name else []
    wanted = f"{request.name} {request.type}".strip()
    if request.zone:
        wanted += f" in Zone {request.zone}"
    if request.by_object:
        return _refuse(f"no RecordSet matches {wanted}. Its type and Zone cannot be changed", *others)

    message = f"namespace {request.namespace} has no RecordSet for {wanted}"
    if request.mode == "remove":
        return _refuse(message, *others, *_name_other_namespaces(cluster, request))
    types = {record.type for record in at_name if _is_in(record, request.zone) and not record.deleted}
    if types and "CNAME" in {request.type, *types}:
        replace = "A CNAME cannot share its name, and a type cannot be changed. To replace the record, apply a new"
        return _refuse(message, *others, f"{replace} RecordSet, then delete the old one.")
    advice = _name_other_namespaces(cluster, request) or _advise_creating(cluster, request, listed)
    return _refuse(message, *others, *advice)


def _name_other_namespaces(cluster: Cluster, request: Request) -> list[str]:
    """Name the RecordSets of other namespaces that have the record, if the user may list them."""
    lines = []
    for record in claims.describe_records(reading.list_readable(cluster, RecordSet, [""]), {}):
        is_requested = record.name == request.name and record.type == request.type and _is_in(record, request.zone)
        namespace = record.owner.namespace
        if is_requested and not record.is_copy and namespace != request.namespace:
            lines.append(f"RecordSet {record.owner} has it. If that is yours, add --namespace {namespace}.")
    return lines


def _advise_creating(cluster: Cluster, request: Request, listed: Sequence[RecordSet]) -> list[str]:
    """Return the command that creates the record, or why a dry run says that it would be refused."""
    options = placement.ZoneOptions(request.namespace, request.zone)
    try:
        place = placement.choose(request.name, options, placement.known_places(cluster, options, listed))
    except CommandError as error:
        return [f"Also, {error.message}", *error.hints]
    if reasons := submission.obstacles(cluster, request.name, request.type, request.namespace, place):
        return ["It cannot create one either:", *(f"  {reason}" for reason in reasons)]
    words = [request.name, request.type, *(request.values or ["VALUE"])]
    command = spell_dns("create", *words, ttl=request.ttl, zone=request.zone, namespace=request.namespace)
    return [f"To create it: {command}"]


def _refuse(message: str, *hints: str) -> CommandError:
    return CommandError(message, *hints, code=ExitCode.NO)
