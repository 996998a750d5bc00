"""Tells whether the sources made a RecordSet."""

import re
from collections.abc import Mapping
from typing import Any

from kubectl_dns.objects.claimed_record import UNCLAIMED
from libdnsapi.api.externaldns._generated import is_generated
from libdnsapi.api.externaldns.names import ORPHANED_LABEL, PIPELINE_ANNOTATION


def is_of_source(claim: Mapping[str, Any]) -> bool:
    """Return True if a pipeline maintains a RecordSet, or seems to have made one that is gone."""
    return is_named_by_a_source(claim) if UNCLAIMED in claim else bool(pipeline(claim))


def is_named_by_a_source(claim: Mapping[str, Any]) -> bool:
    """Return True for an object name that ends as the sources' do. Without a history, nothing else tells the origin."""
    from libdnsapi.api.externaldns._labels import HASH_LENGTH  # noqa: PLC0415 — slow imports for deleted records only

    ending = rf"-{claim['spec']['type'].lower()}(-[a-z0-9]+)*-[0-9a-f]{{{HASH_LENGTH}}}$"
    return re.search(ending, claim["metadata"]["name"]) is not None


def pipeline(claim: Mapping[str, Any]) -> str:
    """Return the pipeline that maintains a RecordSet, or ""."""
    labels, annotations = (claim["metadata"].get(name) or {} for name in ("labels", "annotations"))
    return "" if ORPHANED_LABEL in labels else str(annotations.get(PIPELINE_ANNOTATION, ""))


def is_made_by_source(claim: Mapping[str, Any]) -> bool:
    """Return True if a pipeline manages a RecordSet."""
    labels = claim["metadata"].get("labels") or {}
    return is_generated(claim) and ORPHANED_LABEL not in labels
