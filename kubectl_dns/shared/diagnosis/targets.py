"""Finds a CNAME or alias that leads to nothing in a Zone of another provider.

A provider's controller warns of that within its own Zones. It has not read those of the others.
"""

from collections.abc import Sequence

from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.diagnosis.view import View
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.states import State
from libdnsapi.dns.targets import is_service_name


def find_dangling_target(pair: Pair, view: View, servers: Sequence[str] | None) -> Step | None:
    """Return a failed step if a live record's target is known to have no address."""
    claim, record = pair
    if record.problem or record.summary.state is not State.LIVE or not record.target:
        return None
    # A name with an underscore leads to no host, and its target may be empty for long (RFC 8552).
    if is_service_name(record.name):
        return None
    places = view.known.find_closest(record.target)
    if not places or any(place.provider.name == claim.spec.provider.name for place in places):
        return None

    from kubectl_dns.shared.diagnosis.other_answers import find_answer  # noqa: PLC0415 — slow imports, rarely needed

    if any(find_answer(view, place, record.target, "", servers).answers is not False for place in places):
        return None
    message = f"it points to {record.target}, which has no address in {places[0]}"
    return Step("target", ExplanationResult.FAIL, message, WarningReason.DANGLING_TARGET.value)
