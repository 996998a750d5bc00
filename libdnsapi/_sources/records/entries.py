"""What a record set knows of the DNSEndpoint entries that it comes from. Pure."""

from collections.abc import Iterable

from libdnsapi._sources.objects.endpoints import SourceEndpoint
from libdnsapi._sources.records.merged import Content
from libdnsapi.api.externaldns.names import ENTRIES_ANNOTATION
from libdnsapi.dns._endpoint_entries import family


def entries_annotation(content: Content, asked: Iterable[SourceEndpoint]) -> dict[str, str]:
    """Return the annotation by which `kubectl dns wait` knows that a RecordSet is up to date."""
    digests = sorted({one.entry_digest for one in _origins(content, asked) if one.entry_digest})
    return {ENTRIES_ANNOTATION: ",".join(digests)} if digests else {}


def incomplete_sources(content: Content, asked: Iterable[SourceEndpoint]) -> frozenset[str]:
    """Return the objects with a bad entry that may have given values to this record set."""
    return frozenset(str(one.source) for one in _origins(content, asked) if one.incomplete and one.type is content.type)


def _origins(content: Content, asked: Iterable[SourceEndpoint]) -> Iterable[SourceEndpoint]:
    own = (one for one in asked if one.entry_digest and one.source in content.contributors)
    key = family(content.type), content.identifier
    return (one for one in own if (family(one.type), one.options.routing.identifier) == key)
