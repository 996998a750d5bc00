"""Reads from a RecordSet which objects and which pipeline it was made for."""

from dataclasses import replace

from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.source_kinds import CERTIFICATE, Request, SourceName
from libdnsapi.api.names import ACME_CHALLENGE_LABEL, GROUP
from libdnsapi.api.source_metadata import names
from libdnsapi.api.source_metadata.generated import is_object_of

_TOKEN_NAME_ANNOTATION = f"acme.{GROUP}/fqdn"


def contributors(claim: RecordSet) -> list[SourceName]:
    """Return the objects that the sources made a RecordSet for. Like them, it ignores those of other namespaces."""
    entries = claim.metadata.annotations.get(names.CONTRIBUTORS_ANNOTATION, "").split(",")
    return [SourceName(*entry.split("/")) for entry in entries if is_object_of(entry, claim.metadata.namespace)]


def is_made_for(claim: RecordSet, request: Request) -> bool:
    """Return True if a RecordSet at a request's name comes from that request's object."""
    if request.source.kind is not CERTIFICATE:
        return request.source.key in contributors(claim)
    is_token = ACME_CHALLENGE_LABEL in claim.metadata.labels
    return is_token and claim.metadata.namespace == request.source.key.namespace


def pipeline(claim: RecordSet) -> str:
    """Return the pipeline that made a RecordSet, for messages, or ""."""
    kind, _, key = claim.metadata.annotations.get(names.PIPELINE_ANNOTATION, "").partition("/")
    return f"{kind} {key.lstrip('/')}".strip()


def is_orphaned(claim: RecordSet) -> bool:
    """Return True if the pipeline of a RecordSet no longer exists."""
    return names.ORPHANED_LABEL in claim.metadata.labels


def with_full_name(claim: RecordSet, record: ClaimedRecord) -> ClaimedRecord:
    """Give a record the name that its object asks for, if its Zone does not tell the domain."""
    annotations = claim.metadata.annotations
    asked = annotations.get(names.HOSTNAME_ANNOTATION) or annotations.get(_TOKEN_NAME_ANNOTATION)
    return replace(record, name=asked) if asked and not record.has_full_name else record
