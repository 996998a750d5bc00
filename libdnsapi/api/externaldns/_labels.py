"""The labels that link created objects to their pipeline. Pure."""

import hashlib

from libdnsapi.api.externaldns.dnsprovider import pipeline_resource
from libdnsapi.api.meta import ObjectKey

HASH_LENGTH = 16


def pipeline_name(key: ObjectKey) -> str:
    """Return what annotations and metrics name a pipeline by: `DNSProvider/<key>` or `ClusterDNSProvider/<key>`."""
    return f"{pipeline_resource(key).kind}/{key}"


def hashed(text: str) -> str:
    """Return a short hash of a text, for labels and names."""
    return hashlib.sha256(text.encode()).hexdigest()[:HASH_LENGTH]
