"""Builds a new RecordSet, and sends it unless it would be refused."""

import re
from collections.abc import Sequence
from http import HTTPStatus

from kubectl_dns.client.cluster import FIELD_MANAGER, Cluster, ClusterAnswer, Document, collection
from kubectl_dns.inputs.validation import checked, new_value_problem
from kubectl_dns.objects import claims, grants, reading
from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.readers.found import ImportedRecordSet
from kubectl_dns.readers.object_names import object_names
from kubectl_dns.shared.diagnosis.offers import SAMPLES
from kubectl_dns.shared.edits import cloudflare_proxy, neighbours, side_effects
from kubectl_dns.shared.edits.placement import permitted
from kubectl_dns.shared.edits.results import OvertakenError, WriteOptions
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode, RequestError
from libdnsapi.api.advice.admission_warnings import ZONE_MISSING, refusal
from libdnsapi.api.domains import APEX
from libdnsapi.api.names import API_VERSION
from libdnsapi.dns.names import fqdn_problem
from libdnsapi.dns.rdata import body_field

NOTHING = "Nothing was created."
_DENIED = re.compile(r'admission webhook "[^"]*" denied the request:\s*')


def manifest(found: ImportedRecordSet, place: Place, namespace: str, name: str, own: Sequence[RecordSet]) -> RecordSet:
    """Return the RecordSet. Raises CommandError if it is invalid at every provider.

    Without `name`, it is named as an import names it. If a RecordSet of another Zone has that name, as with a public
    and a private Zone, the Zone's name is added.
    """
    content = _start_spec(found.name, found.type, place) | {"ttl": found.ttl, body_field(found.type): found.body}
    if wrong := fqdn_problem(place.relative(found.name), place.domain):
        raise CommandError(f"{found.name} {found.type}: its name {wrong}")
    if wrong := problem(content):
        raise CommandError(f"{found.name} {found.type}: {wrong}")
    content = cloudflare_proxy.add_proxy(content, found, place)
    if not name:
        (name,) = object_names([(namespace, found)])
        if any(claim.metadata.name == name and claim.zone_key != place.zone for claim in own):
            name = f"{name}-{place.zone.name}"
    metadata = {"namespace": namespace, "name": name}
    return RecordSet.read({"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": content})


def _start_spec(name: str, type_: str, place: Place) -> Document:
    references = {"zoneRef": as_reference(place.zone), "provider": place.provider.to_json()}
    return {**references, "type": type_, "name": place.relative(name)}


def problem(spec: Document, before: Document | None = None) -> str:
    """Return why a spec is invalid at every provider, or "". `before` is the spec that it edits."""
    try:
        # An apex CNAME is the provider's matter, so the server decides about it.
        checked(spec | {"name": "www"} if (spec["name"], spec["type"]) == (APEX, "CNAME") else spec)
    except ValueError as error:
        return str(error)
    return new_value_problem(spec, before)


def submit(
    cluster: Cluster, claim: RecordSet, own: Sequence[RecordSet], place: Place, options: WriteOptions
) -> RecordSet:
    """Create a RecordSet and return it as stored. Raises CommandError if it is refused.

    A dry run goes first. Admission only warns of a conflict or a Zone's rules, and a refused object that stays could
    publish its record at any later time.
    """
    neighbours.check_unclaimed(claim, own)
    path = collection("recordsets", claim.metadata.namespace) + f"?fieldManager={FIELD_MANAGER}"
    answer = _post(cluster, f"{path}&dryRun=All", claim)
    if reasons := refusals(answer):
        hints = [*_describe_grant(claim, place), *neighbours.excluding(claim, own)]
        raise CommandError(*reasons, *hints, NOTHING, code=ExitCode.NO)
    if any(ZONE_MISSING in warning for warning in answer.warnings):
        zones = f"To see your Zones: {spell_dns('zones', namespace=claim.metadata.namespace)}"
        raise CommandError(f"Zone {place.zone} does not exist", zones, NOTHING, code=ExitCode.NO)

    mistakes = side_effects.list_mistakes(claims.spec_document(claim))
    options.consent.require([*answer.warnings, *mistakes], NOTHING)
    if options.dry_run == "none":
        answer = _post(cluster, path, claim)
    options.consent.warn(answer.warnings)
    return reading.read_stored(RecordSet, answer.document)


def refusals(answer: ClusterAnswer) -> list[str]:
    """Return why core would refuse a RecordSet, according to the webhook's warnings."""
    return [reason for reason in map(refusal, answer.warnings) if reason]


def obstacles(cluster: Cluster, name: str, type_: str, namespace: str, place: Place) -> list[str]:
    """Return why a namespace could not create a record, according to a dry run with sample values."""
    spec = _start_spec(name, type_, place) | {"ttl": 300, **SAMPLES[type_]}
    metadata = {"namespace": namespace, "generateName": "check-"}
    sample = {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": spec}
    try:
        reasons = refusals(cluster.request("POST", f"{collection('recordsets', namespace)}?dryRun=All", sample))
    except RequestError:
        return []  # it may be about the sample
    return [*reasons, *_describe_grant(RecordSet.read(sample), place)] if reasons else []


def _describe_grant(claim: RecordSet, place: Place) -> list[str]:
    """Say what the namespace may use, if its ZoneGrant does not cover a RecordSet."""
    if place.grant is None or not grants.find_refusal(place.grant, claim.spec.name, claim.spec.type):
        return []
    return [permitted(claim.metadata.namespace, place)]


def _post(cluster: Cluster, path: str, claim: RecordSet) -> ClusterAnswer:
    try:
        return cluster.request("POST", path, claim.document)
    except RequestError as error:
        if error.status == HTTPStatus.CONFLICT:
            raise OvertakenError(error.message, "Choose another name with create --name.", code=ExitCode.NO) from error
        raise explained(error, NOTHING) from error


def explained(error: RequestError, outcome: str) -> CommandError:
    """Return a refusal by admission as the answer "no", followed by `outcome`. Other errors stay as they are."""
    is_denied = _DENIED.match(error.message) and error.status < HTTPStatus.INTERNAL_SERVER_ERROR
    if is_denied or error.status == HTTPStatus.UNPROCESSABLE_ENTITY:
        return CommandError(*_DENIED.sub("", error.message).splitlines(), outcome, code=ExitCode.NO)
    return RequestError(error.message, error.status, error.reason)
