"""Finds the entries of a DNSEndpoint that a finding is about. Pure."""

from collections.abc import Callable

from libdnsapi.sources.objects.annotations import SourceFinding, Subject
from libdnsapi.sources.objects.endpoint_entries import family
from libdnsapi.sources.objects.endpoints import NOT_SELECTED, SourceEvaluation


def concerned_entries(finding: SourceFinding, evaluation: SourceEvaluation) -> list[int]:
    """Return the indexes of the entries that a problem is about."""
    if finding.entry is not None:
        return [finding.entry]
    subject = finding.subject
    is_problem = finding.warning or finding.reason == NOT_SELECTED
    if not subject.name or not is_problem:
        return []

    found = evaluation.find_entries(subject.name)
    if subject.type:
        found = _narrow_entries(found, lambda entry: family(entry.type) == family(subject.type))
    if subject.identifier:
        found = _narrow_entries(found, lambda entry: entry.identifier == subject.identifier)
    if subject.type:
        found = _narrow_entries(found, lambda entry: entry.type == subject.type)
    return list(found)


def _narrow_entries(entries: dict[int, Subject], fits: Callable[[Subject], bool]) -> dict[int, Subject]:
    """Return the entries that fit, or all of them if none does."""
    return {index: entry for index, entry in entries.items() if fits(entry)} or entries
