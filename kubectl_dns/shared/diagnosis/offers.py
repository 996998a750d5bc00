"""Says whether a namespace may use a name. A dry run asks the API server; if it cannot tell, the ZoneGrant answers."""

import re
from collections.abc import Mapping
from typing import Any

from kubectl_dns.client.admission import is_webhook_running
from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.objects import grants
from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.api.advice.admission_warnings import refusal
from libdnsapi.api.names import API_VERSION
from libdnsapi.dns import rdata

SAMPLES: Mapping[str, Mapping[str, Any]] = {
    "A": {"a": {"addresses": ["192.0.2.1"]}},
    "AAAA": {"aaaa": {"addresses": ["2001:db8::1"]}},
    "CNAME": {"cname": {"target": "example.com"}},
    "TXT": {"txt": {"values": ["example"]}},
    "MX": {"mx": {"records": [{"preference": 10, "exchange": "mail.example.com"}]}},
    "CAA": {"caa": {"records": [{"flags": 0, "tag": "issue", "value": "ca.example.net"}]}},
    "NS": {"ns": {"nameServers": ["ns.example.net"]}},
    **{type_: {"rdata": row.body([row.example])} for type_, row in rdata.TYPES.items() if row.example},
}
"""Valid sample content for each type, for the dry run."""
_USUAL_TYPES = {
    "PTR": r"\.(in-addr|ip6)\.arpa$",
    "TLSA": r"^_\d+\._(tcp|udp)\.",
    "SRV": r"^_[^.]+\._(tcp|udp)\.",
    "TXT": r"(^|\.)_",
}


def usual_type(name: str) -> str:
    """Return the type to try if none is given. No Zone gives a team an address at a name like `_acme-challenge`."""
    return next((type_ for type_, form in _USUAL_TYPES.items() if re.search(form, name)), "A")


def type_to_offer(name: str, place: Place) -> str:
    """Return the usual type of a name, or else one that the namespace's grant allows there."""
    usual = usual_type(name)
    if place.grant is None:
        return usual
    candidates = [usual]
    for entry in place.grant.records:
        candidates += entry.types
    for type_ in candidates:
        if type_ in SAMPLES and not grants.find_refusal(place.grant, place.relative(name), type_):
            return str(type_)
    return usual


def offer(cluster: Cluster, name: str, type_: str, namespace: str, place: Place) -> str:
    """Say whether a namespace may have a name in a Zone."""
    if type_ not in SAMPLES:
        return f"It would be in {place}."
    relative = place.relative(name)
    path = f"/apis/{API_VERSION}/namespaces/{namespace}/recordsets?dryRun=All"
    try:
        warnings = cluster.request("POST", path, _sample(relative, type_, namespace, place)).warnings
        reason = next(filter(None, map(refusal, warnings)), None)
        is_checked = bool(reason) or is_webhook_running(cluster, namespace)
    except RequestError as error:
        return _failed(relative, type_, namespace, place, error)
    if reason:
        if place.grant and not grants.find_refusal(place.grant, relative, type_):
            return f"The ZoneGrant of {namespace} allows {type_} at this name in {place}, but: {reason}"
        return _refused(namespace, place, reason)
    if is_checked:
        of_type = "" if type_ == usual_type(name) else f" of type {type_}"
        return f"Namespace {namespace} may use this name: {place} would accept a RecordSet{of_type}."
    return _without_webhook(relative, type_, namespace, place)


def _without_webhook(relative: str, type_: str, namespace: str, place: Place) -> str:
    if place.grant:
        return _by_grant(relative, type_, namespace, place, "No webhook answers here, so the name may be taken.")
    return f"It would be in {place}. No webhook answers here, so only its owner can say whether {namespace} may use it."


def _sample(relative: str, type_: str, namespace: str, place: Place) -> Document:
    spec = {
        "zoneRef": as_reference(place.zone),
        "provider": place.provider.to_json(),
        "type": type_,
        "name": relative,
        "ttl": 300,
        **SAMPLES[type_],
    }
    metadata = {"namespace": namespace, "generateName": "explain-"}
    return {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": spec}


def _failed(relative: str, type_: str, namespace: str, place: Place, error: RequestError) -> str:
    if place.grant and (error.status == FORBIDDEN or error.is_failure):
        return _by_grant(relative, type_, namespace, place, f"The dry run failed: {error.message}")
    if error.is_failure:
        return f"It would be in {place}. Whether {namespace} may use it is not known: {error.message}"
    return _refused(namespace, place, error.message)


def _by_grant(relative: str, type_: str, namespace: str, place: Place, doubt: str) -> str:
    if place.grant and (reason := grants.find_refusal(place.grant, relative, type_)):
        return _refused(namespace, place, reason)
    return f"It would be in {place}. The ZoneGrant of {namespace} allows {type_} at this name. {doubt}"


def _refused(namespace: str, place: Place, reason: str) -> str:
    message = f"Namespace {namespace} may not use this name in {place}: {reason}"
    if place.grant is None:
        return message
    return f"{message.removesuffix('.')}. Its ZoneGrant allows: {grants.describe_allowed(place.grant)}"
