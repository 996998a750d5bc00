"""Finds the names that would still lead to the old cluster after a switch."""

from collections.abc import Iterator, Sequence

from kubectl_dns.objects import claims
from kubectl_dns.objects.availability import places_of
from kubectl_dns.objects.source_kinds import CERTIFICATE, KINDS
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.shared.takeovers.takeovers import Takeover
from libdnsapi._sources.forecast.outcomes import RequestOutcome
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns._shown_values import ALIAS

_Values = dict[tuple[str, str], set[str]]
"""The values of records, by their full name and title."""


def warn_of_records(view: View, zone: ObjectKey, offers: Sequence[Takeover]) -> Iterator[str]:
    """Warn of refused RecordSets, and of unowned records that keep a value which is replaced at another name."""
    entering = {offer.owner for offer in offers if offer.is_over_quota}
    wanted: _Values = {}
    for claim, record in view.pairs:
        if record.zone != zone or record.unclaimed:
            continue
        if not claims.is_accepted(claim) and record.owner not in entering:
            yield f"warning: RecordSet {record.owner} is not accepted here. {record.summary.message}"
        elif not claims.is_preview(claim):
            wanted[record.name, record.title] = _normalise_values(record.values)

    inventory = view.inventory(zone, even_if_passive=True)
    unowned = {(record.name, record.title): _normalise_values(record.values) for record in inventory.records}
    yield from _warn_of_old_values(unowned, wanted, offers)


def _warn_of_old_values(unowned: _Values, wanted: _Values, offers: Sequence[Takeover]) -> Iterator[str]:
    taken = set()
    for offer in offers:
        taken.add((offer.name, offer.title))
        if offer.removals:
            taken.update((offer.name, type_) for type_ in ("A", "AAAA", "CNAME"))

    replaced: set[str] = set()
    for key in taken & unowned.keys():
        replaced |= unowned[key] - wanted.get(key, set())
    for name, title in unowned.keys() - taken - wanted.keys():
        if old := ", ".join(sorted(unowned[name, title] & replaced)):
            yield f"warning: {name} {title} has no RecordSet here. It keeps {old}, which is replaced at other names."


def _normalise_values(values: Sequence[str]) -> set[str]:
    return {value.removeprefix(ALIAS).lower().removesuffix(".") for value in values}


def warn_of_sources(view: View) -> Iterator[tuple[ObjectKey, str]]:
    """Warn of source objects that get no record. The list of problems omits those whose name has any answer."""
    for request in view.context.requests(view.context.sources(view.namespace, everywhere=True)):
        outcome = request.outcome
        if outcome is None or not outcome.cause or outcome.fate in {RequestOutcome.NOT_OURS, RequestOutcome.WRITTEN}:
            continue
        text = f"warning: {request.name} may keep its old answer. {request.source.key}: {outcome.cause.note}"
        for place in places_of(request.name, view.known):
            yield place.zone, text


def name_unchecked(view: View, zones: Sequence[ObjectKey]) -> Iterator[str]:
    """Say which warnings may be missing."""
    reader = view.context.reader
    kinds = [kind for kind in KINDS if kind is not CERTIFICATE]
    unread = [kind.name for kind in kinds if reader.listed(kind.group, kind.resource, "") is None]
    if names := ", ".join(unread if view.whole else ["RecordSet", *unread]):
        yield f"Not checked: missing addresses and refusals of objects that you may not list everywhere: {names}."
    for doubt in filter(None, (view.inventory(zone, even_if_passive=True).doubt for zone in zones)):
        yield f"Not checked: whether unowned records keep a value that is replaced. {doubt}"
