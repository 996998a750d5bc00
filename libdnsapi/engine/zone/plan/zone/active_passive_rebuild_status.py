"""Reports what a rebuild has left over, and why it needs a person, or the next one would. Pure."""

from libdnsapi.api.dns.fields.active_passive import ActivePassiveStatus
from libdnsapi.api.dns.fields.notices import WARNING_MAX_LENGTH
from libdnsapi.api.status.active_passive import Role
from libdnsapi.engine.errors import Failure
from libdnsapi.engine.failures import Recovery, consequence_of, failure_message
from libdnsapi.engine.zone.model.active_passive_receipts import MOST_RECEIPTS, ReceiptSurvey, name_pages
from libdnsapi.engine.zone.model.observation import Observation, RetryAfter
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot

_BY_HAND = "After a rebuild, a person must confirm"
_NO_NAME = (
    "This cluster has no name, so a rebuilt one would stay passive. Set the chart value global.clusterName, and use "
    "the same name for each rebuild."
)
_NO_NAME_AND_PASSIVE = (
    "This cluster has no name, so it is passive. If it replaces a lost one, set the chart value global.clusterName to "
    "that one's name, and then run `kubectl dns activate`."
)
_TRIES = 2


def report_rebuild(
    status: ActivePassiveStatus, snapshot: ZoneSnapshot, observation: Observation, survey: ReceiptSurvey | None
) -> ActivePassiveStatus:
    """Return the status with the fields of `activation: Automatic`."""
    problem = None
    if not snapshot.settings.cluster_name:
        has_stayed_passive = snapshot.is_passive and not (snapshot.role and snapshot.role.awaits_own_turn)
        problem = _NO_NAME_AND_PASSIVE if has_stayed_passive else _NO_NAME
    if status.role != Role.ACTIVE:
        return status.model_copy(update={"rebuild_problem": problem})

    if survey is not None:
        left_over = len(survey.left_over) or None
        problem = problem or _check_pages(snapshot, survey, observation.receipts.failure) or _report_unfit(snapshot)
    elif stored := snapshot.zone_status.active_passive:
        # The process has just started, and has yet to read the zone.
        left_over = stored.left_over
        problem = problem or stored.rebuild_problem
    else:
        left_over = None
    return status.model_copy(update={"left_over": left_over, "rebuild_problem": problem})


def _check_pages(snapshot: ZoneSnapshot, survey: ReceiptSurvey, failure: RetryAfter | None) -> str | None:
    if failure is not None and survey.changes and _is_lasting(failure):
        refusal = "".join(f": {refusal.message}" for refusal in failure.error.refusals[:1])
        message = (
            f"{_BY_HAND} the newest records, because their receipts cannot be written to the TXT records "
            f"{name_pages(snapshot.group)}NUMBER. {failure_message(failure.error)}{refusal}"
        )
        return message[:WARNING_MAX_LENGTH]
    if survey.omitted:
        return (
            f"{_BY_HAND} some records, because a Zone has at most {MOST_RECEIPTS:,} receipts. Move records to a child "
            "Zone."
        )
    return None


def _report_unfit(snapshot: ZoneSnapshot) -> str | None:
    count = snapshot.state.unfit_receipts
    if not count or not snapshot.inherits:
        return None
    return (
        f"This cluster found receipts that did not fit any record ({count:,}), so it does not take those records over. "
        "They have changed, or this cluster has another address or key name for the DNS server. Run "
        "`kubectl dns take-over` to confirm the takeovers."
    )


def _is_lasting(failure: RetryAfter) -> bool:
    """Return False for a first failure that the next try usually mends, such as a page that had changed."""
    may_pass = consequence_of(failure.error).mends is Recovery.SOON or failure.error.failure is Failure.BATCH_REFUSED
    return not may_pass or failure.failures >= _TRIES
