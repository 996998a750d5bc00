"""Which failures currently stop a zone's calls. Retries become rare, so the rate of calls cannot tell. Pure."""

from collections.abc import Iterator, Mapping

from libdnsapi.api.reasons import Reason
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import Recovery, consequence_of
from libdnsapi.engine.zone.model.observation import LASTING, Observation
from libdnsapi.engine.zone.model.problems import QUOTA_REACHED, Problem, find_rejections
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot

_BY_PROBLEM: Mapping[str, Failure] = {
    Reason.PROVIDER_ACCESS_DENIED: Failure.ACCESS_DENIED,
    QUOTA_REACHED: Failure.LIMIT_EXCEEDED,
}
_BY_REJECTION: Mapping[str, Failure] = {
    Reason.PROVIDER_UNAVAILABLE: Failure.UNAVAILABLE,
    Reason.PROVIDER_INVALID_REQUEST: Failure.BATCH_REFUSED,
}


def find_failures(snapshot: ZoneSnapshot, observation: Observation, found: Mapping[Problem, int]) -> set[Failure]:
    """Return the failures that the zone has not got over. `found` are its problems."""
    failures = {_BY_PROBLEM[problem.reason] for problem in found if problem.reason in _BY_PROBLEM}

    for error, attempts in _last_errors(snapshot, observation):
        # A busy account is throttled now and then, and the next try succeeds.
        may_pass_soon = consequence_of(error).mends is Recovery.SOON and attempts < LASTING
        if not may_pass_soon:
            failures.add(error.failure)

    for rejection in find_rejections(snapshot, observation).values():
        keeps_failing = rejection.failures >= LASTING and not rejection.over_quota
        if keeps_failing and rejection.reason in _BY_REJECTION:
            failures.add(_BY_REJECTION[rejection.reason])
    return failures


def _last_errors(snapshot: ZoneSnapshot, observation: Observation) -> Iterator[tuple[ServiceError, int]]:
    """Yield the error of each kind of call that waits for another try, and how often in a row it has failed."""
    waits = (
        observation.reading,
        observation.writing,
        observation.tagging,
        observation.apex.failure,
        observation.active_record.failure,
        observation.networks.reading,
        *observation.networks.failures.values(),
    )
    for wait in waits:
        if wait is not None:
            yield wait.error, wait.failures

    # A Zone that does not ask for DNSSEC needs no rights for it.
    signing = observation.signing if snapshot.unit.spec.zone.dnssec else None
    if signing is not None:
        for error in (signing.read_error, signing.switch_error):
            if error is not None:
                yield error, signing.attempts
