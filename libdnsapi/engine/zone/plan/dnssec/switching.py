"""Asks for the call that turns signing on or off, and says why it waits. Pure."""

from libdnsapi.api.dns.fields.dnssec import SigningReport
from libdnsapi.api.status.dnssec import SigningCause as Cause
from libdnsapi.api.status.dnssec import SigningState as State
from libdnsapi.engine.errors import ServiceError
from libdnsapi.engine.failures import Recovery, consequence_of, failure_message
from libdnsapi.engine.zone.plan.dnssec.facts import Facts, Step, with_state


def switch_signing(facts: Facts, report: SigningReport) -> Step:
    """Return the step that makes the call, unless the Zone is paused or another read is scheduled."""
    state = State(report.state)
    if facts.paused:
        return Step(with_state(report, state, Cause.RESUME))
    if error := facts.last_read.switch_error:
        cause, text = error_wait(error)
        report = with_state(report, state, cause, text)
    else:
        report = with_state(report, state, Cause.PROVIDER)
    return Step(report, switches=facts.last_read.again_at is None)


def error_wait(error: ServiceError) -> tuple[Cause, str]:
    """Return the cause and the text for a failed call."""
    cause = Cause.PROVIDER if consequence_of(error).mends is Recovery.SOON else Cause.REPAIR
    return cause, f"{failure_message(error).removesuffix('.')}."
