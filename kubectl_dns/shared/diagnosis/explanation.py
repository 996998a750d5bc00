"""Explains why a record set is live or not: the steps from its Zone to the provider, and who can act."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

from kubectl_dns.objects import problems, unclaimed, zone_facts
from kubectl_dns.objects.claimed_record import KEPT, ORPHANED, ClaimedRecord
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.source_kinds import SourceName
from kubectl_dns.shared.diagnosis.results import Result
from kubectl_dns.shared.diagnosis.waits import CONFIRM_PART, QUEUE_ADVICE, WAIT_ADVICE, fill_advice
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.commands import complete_advice, omit_identity, spell_dns
from libdnsapi.api._dnssec import SigningState
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.advice import ACTORS, ADVICE, AUTHOR, NOBODY, OPERATOR, ZONE_OWNER
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.states import CONDITIONS, State, state_of_condition, summarise


class ExplanationResult(StrEnum):
    """How a step ended."""

    OK = "ok"
    WAIT = "wait"
    """Pending, or held until a person acts."""
    FAIL = "fail"
    WARN = "warn"
    """Resolvers get the record, but it needs a person."""
    INFO = "info"
    UNKNOWN = "unknown"
    """The user may not read the object that decides this step."""


@dataclass(frozen=True, slots=True)
class Step:
    """One thing that must be right for a name to be live."""

    id: str
    result: ExplanationResult
    message: str
    reason: str = ""

    @property
    def stops(self) -> bool:
        """True if this step keeps the name from being live."""
        return self.result in {ExplanationResult.FAIL, ExplanationResult.WAIT}


@dataclass(frozen=True, slots=True)
class Action:
    """Advice about a problem: who can act, and what they should do."""

    who: str
    text: str


@dataclass(frozen=True, slots=True)
class Explanation:
    """The steps for one record set. `others` are RecordSets that request the same name and type in this Zone."""

    record: ClaimedRecord
    steps: Sequence[Step]
    others: Sequence[ClaimedRecord] = ()
    visibility: str = ""
    """The visibility of the record set's Zone, or "" if it is unknown."""
    answered: bool = False
    """True if a name server answers with the record set's values."""
    paused: bool = False
    zone_deleted: bool = False
    zone_missing: bool = False
    """True if `ExternalResourceNotFound` can only mean the zone, and not a record to adopt."""
    webhook_unreachable: bool = False
    sources: Sequence[SourceName] = ()
    """The objects that the RecordSet was made for."""
    source_actions: Sequence[Action] = ()
    """The advice for faults of these objects."""
    own_action: Action | None = None
    """The advice for the RecordSet's reason, if there is better than the general one."""
    excuse: Result | None = None
    """Why the RecordSet needs nobody although it is not live, or UNKNOWN."""
    is_asked_for: bool = False
    """True if a source object of its namespace asks for its name."""
    zone_unread: bool = False
    """True if the user cannot read the Zone, and so is neither its owner nor the operator."""

    @property
    def stopped(self) -> Step | None:
        """The first step that keeps the record set from being live."""
        return next((step for step in self.steps if step.stops), None)

    @property
    def is_known_to_fail(self) -> bool:
        """True if a step stops it, and no record that the user cannot see may give its values."""
        return self.stopped is not None and self.excuse is not Result.UNKNOWN

    @property
    def blocked(self) -> bool:
        """True if nothing is known to be wrong in DNS, but changes do not reach the provider until somebody acts."""
        stops = [step for step in self.steps if step.stops]
        if not stops or self.record.deleted or any(step.id not in {"zone", "policy", "provider"} for step in stops):
            return False
        if self._is_queued(stops[0]):
            return False
        return problems.needs_somebody(stops[0].reason) if self.answered else stops[0].reason in problems.NO_ACCESS

    @property
    def actions(self) -> list[Action]:
        """Advice for a record set that is not live: who can fix the first failed step, and how.

        Faults of the RecordSet itself follow, because they remain after that step is fixed.
        """
        with omit_identity(when=self.zone_unread):
            if for_waiting_record := self._advise_waiting_record():
                return for_waiting_record
            remedies = self._remedies()
        return [*map(self._at_the_source, remedies), *self._mend_target(), *self.source_actions]

    def _advise_waiting_record(self) -> list[Action]:
        """Return the advice if the record has lost its RecordSet, or the RecordSet waits for such a record."""
        if self.record.due_at:
            return [*self._while_it_waits()]
        if self.record.unclaimed and self.record.deleted:
            confirm = f"To delete them: {spell_dns('confirm', '/'.join(self.record.zone))}"
            return [Action(ZONE_OWNER, f"{unclaimed.RETAIN_ZONE} {confirm}")]
        if problems.awaits_takeover(self.record.summary):
            return [*self._before_the_takeover()]
        if self.record.unclaimed:
            action = _UNCLAIMED[self.record.unclaimed][1]
            return [Action(action.who, complete_advice(action.text))]
        return []

    def _mend_target(self) -> Iterator[Action]:
        if not self.record.target or all(step.reason != WarningReason.DANGLING_TARGET for step in self.steps):
            return
        owner = self.sources[0] if self.sources else f"RecordSet {'/'.join(self.record.owner)}"
        command = spell_dns("explain", self.record.target)
        yield Action(AUTHOR, f"Publish the target, or give {owner} another one. To see why it is missing: {command}")

    def _at_the_source(self, action: Action) -> Action:
        if (
            action is self.own_action
            or action.who != AUTHOR
            or not self.sources
            or self.record.summary.reason not in _NEED_AN_EDIT
        ):
            return action
        return Action(AUTHOR, f"{action.text} Edit {self.sources[0]}, not the RecordSet that was made for it.")

    def _before_the_takeover(self) -> Iterator[Action]:
        command = spell_dns("confirm", "/".join(self.record.zone), only=self.record.name)
        waits = "This RecordSet takes over when the old record is due."
        yield Action(ZONE_OWNER, f"{waits} To end the delay now, or if deletions are held: {command}")

    def _while_it_waits(self) -> Iterator[Action]:
        record = self.record
        if self.webhook_unreachable:
            yield Action(OPERATOR, _REPAIR_WEBHOOK)
        again = f"To keep the record, apply its manifest again in namespace {record.owner[0]}."
        if record.of_source:
            again = f"To keep the record, {unclaimed.ASK_AGAIN} in namespace {record.owner[0]}."
        if record.of_source and self.is_asked_for:
            again = "An object still asks for this name. To keep an answer, do what its steps say."
        for one in (one for one in self.others if one.owner[0] == record.owner[0]):
            if one.summary.state is State.REFUSED:
                refusal = one.summary.message.removesuffix(".")
                again = f"RecordSet {'/'.join(one.owner)} is refused, so it does not stop the deletion: {refusal}."
        yield Action(AUTHOR, f"{again} If the namespace is being deleted, the Zone's owner can run `kubectl dns keep`.")
        if record.summary.waits_for == WaitCause.DELETION_DELAY:
            command = spell_dns("confirm", "/".join(record.zone), record.name)
            yield Action(ZONE_OWNER, f"To delete it now: {command}")
        else:
            yield from self._remedies()

    def _remedies(self) -> list[Action]:
        stopped = self.stopped
        if stopped is not None and stopped.id in {"answer", "dnssec"}:
            return [Action(ZONE_OWNER, self._after_an_edit if stopped.id == "answer" else _REPAIR_CHAIN)]
        if stopped is not None and stopped.id in {"deletion", "provider"}:
            if advice := WAIT_ADVICE.get(self.record.summary.waits_for):
                has_parts = self.record.summary.waits_for == WaitCause.CONFIRMATION and not self.zone_deleted
                text = advice[1] + CONFIRM_PART * has_parts
                return [Action(advice[0], fill_advice(text, "/".join(self.record.zone), self.record.owner[0]))]
            if not stopped.reason and self.record.problem:  # a deletion that the provider cannot finish
                stopped = next((one for one in self.steps if one.stops and one.id == "provider"), None)
        if stopped is None or stopped.reason not in set(Reason):
            is_hidden = stopped is not None and stopped.id == "hidden"
            return [Action(AUTHOR, "Do what the message says, or use another name.")] * is_hidden
        if self._is_queued(stopped):
            text = QUEUE_ADVICE.get(self.record.summary.waits_for, "Wait. The change is sent without help.")
            return [Action(NOBODY, text)]
        failed = (step.reason for step in self.steps if step.result is ExplanationResult.FAIL)
        own = (Reason(each) for each in failed if each in set(Reason) and ACTORS[Reason(each)] == AUTHOR)
        reasons = dict.fromkeys((Reason(stopped.reason), *own))
        return [self._remedy(reason) for reason in reasons]

    def _remedy(self, reason: Reason) -> Action:
        if self.own_action is not None and reason == self.record.summary.reason:
            return self.own_action
        if reason is Reason.EXTERNAL_RESOURCE_NOT_FOUND and self.zone_missing:
            zone, page = "/".join(self.record.zone), manual.page("reference/missing.md")
            return Action(ZONE_OWNER, f"Follow the message in the status of Zone {zone}, and see {page}.")
        return Action(ACTORS[reason], complete_advice(_OWN_ADVICE.get(reason, ADVICE[reason].action)))

    def _is_queued(self, step: Step) -> bool:
        return step.id == "provider" and problems.is_queued(self.record.summary)

    @property
    def _after_an_edit(self) -> str:
        """The advice for a record set whose status is fine, but whose DNS answer is wrong."""
        zone = "/".join(self.record.zone)
        if self.paused:
            then = f"The Zone is paused, so nothing is restored until: {spell_dns('resume', zone)}"
        else:
            then = f"To compare with the provider now: {spell_dns('reconcile', zone)}"
        return (
            "Somebody may have changed the record at the provider, or this name server lags. "
            f"To keep such a change, put it into RecordSet {'/'.join(self.record.owner)} first. {then}"
        )


_REPAIR_WEBHOOK = (
    "The API server cannot call the webhook, so no manifest can be applied, and the record stays meanwhile. "
    f"Repair that first: see {manual.page(manual.WEBHOOK_UNREACHABLE)}."
)
_NEED_AN_EDIT = {
    Reason.DENIED_BY_POLICY,
    Reason.INVALID_PROVIDER_PAYLOAD,
    Reason.PROVIDER_INVALID_REQUEST,
    Reason.RECORD_SET_CONFLICT,
}
"""The reasons whose advice is another name or value."""
_OWN_ADVICE = {Reason.OWNER_STATE_NOT_RESOLVED: "Follow the message above."}
"""The advice for reasons with several causes, where only the status message has the remedy."""
_REPAIR_CHAIN = "Have the DS in the parent Zone corrected or deleted. With rdata.fromZone, it follows this Zone's keys."
_SIGNING_WARNINGS = {
    WarningReason.DS_MISMATCH: ExplanationResult.FAIL,
    WarningReason.SIGNING_STALLED: ExplanationResult.WARN,
    WarningReason.INSECURE_DELEGATION: ExplanationResult.INFO,
}
_UNCLAIMED = {
    KEPT: (
        Step("ledger", ExplanationResult.INFO, "the RecordSet ended with its namespace or by `keep`; the record stays"),
        Action(
            ZONE_OWNER,
            "To change the record, create a RecordSet; after `keep`, in the same namespace. "
            "To remove it, delete that once it is live.",
        ),
    ),
    ORPHANED: (
        Step("ledger", ExplanationResult.WARN, "the RecordSet does not exist, and the name is reserved for it"),
        Action(ZONE_OWNER, "Create the RecordSet again, or have the name released with: kubectl dns restore"),
    ),
}


def is_zone_missing(claim: Document, zone: Document | None) -> bool:
    """Return True if a Zone says that its zone is missing, or a RecordSet needs no existing record."""
    adoption = claim["spec"].get("adoption")
    needs_record = bool(adoption) and adoption.get("whenMissing") != "Create"
    return not needs_record or (zone is not None and zone_facts.is_gone(zone))


def steps(claim: Document, record: ClaimedRecord, zone: Document | None) -> Iterator[Step]:
    """Yield the steps that the API knows about a RecordSet. `zone` is None if you may not read it."""
    if zone is not None or record.summary.reason != Reason.ZONE_NOT_RESOLVED:  # else the condition tells of the Zone
        yield _zone(record, zone)
    value = record.shown + ("" if record.ttl is None else f", TTL {record.ttl}")
    yield Step("claim", ExplanationResult.OK, f"RecordSet {'/'.join(record.owner)}: {value}")
    if record.unclaimed and record.deleted and record.summary.waits_for:
        yield Step("deletion", ExplanationResult.WAIT, f"the RecordSet was deleted. {record.summary.message}")
        return
    if record.unclaimed in _UNCLAIMED:
        yield _UNCLAIMED[record.unclaimed][0]
    if problems.has_shared_answer(claim):  # only its warnings tell whether resolvers get that answer
        yield from (step for step in _status(claim, record, zone) if step.id not in {"policy", "provider"})
    else:
        yield from _status(claim, record, zone)
    yield from _signing(zone or {})


def _signing(zone: Document) -> Iterator[Step]:
    warnings = zone_facts.warnings(zone)
    if reason := next((one for one in _SIGNING_WARNINGS if one in warnings), None):
        yield Step("dnssec", _SIGNING_WARNINGS[reason], warnings[reason], reason)
    elif signing := zone_facts.signing(zone):
        result = ExplanationResult.OK if signing.state == SigningState.READY else ExplanationResult.INFO
        yield Step("dnssec", result, f"{signing.state}. {signing.message}")


def _status(claim: Document, record: ClaimedRecord, zone: Document | None) -> Iterator[Step]:
    generation = claim["metadata"].get("generation", 0)
    status = claim.get("status") or {}
    found = {one["type"]: one for one in status.get("conditions") or ()}
    if claim["metadata"].get("deletionTimestamp"):
        yield _deletion(record, zone)
        found = {type_: one for type_, one in found.items() if one.get("observedGeneration", 0) >= generation}
    for type_, name in ((ConditionType.ACCEPTED, "policy"), (ConditionType.PROGRAMMED, "provider")):
        if type_ not in found and record.summary.reason and not record.deleted:
            yield Step(name, ExplanationResult.INFO, "nothing is sent until the Zone accepts it")
        elif name == "provider" and record.has_no_ds and record.summary.state is State.LIVE:
            yield Step(name, ExplanationResult.OK, "no record is needed, because the child Zone offers no DS")
        elif type_ in found or not record.deleted:
            yield _condition(name, type_, found.get(type_), generation)
    for warning in status.get("warnings") or ():
        yield _warning(warning["reason"], warning["message"], zone, record)


def _warning(reason: str, message: str, zone: Document | None, record: ClaimedRecord) -> Step:
    if problems.hides(reason, zone):
        return Step("hidden", ExplanationResult.FAIL, message)
    if reason == WarningReason.DANGLING_TARGET and record.target:  # the name itself then has no address
        return Step("target", ExplanationResult.FAIL, message, reason)
    if reason in problems.MISLEADING or reason == record.problem:
        return Step("warning", ExplanationResult.WARN, message, reason)
    return Step("warning", ExplanationResult.INFO, message)


def _deletion(record: ClaimedRecord, zone: Document | None) -> Step:
    deletions = ((zone or {}).get("status") or {}).get("heldDeletions")
    if not deletions:
        return Step("deletion", ExplanationResult.WAIT, "the RecordSet is being deleted")
    noun, verb, them = ("deletion", "is", "it") if deletions["count"] == 1 else ("deletions", "are", "them")
    message = f"{deletions['count']} {noun} in this Zone {verb} held until its owner confirms {them}"
    message += f": {spell_dns('confirm', '/'.join(record.zone))} (or `keep`, to keep the records)"
    return Step("deletion", ExplanationResult.WAIT, message, Reason.PROVIDER_CHANGE_DEFERRED)


def _zone(record: ClaimedRecord, zone: Document | None) -> Step:
    name = f"{'private ' * zone_facts.is_private(zone)}Zone {'/'.join(record.zone)}"
    if zone is None:
        return Step("zone", ExplanationResult.UNKNOWN, f"{name}, which you may not read")
    paused = (zone.get("status") or {}).get("paused")
    summary = summarise(zone, CONDITIONS["Zone"])
    if paused and not zone_facts.is_gone(zone):
        return Step(
            "zone",
            ExplanationResult.INFO,
            f"{name} is paused since {paused['since']}: nothing is changed at the provider",
        )
    if zone["metadata"].get("deletionTimestamp") and summary.reason in _ONLY_WAITS:
        way_back = f"For the way back, see {manual.page('reference/missing.md')}"
        return Step("zone", ExplanationResult.WARN, f"{name} is being deleted, and waits for its records. {way_back}")
    if summary.state is State.LIVE:
        return Step("zone", ExplanationResult.OK, f"{zone['spec']['domainName']}, {name}")
    result = ExplanationResult.WAIT if summary.state.passes or summary.state is State.HELD else ExplanationResult.FAIL
    if zone_facts.is_private(zone) and record.summary.state is State.LIVE and summary.reason in _ABOUT_NETWORKS:
        result = ExplanationResult.INFO
    return Step("zone", result, f"{name} is {summary.state}: {summary.message or 'not decided yet'}", summary.reason)


_ONLY_WAITS = {Reason.PROVIDER_CHANGE_PENDING, Reason.PROVIDER_CHANGE_DEFERRED}
"""The reasons of a deleted Zone that still serves its records."""
_ABOUT_NETWORKS = {Reason.PROVIDER_CHANGE_PENDING, Reason.PROVIDER_CONFLICT, Reason.PROVIDER_INVALID_REQUEST}
"""The message of a private Zone with a network that is not associated. Its records are live in the other networks."""
_GOOD = {
    ConditionType.ACCEPTED: "the Zone accepts it",
    ConditionType.PROGRAMMED: "the provider has the requested record",
}


def _condition(name: str, type_: ConditionType, condition: Mapping[str, Any] | None, generation: int) -> Step:
    if condition is None or (condition.get("observedGeneration") or 0) < generation:
        return Step(name, ExplanationResult.WAIT, "not decided yet", Reason.RECONCILING)
    state = state_of_condition(type_, condition["status"], condition["reason"])
    if state is State.LIVE:
        return Step(name, ExplanationResult.OK, _GOOD[type_])
    waits = state.passes or state in {State.HELD, State.PASSIVE}
    return Step(
        name, ExplanationResult.WAIT if waits else ExplanationResult.FAIL, condition["message"], condition["reason"]
    )
