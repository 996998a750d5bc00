"""What a record set knows of the DNSEndpoint entries that it comes from. Pure."""

from collections.abc import Iterable

from libdnsapi.api.source_metadata.names import ENTRIES_ANNOTATION
from libdnsapi.sources.objects.endpoint_entries import family
from libdnsapi.sources.objects.endpoints import SourceEndpoint
from libdnsapi.sources.records.merged import Content


def entries_annotation(content: Content, asked: Iterable[SourceEndpoint]) -> dict[str, str]:
    """Return the annotation by which `kubectl dns wait` knows that a RecordSet is up to date."""
    digests = sorted({endpoint.entry_digest for endpoint in _origins(content, asked) if endpoint.entry_digest})
    return {ENTRIES_ANNOTATION: ",".join(digests)} if digests else {}


def incomplete_sources(content: Content, asked: Iterable[SourceEndpoint]) -> frozenset[str]:
    """Return the objects with a bad entry that may have given values to this record set."""
    return frozenset(
        str(endpoint.source)
        for endpoint in _origins(content, asked)
        if endpoint.incomplete and endpoint.type is content.type
    )


def _origins(content: Content, asked: Iterable[SourceEndpoint]) -> Iterable[SourceEndpoint]:
    contributors = set(content.contributors)
    own = (endpoint for endpoint in asked if endpoint.entry_digest and endpoint.source in contributors)
    key = family(content.type), content.identifier
    return (endpoint for endpoint in own if (family(endpoint.type), endpoint.options.routing.identifier) == key)
