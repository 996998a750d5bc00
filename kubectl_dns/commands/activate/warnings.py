"""Finds the names that would still lead to the old cluster after a switch."""

from collections.abc import Iterator, Sequence

from kubectl_dns.objects import claims
from kubectl_dns.objects.availability import places_of
from kubectl_dns.objects.source_kinds import CERTIFICATE, KINDS
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.shared.takeovers.takeovers import Takeover
from libdnsapi._sources.forecast.outcomes import RequestOutcome


def warn_of_records(view: View, zone: claims.ZoneKey, offers: Sequence[Takeover]) -> Iterator[str]:
    """Warn of refused RecordSets, and of unowned records that keep a value which is replaced at another name."""
    wanted = dict[tuple[str, str], set[str]]()
    entering = {offer.owner for offer in offers if offer.is_over_quota}
    for claim, record in (pair for pair in view.pairs if pair[1].zone == zone and not pair[1].unclaimed):
        if not claims.accepted(claim) and record.owner not in entering:
            yield f"warning: RecordSet {'/'.join(record.owner)} is not accepted here. {record.summary.message}"
        elif not claims.is_preview(claim):
            wanted[record.name, record.title] = _normalise_values(record.values)
    unowned = view.inventory(zone, even_if_passive=True)
    found = {(record.name, record.title): _normalise_values(record.values) for record in unowned.records}
    taken, replaced = {(offer.name, offer.title) for offer in offers}, set[str]()
    for type_ in ("A", "AAAA", "CNAME"):
        taken |= {(offer.name, type_) for offer in offers if offer.removals}
    for key in taken & found.keys():
        replaced |= found[key] - wanted.get(key, set())
    for key in found.keys() - taken - wanted.keys():
        if old := ", ".join(sorted(found[key] & replaced)):
            yield f"warning: {' '.join(key)} has no RecordSet here. It keeps {old}, which is replaced at other names."


def _normalise_values(values: Sequence[str]) -> set[str]:
    return {value.removeprefix(claims.ALIAS).lower().removesuffix(".") for value in values}


def warn_of_sources(view: View) -> Iterator[tuple[claims.ZoneKey, str]]:
    """Warn of source objects that get no record. The list of problems omits those whose name has any answer."""
    for request in view.around.requests(view.around.sources(view.namespace, everywhere=True)):
        if (
            (outcome := request.outcome)
            and outcome.cause
            and outcome.fate not in {RequestOutcome.NOT_OURS, RequestOutcome.WRITTEN}
        ):
            text = f"warning: {request.name} may keep its old answer. {request.source.key}: {outcome.cause.note}"
            yield from ((place.zone, text) for place in places_of(request.name, view.known))


def name_unchecked(view: View, zones: Sequence[claims.ZoneKey]) -> Iterator[str]:
    """Say which warnings may be missing."""
    reader, kinds = view.around.reader, (kind for kind in KINDS if kind is not CERTIFICATE)
    unread = [kind.name for kind in kinds if reader.listed(kind.group, kind.resource, "") is None]
    if names := ", ".join(unread if view.whole else ["RecordSet", *unread]):
        yield f"Not checked: missing addresses and refusals of objects that you may not list everywhere: {names}."
    for doubt in filter(None, (view.inventory(zone, even_if_passive=True).doubt for zone in zones)):
        yield f"Not checked: whether unowned records keep a value that is replaced. {doubt}"
