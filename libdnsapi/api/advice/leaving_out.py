"""Says how a source object gives up one of its hosts. An object behind a CDN needs the host, and no record for it."""

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.reasons import Reason
from libdnsapi.api.source_metadata.names import ANNOTATION_PREFIXES, CONTRIBUTORS_ANNOTATION
from libdnsapi.api.status.previews import is_preview
from libdnsapi.api.status.waits import UNMANAGED_CAUSES, WaitCause

_OTHERS_RECORD = {Reason.PROVIDER_CONFLICT, Reason.EXTERNAL_RESOURCE_MISMATCH, Reason.EXTERNAL_RESOURCE_NOT_MARKED}
_ADDRESS_TYPES = ("A", "AAAA", "CNAME")
_PREFIX = ANNOTATION_PREFIXES[0]
_GATEWAY_ROUTES = ("HTTPRoute", "GRPCRoute", "TLSRoute", "TCPRoute", "UDPRoute")


def is_unmanaged_conflict(reason: str, cause: str, set_identifier: str | None) -> bool:
    """Return True if a RecordSet's reason, and the cause for which it waits, mean that a record has its place."""
    # With these causes, the other record has another type or name, or there is none.
    if cause in UNMANAGED_CAUSES or cause == WaitCause.ZONE:
        return False
    # The conflict of a member may be one within its own group.
    return reason in _OTHERS_RECORD and not set_identifier


def advise_leaving_out(record_set: RecordSet) -> str:
    """Return how a source object leaves out a host that has somebody else's record. It is "" for other RecordSets."""
    spec = record_set.spec
    contributors = record_set.metadata.annotations.get(CONTRIBUTORS_ANNOTATION, "")
    if not contributors or spec.type not in _ADDRESS_TYPES or is_preview(spec.adoption):
        return ""
    programmed = find_condition(record_set.status.conditions, ConditionType.PROGRAMMED)
    cause = record_set.status.waits_for.cause if record_set.status.waits_for is not None else ""
    if programmed is None or not is_unmanaged_conflict(programmed.reason, cause, spec.set_identifier):
        return ""
    kind = contributors.partition("/")[0]
    return f"If the existing record must stay, as for a CDN, leave this host out: {_describe_edit(kind)}."


def _describe_edit(kind: str) -> str:
    # In the other order, the object would ask for no host between the two edits, and its records would be deleted.
    first = f"list only the other hosts in {_PREFIX}hostname"
    if kind == "Ingress":
        return f"{first}, and then set the annotation {_PREFIX}ingress-hostname-source=annotation-only"
    if kind in _GATEWAY_ROUTES:
        return f"{first}, and then set the annotation {_PREFIX}gateway-hostname-source=annotation-only"
    if kind == "Service":
        return f"remove it from the annotation {_PREFIX}hostname"
    if kind == "DNSEndpoint":
        return "remove its entry from spec.endpoints"
    # No annotation selects among the hosts of the other kinds.
    return f"serve it from a separate object with the annotation {_PREFIX}controller=none"
