"""What an unreachable webhook means for a waiting record. Nobody can apply its RecordSet again in that time."""

from collections.abc import Iterator
from math import inf

from tests.simulation.judge.delays import LATEST_WRITE, ROUNDING, delays, is_protected
from tests.simulation.judge.objects import REACTION, Claim, Objects

FAIR_TIME = 300
"""Seconds that people get after an outage, unless the Zone's delay is shorter."""
NOTICED_IN = 2 * REACTION + ROUNDING
"""Seconds of undisturbed work in which core must have noticed an outage."""


def closed_until(claim: Claim, objects: Objects, sent_at: float) -> float:
    """Return until when a record had to stay because of an outage, or -inf."""
    is_meant = claim.may_be_immediate or claim.wait_ended_at < inf or objects.zone_deleted_at < inf
    if is_meant or not is_protected(claim, objects):
        return -inf
    return max(_ends(claim, objects, min(claim.requested_at, sent_at)), default=-inf)


def _ends(claim: Claim, objects: Objects, decided_at: float) -> Iterator[float]:
    known = [each for each in delays(claim, objects, inf) if each is not None]
    fair, network = min(FAIR_TIME, *known), objects.network
    for namespace, start, end in network.admission.closures:
        if namespace == claim.namespace and start < decided_at - ROUNDING and claim.waits_since < end:
            yield end + fair - ROUNDING
    for start, end in network.admission.find_outages(claim.namespace) if fair else ():
        doubt = ROUNDING if network.worked(start, decided_at) else LATEST_WRITE + ROUNDING
        if start > decided_at - doubt:
            continue
        seen_from = end - NOTICED_IN
        was_running = max(start, claim.waits_since, claim.stopped_until, claim.blocked_until) <= seen_from
        yield end + fair - NOTICED_IN if was_running and network.worked(seen_from, end) else end


def excused_until(objects: Objects, delay: float) -> float:
    """Return until when an outage may keep records beyond their delay."""
    outages = objects.network.admission.outages
    return max((end + 2 * min(FAIR_TIME, max(delay, REACTION)) + NOTICED_IN for _, end in outages), default=-inf)
