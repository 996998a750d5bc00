"""Warnings about overlapping domain filters. Neither pipeline publishes the names that match both.

Pipelines that select other sources or addresses do not conflict.
"""

from collections.abc import Iterable, Iterator
from itertools import islice, product

from libdnsapi.api.externaldns.dnsprovider import ClusterDNSProvider, DNSProvider
from libdnsapi.dns.hostnames import domains_around
from libdnsapi.dns.names import is_subdomain
from webhook.answer import ALLOWED, AdmissionAnswer
from webhook.documents import value_at
from webhook.review import Operation, Review
from webhook.validators import shape
from webhook.validators.pipeline_conflicts import contested
from webhook.validators.pipelines import SELECTING, PipelineObject, known_pipeline
from webhook.validators.snapshot import KnownPipeline, Snapshot

NAMED = 5
"""The maximum number of other pipelines that one warning names."""
COMPARED = 20_000
"""The maximum number of domain pairs to compare. This takes a few milliseconds."""
DECIDED = 100
"""The maximum number of other pipelines whose selections are compared. Any further ones count as conflicts."""


def preview_overlaps(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Warn about other DNSProviders in the same namespace whose filters overlap with this one's."""
    return _preview(review, shape.read(DNSProvider, review.object, bulky=review.bulky), snapshot)


def preview_cluster_overlaps(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Warn about other ClusterDNSProviders whose filters overlap with this one's."""
    return _preview(review, shape.read(ClusterDNSProvider, review.object, bulky=review.bulky), snapshot)


def _preview(review: Review, source: object, snapshot: Snapshot) -> AdmissionAnswer:
    if not isinstance(source, PipelineObject) or _keeps_its_filter(review):
        return ALLOWED
    own = known_pipeline(source)
    others = [
        other
        for other in snapshot.pipelines
        if other.key != review.key and other.key.namespace == review.namespace and other.include
    ]
    return AdmissionAnswer(warnings=tuple(_warnings(_rivals(own, others))))


def _keeps_its_filter(review: Review) -> bool:
    old, new = ([value_at(document, "spec", name) for name in SELECTING] for document in (review.old, review.object))
    return review.operation is Operation.UPDATE and old == new


def _rivals(own: KnownPipeline, others: Iterable[KnownPipeline]) -> dict[KnownPipeline, str]:
    """Return the pipelines that conflict with this one, each with the names that both publish."""
    met = dict(_overlaps(own, others))
    contests = {other: contested(own.selected, other.selected) for other in islice(met, DECIDED)}
    found = ((other, domain, contests.get(other, "")) for other, domain in met.items())
    return {other: f"{domain}: names in both{which}" for other, domain, which in found if which is not None}


def _overlaps(own: KnownPipeline, others: Iterable[KnownPipeline]) -> Iterator[tuple[KnownPipeline, str]]:
    """Yield the pipelines with overlapping filters, each with the first domain that matches both."""
    left = COMPARED
    for other in others:
        if left <= 0:
            return
        pairs = islice(product(own.include, other.include), left)
        left -= len(own.include) * len(other.include)
        shared = _find_shared_domain(pairs, {*own.exclude, *other.exclude})
        if shared is not None:
            yield other, shared


def _find_shared_domain(pairs: Iterable[tuple[str, str]], excluded: set[str]) -> str | None:
    refused = set()
    for own_domain, other_domain in pairs:
        if is_subdomain(own_domain, other_domain):
            shared = own_domain
        elif is_subdomain(other_domain, own_domain):
            shared = other_domain
        else:
            continue
        if shared in refused:
            continue
        if excluded.isdisjoint(domains_around(shared)):
            return shared
        refused.add(shared)
    return None


def _warnings(rivals: dict[KnownPipeline, str]) -> Iterator[str]:
    for other, contest in islice(rivals.items(), NAMED):
        yield (
            f"spec.domainFilter overlaps with that of {other.kind} {other.key} at {contest} are "
            f"published by neither unless their source names one with the annotation {other.annotation}"
        )
    if len(rivals) > NAMED:
        yield f"spec.domainFilter overlaps with that of {len(rivals) - NAMED} more"
