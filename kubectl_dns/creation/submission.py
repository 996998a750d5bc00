"""Builds a new RecordSet, sends it unless it would be refused, and waits for its result."""

import re
import time
from collections.abc import Sequence
from http import HTTPStatus

from kubectl_dns.client.cluster import FIELD_MANAGER, Cluster, ClusterAnswer, collection
from kubectl_dns.explain.availability import Place
from kubectl_dns.imports.found import Found
from kubectl_dns.imports.object_names import object_names
from kubectl_dns.inputs.validation import checked, new_value_problem
from kubectl_dns.objects import claims, members
from kubectl_dns.objects.claims import Document
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode, RequestError
from libdnsapi.api.admission_warnings import ZONE_MISSING, refusal
from libdnsapi.api.names import API_VERSION
from libdnsapi.api.states import State, summarise
from libdnsapi.dns._rdata import body_field
from libdnsapi.dns.names import APEX, fqdn_problem

PAUSE_SECONDS = 0.25
NOTHING = "Nothing was created."
_FINAL = {State.REFUSED, State.CONFLICT, State.FAILED, State.LEAVING}
_DENIED = re.compile(r'admission webhook "[^"]*" denied the request:\s*')


def manifest(found: Found, place: Place, namespace: str, name: str, own: Sequence[Document]) -> Document:
    """Return the RecordSet. Raises CommandError if it is invalid at every provider.

    Without `name`, it is named as an import names it. If a RecordSet of another Zone has that name, as with a public
    and a private Zone, the Zone's name is added.
    """
    relative = APEX if found.name == place.domain else found.name.removesuffix(f".{place.domain}")
    spec = {"zoneRef": {"namespace": place.zone[0], "name": place.zone[1]}, "provider": place.provider}
    content = {**spec, "type": found.type, "name": relative, "ttl": found.ttl, body_field(found.type): found.body}
    if problem := _problem(content, place.domain):
        raise CommandError(f"{found.name} {found.type}: {problem}")
    if not name:
        (name,) = object_names([(namespace, found)])
        if any(one["metadata"]["name"] == name and claims.zone_of(one) != place.zone for one in own):
            name = f"{name}-{place.zone[1]}"
    metadata = {"namespace": namespace, "name": name}
    return {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": content}


def _problem(spec: Document, domain: str) -> str:
    if problem := fqdn_problem(spec["name"], domain):
        return f"its name {problem}"
    try:
        # An apex CNAME is the provider's matter, so the server decides about it.
        checked(spec | {"name": "www"} if (spec["name"], spec["type"]) == (APEX, "CNAME") else spec)
    except ValueError as error:
        return str(error)
    return new_value_problem(spec)


def submit(cluster: Cluster, claim: Document, own: Sequence[Document], *, dry_run: bool) -> Document:
    """Create a RecordSet and return it as stored. Raises CommandError if it is refused.

    A dry run goes first. Admission only warns of a conflict or a Zone's rules, and a refused object that stays could
    publish its record at any later time.
    """
    _check_unclaimed(claim, own)
    path = collection("recordsets", claim["metadata"]["namespace"]) + f"?fieldManager={FIELD_MANAGER}"
    answer = _post(cluster, f"{path}&dryRun=All", claim)
    if reasons := [reason for one in answer.warnings if (reason := refusal(one))]:
        raise CommandError(*reasons, NOTHING, code=ExitCode.NO)
    if any(ZONE_MISSING in one for one in answer.warnings):
        raise CommandError(f"Zone {'/'.join(claims.zone_of(claim))} does not exist", NOTHING, code=ExitCode.NO)
    if not dry_run:
        answer = _post(cluster, path, claim)
    for warning in answer.warnings:
        output.say(f"Warning: {warning}")
    return answer.document


def _check_unclaimed(claim: Document, own: Sequence[Document]) -> None:
    def key(one: Document) -> object:
        return claims.zone_of(one), one["spec"].get("name"), one["spec"].get("type")

    if other := next((one for one in own if key(one) == key(claim)), None):
        namespace, name = claims.key_of(other)
        edit = f"kubectl edit recordset {name} --namespace {namespace} --field-manager={FIELD_MANAGER}"
        hint = f"To change or add values: {edit}"
        if members.identifier(other["spec"]):
            hint = "It is a member of a group. Another member needs a manifest with its own spec.setIdentifier."
        raise CommandError(f"RecordSet {namespace}/{name} already has this name and type", hint, code=ExitCode.NO)


def _post(cluster: Cluster, path: str, claim: Document) -> ClusterAnswer:
    try:
        return cluster.request("POST", path, claim)
    except RequestError as error:
        if error.status == HTTPStatus.CONFLICT:
            raise CommandError(error.message, "Choose another name with --name.", code=ExitCode.NO) from error
        if error.status == HTTPStatus.UNPROCESSABLE_ENTITY or (_DENIED.match(error.message) and error.status < 500):  # noqa: PLR2004 — HTTP: from here on faults of the server
            raise CommandError(*_DENIED.sub("", error.message).splitlines(), NOTHING, code=ExitCode.NO) from error
        raise


def follow(cluster: Cluster, stored: Document, name: str, seconds: float, *, until_live: bool) -> Document:
    """Return the RecordSet once it is accepted or live, or when time is up. Raises CommandError if it fails."""
    key, until = claims.key_of(stored), time.monotonic() + seconds
    while True:
        _check(stored, name)
        done = summarise(stored).state is State.LIVE if until_live else claims.accepted(stored)
        if done or time.monotonic() >= until:
            return stored
        time.sleep(PAUSE_SECONDS)
        stored = cluster.get("recordsets", key[1], key[0])


def _check(stored: Document, name: str) -> None:
    namespace, own_name = claims.key_of(stored)
    remove = f"The RecordSet still exists. To remove it: kubectl delete recordset {own_name} --namespace {namespace}"
    if (actual := (stored.get("status") or {}).get("fqdn") or name) != name:
        published = f"{actual} is published until you remove the RecordSet."
        raise CommandError(f"--domain is wrong: the Zone makes this name {actual}", published, remove, code=ExitCode.NO)
    summary = summarise(stored)
    if summary.state in _FINAL:
        why = f"{summary.reason}: {summary.message}" if summary.reason else "it is being deleted"
        explain = f"To see who can act: kubectl dns explain recordset/{own_name} --namespace {namespace}"
        raise CommandError(f"{name} is not live. {why}", explain, remove, code=ExitCode.NO)
