"""Reads from a RecordSet which objects and which pipeline it was made for."""

import re
from dataclasses import replace

from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.source_kinds import CERTIFICATE, Request, SourceName
from libdnsapi.api.externaldns import names
from libdnsapi.api.names import ACME_CHALLENGE_LABEL, GROUP

_KEY = re.compile("([^/]+)/([^/]+)/([^/]+)")
_TOKEN_NAME_ANNOTATION = f"acme.{GROUP}/fqdn"


def contributors(claim: Document) -> list[SourceName]:
    """Return the objects that the sources made a RecordSet for."""
    found = (_KEY.fullmatch(one) for one in _annotation(claim, names.CONTRIBUTORS_ANNOTATION).split(","))
    return [SourceName(*one.groups()) for one in found if one]


def is_made_for(claim: Document, request: Request) -> bool:
    """Return True if a RecordSet at a request's name comes from that request's object."""
    if request.source.kind is not CERTIFICATE:
        return request.source.key in contributors(claim)
    metadata = claim["metadata"]
    return (
        ACME_CHALLENGE_LABEL in (metadata.get("labels") or {}) and metadata["namespace"] == request.source.key.namespace
    )


def pipeline(claim: Document) -> str:
    """Return the pipeline that made a RecordSet, for messages, or ""."""
    kind, _, key = _annotation(claim, names.PIPELINE_ANNOTATION).partition("/")
    return f"{kind} {key.lstrip('/')}".strip()


def is_orphaned(claim: Document) -> bool:
    """Return True if the pipeline of a RecordSet no longer exists."""
    return names.ORPHANED_LABEL in (claim["metadata"].get("labels") or {})


def with_full_name(claim: Document, record: ClaimedRecord) -> ClaimedRecord:
    """Give a record the name that its object asks for, if its Zone does not tell the domain."""
    asked = _annotation(claim, names.HOSTNAME_ANNOTATION) or _annotation(claim, _TOKEN_NAME_ANNOTATION)
    return replace(record, name=asked) if asked and not record.has_full_name else record


def _annotation(claim: Document, key: str) -> str:
    return str((claim["metadata"].get("annotations") or {}).get(key, ""))
