"""Compares a host that its Zone refuses with the wildcard above it.

Core does that too, but it knows no unmanaged wildcard, and says nothing of values that public DNS does not show.
"""

from collections.abc import Sequence

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims
from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES
from kubectl_dns.shared.diagnosis.lookup import Origin
from kubectl_dns.shared.diagnosis.other_answers import find_answer
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.view import View
from libdnsapi.contract.content import find_wildcard_answer, hides_values


def is_answered_by_wildcard(pair: Pair, view: View, servers: Sequence[str] | None) -> bool:
    """Return True if a wildcard is known to answer as a RecordSet asks. Unless `servers` is None, DNS may tell."""
    claim, record = pair
    place = view.known.find(record.zone)
    if place is None or record.type not in ADDRESS_TYPES:
        return False
    spec = claims.spec_document(claim)
    at_name = view.at_name(record.zone, record.name)
    asked_types = {other.type for _, other in at_name if other.owner.namespace == record.owner.namespace}

    predicted = view.published(place).predict(record.name)
    if predicted.origin is Origin.WILDCARD:
        wildcard = _list_working_records(view, place, predicted.records[0].name)
        if find_wildcard_answer(spec, asked_types, wildcard) is None:
            return False
    if view.knows_all_of(place) or predicted.origin in {Origin.RECORD, Origin.DELEGATION}:
        return predicted.origin is Origin.WILDCARD

    # Behind a proxy, a name server never shows the record's own values, so it cannot confirm them.
    if servers is None or hides_values(spec):
        return False
    answer = find_answer(view, place, record.name, record.type, servers)
    if answer.heard is None or not answer.content.has_same_targets(record.content):
        return False
    if answer.heard.type == "CNAME":
        return True
    other_families = sorted({"A", "AAAA"} - asked_types)
    return all(find_answer(view, place, record.name, type_, servers).answers is False for type_ in other_families)


def _list_working_records(view: View, place: Place, wildcard: str) -> list[Document]:
    """Return the specs of a wildcard's address records. There are none if one of them does not work."""
    specs = [item.spec for item in view.unmanaged_at(place.zone, wildcard) if item.record.type in ADDRESS_TYPES]
    for claim, record in view.at_name(place.zone, wildcard):
        if record.type not in ADDRESS_TYPES or not record.is_published:
            continue
        if not record.gives_answer:
            return []
        specs.append(claims.spec_document(claim))
    return specs
