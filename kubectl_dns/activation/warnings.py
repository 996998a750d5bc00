"""Finds the names that would still lead to the old cluster after a switch."""

from collections.abc import Container, Iterator, Sequence

from kubectl_dns.explain import availability
from kubectl_dns.explain.view import View
from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import ZoneKey
from kubectl_dns.objects.source_kinds import CERTIFICATE, KINDS
from kubectl_dns.restores.takeovers import Takeover
from libdnsapi._sources.forecast.outcomes import Fate
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.states import State, summarise


def warn_of_records(view: View, zone: ZoneKey, offers: Sequence[Takeover]) -> Iterator[str]:
    """Warn of refused RecordSets, and of unowned records that keep a value which is replaced at another name."""
    wanted = dict[tuple[str, str], set[str]]()
    for claim, record in (pair for pair in view.pairs if pair[1].zone == zone):
        said = summarise(claim, [ConditionType.ACCEPTED])
        if said.state in {State.REFUSED, State.CONFLICT}:
            yield f"warning: This cluster refuses {'/'.join(record.owner)} for {record.name}: {said.message}"
        elif not claims.is_preview(claim):
            wanted[record.name, record.title] = _read_values(record)
    unowned = view.inventory(zone, even_if_passive=True)
    found = {(record.name, record.title): _read_values(record) for record in unowned.records}
    taken, replaced = {(offer.name, offer.title) for offer in offers}, set[str]()
    for key in taken & found.keys():
        replaced |= found[key] - wanted.get(key, set())
    for key in found.keys() - taken - wanted.keys():
        if old := ", ".join(sorted(found[key] & replaced)):
            yield f"warning: {' '.join(key)} has no RecordSet here. It keeps {old}, which is replaced at other names."


def _read_values(record: ClaimedRecord) -> set[str]:
    return {value.removeprefix(claims.ALIAS).lower().removesuffix(".") for value in record.values}


def warn_of_sources(view: View, zones: Container[ZoneKey]) -> Iterator[str]:
    """Warn of source objects that get no record. The list of problems omits those whose name has any answer."""
    for request in view.around.requests(view.around.sources(view.namespace, everywhere=True)):
        outcome = request.outcome
        if outcome is None or outcome.fate in {Fate.WRITTEN, Fate.NOT_OURS}:
            continue
        if any(place.zone in zones for place in availability.places_of(request.name, view.known)):
            cause = outcome.describe(outcome.cause) if outcome.cause else "it has no address"
            yield f"warning: {request.name} may keep its old answer. {request.source.key}: {cause}"


def name_unchecked(view: View, zones: Sequence[ZoneKey]) -> Iterator[str]:
    """Say which warnings may be missing."""
    reader, kinds = view.around.reader, (kind for kind in KINDS if kind is not CERTIFICATE)
    unread = [kind.name for kind in kinds if reader.listed(kind.group, kind.resource, "") is None]
    if names := ", ".join(unread if view.whole else ["RecordSet", *unread]):
        yield f"Not checked: missing addresses and refusals of objects that you may not list everywhere: {names}."
    for doubt in filter(None, (view.inventory(zone, even_if_passive=True).doubt for zone in zones)):
        yield f"Not checked: whether unowned records keep a value that is replaced. {doubt}"
