"""The warnings that the provider controller has written into an item's entry."""

from collections.abc import Iterator

from core_controller.zoneunit.snapshot import ClaimFacts
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns.advice import Advice

_KNOWN = frozenset(reason.value for reason in WarningReason)


def provider_advice(facts: ClaimFacts) -> Iterator[Advice]:
    """Yield the provider's warnings for a claim. If core has found a delegation above it, its own warning is enough."""
    entry = next((place.status for place in facts.placed if place.status is not None and not place.foreign), None)
    for warning in (entry.warnings if entry is not None else None) or ():
        twice = warning.reason == WarningReason.HIDDEN_BY_DELEGATION and facts.visibility.hidden_by is not None
        if warning.reason in _KNOWN and not twice:
            yield Advice(WarningReason(warning.reason), warning.message)
