"""Explains why a record set is live or not, and who can act. `record_steps.py` finds the steps."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum

from kubectl_dns.objects import problems, unclaimed
from kubectl_dns.objects.claimed_record import KEPT, ORPHANED, ClaimedRecord
from kubectl_dns.objects.source_kinds import SourceName
from kubectl_dns.shared.diagnosis.waits import CONFIRM_PART, DISPLACED_ADVICE, QUEUE_ADVICE, WAIT_ADVICE, fill_advice
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.commands import complete_advice, omit_identity, spell_dns, spell_kubectl
from libdnsapi.api.advice.reasons import ACTORS, ADVICE, AUTHOR, NOBODY, OPERATOR, ZONE_OWNER
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.source_metadata.names import MANAGED_BY_LABEL
from libdnsapi.api.status.reason_table import Verdict, needs_somebody
from libdnsapi.api.status.states import State
from libdnsapi.api.status.waits import WaitCause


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
    leaving_out: str = ""
    """How the author can do without the record. It comes before the Zone's owner replaces somebody else's."""
    handover: Action | None = None
    """The advice for giving the name of this record set to a team that waits for it."""
    excuse: Verdict | None = None
    """Why the RecordSet needs nobody although it is not live, or CANNOT_TELL."""
    verdict: Verdict = Verdict.CANNOT_TELL
    """The verdict on the RecordSet, and on the requests that it was made for."""
    is_wanted: bool = True
    """False if the sources made it, and its objects are known to be gone or to ask for other names."""
    is_asked_for: bool = False
    """True if a source object of its namespace asks for its name."""
    zone_unread: bool = False
    """True if the user cannot read the Zone, and so is neither its owner nor the operator."""
    was_published: bool = False
    """True if the provider may have a record from before the RecordSet's last edit."""

    @property
    def keeps_earlier_answer(self) -> bool:
        """True if only an edit is stopped. The record from before it stays."""
        stopped_at = {step.id for step in self.steps if step.stops}
        is_unsent = self.record.summary.state in {State.PENDING, State.HELD, State.REFUSED}
        return self.was_published and is_unsent and stopped_at <= {"policy", "provider", "controller"}

    @property
    def stopped(self) -> Step | None:
        """The first step that keeps the record set from being live."""
        return next((step for step in self.steps if step.stops), None)

    @property
    def has_fault(self) -> bool:
        """True if a step stops it, or it is among the problems."""
        return self.stopped is not None or bool(self.record.problem)

    @property
    def is_live(self) -> bool:
        """True if it works, and DNS has shown nothing else."""
        return self.verdict is Verdict.WORKS and not self.has_fault

    @property
    def is_known_to_fail(self) -> bool:
        """True if it has a fault, and no record that the user cannot see may give its values."""
        return self.has_fault and self.excuse is not Verdict.CANNOT_TELL

    @property
    def blocked(self) -> bool:
        """True if nothing is known to be wrong in DNS, but changes do not reach the provider until somebody acts."""
        stops = [step for step in self.steps if step.stops]
        if not stops or self.record.deleted:
            return False
        if any(step.id not in {"zone", "policy", "provider"} for step in stops):
            return False
        first = stops[0]
        if self._is_queued(first):
            return False
        if self.answered:
            return self.record.verdict is Verdict.NEEDS_SOMEBODY or needs_somebody(first.reason)
        return first.reason in problems.NO_ACCESS

    @property
    def actions(self) -> list[Action]:
        """Advice for a record set that is not live: who can fix the first failed step, and how.

        Faults of the RecordSet itself follow, because they remain after that step is fixed.
        """
        actions = self._list_own_actions()
        if self.leaving_out and actions and actions[0].who == ZONE_OWNER:
            text = f"{self.leaving_out} Otherwise the {ZONE_OWNER} must act. {actions[0].text}"
            actions[0] = Action(AUTHOR, text)
        if self.handover is not None and self.handover not in actions:
            actions.append(self.handover)
        return actions

    def _list_own_actions(self) -> list[Action]:
        if self.record.problem == problems.STRAY_COPY:
            return [self._remove_copy()]
        if template := _OPERATORS_ADVICE.get(self.record.problem):
            with omit_identity(when=self.zone_unread):
                return [Action(OPERATOR, template.format(check=spell_dns("check")))]
        with omit_identity(when=self.zone_unread):
            if for_waiting_record := self._advise_waiting_record():
                return for_waiting_record
            remedies = self._remedies()
        actions = [*map(self._at_the_source, remedies), *self._mend_target(), *self.source_actions]
        if self.record.problem == WarningReason.OUTDATED:
            actions.append(Action(OPERATOR, _RESUME_UPDATES))
        return actions

    def _remove_copy(self) -> Action:
        owner = self.record.owner
        delete = spell_kubectl("delete", "rset", owner.name, "--namespace", owner.namespace)
        keep = f"To keep the record as your own, remove the RecordSet's label {MANAGED_BY_LABEL}."
        return Action(AUTHOR, f"{keep} Otherwise delete it: {delete}")

    def _advise_waiting_record(self) -> list[Action]:
        """Return the advice if the record has lost its RecordSet, or the RecordSet waits for such a record."""
        if self.record.due_at:
            return [*self._while_it_waits()]
        if self.record.unclaimed and self.record.deleted:
            confirm = f"To delete them: {spell_dns('confirm', str(self.record.zone))}"
            return [Action(ZONE_OWNER, f"{unclaimed.RETAIN_ZONE} {confirm}")]
        if problems.awaits_takeover(self.record.summary):
            return [*self._before_the_takeover()]
        if self.record.unclaimed:
            action = _UNCLAIMED_ADVICE[self.record.unclaimed]
            return [Action(action.who, complete_advice(action.text))]
        return []

    def _mend_target(self) -> Iterator[Action]:
        if not self.record.target or all(step.reason != WarningReason.DANGLING_TARGET for step in self.steps):
            return
        owner = self.sources[0] if self.sources else f"RecordSet {self.record.owner}"
        command = spell_dns("explain", self.record.target)
        yield Action(AUTHOR, f"Publish the target, or give {owner} another one. To see why it is missing: {command}")

    def _at_the_source(self, action: Action) -> Action:
        if action is self.own_action or action.who != AUTHOR:
            return action
        if not self.sources or self.record.summary.reason not in _NEED_AN_EDIT:
            return action
        return Action(AUTHOR, f"{action.text} Edit {self.sources[0]}, not the RecordSet that was made for it.")

    def _before_the_takeover(self) -> Iterator[Action]:
        command = spell_dns("confirm", str(self.record.zone), only=self.record.name)
        waits = "This RecordSet takes over when the old record is due."
        yield Action(ZONE_OWNER, f"{waits} To end the delay now, or if deletions are held: {command}")

    def _while_it_waits(self) -> Iterator[Action]:
        record = self.record
        if record.is_being_deleted:
            yield from self._remedies()
            return
        if self.webhook_unreachable:
            yield Action(OPERATOR, _REPAIR_WEBHOOK)
        again = f"To keep the record, apply its manifest again in namespace {record.owner.namespace}."
        if record.of_source:
            again = f"To keep the record, {unclaimed.ASK_AGAIN} in namespace {record.owner.namespace}."
        if record.of_source and self.is_asked_for:
            again = "An object still asks for this name. To keep an answer, do what its steps say."
        for other in self.others:
            if other.owner.namespace == record.owner.namespace and other.summary.state is State.REFUSED:
                refusal = other.summary.message.removesuffix(".")
                again = f"RecordSet {other.owner} is refused, so it does not stop the deletion: {refusal}."
        yield Action(AUTHOR, f"{again} If the namespace is being deleted, the Zone's owner can run `kubectl dns keep`.")
        if record.summary.waits_for == WaitCause.DELETION_DELAY:
            command = spell_dns("confirm", str(record.zone), record.name)
            yield Action(ZONE_OWNER, f"To delete it now: {command}")
        else:
            yield from self._remedies()

    def _remedies(self) -> list[Action]:
        stopped = self.stopped
        if stopped is None:
            return []
        if stopped.id == "answer":
            return [Action(ZONE_OWNER, self._after_an_edit)]
        if stopped.id == "dnssec":
            return [Action(ZONE_OWNER, _REPAIR_CHAIN)]
        if stopped.reason == WarningReason.DISPLACED:
            text = fill_advice(DISPLACED_ADVICE, str(self.record.zone), self.record.owner.namespace)
            return [Action(ZONE_OWNER, text)]
        if stopped.id not in {"deletion", "provider"}:
            return self._advise_step(stopped)

        if for_wait := self._advise_wait():
            return [for_wait]
        if not stopped.reason and self.record.problem:  # a deletion that the provider cannot finish
            stopped = next((step for step in self.steps if step.stops and step.id == "provider"), None)
        return [] if stopped is None else self._advise_step(stopped)

    def _advise_wait(self) -> Action | None:
        """Return the advice for the cause in `status.waitsFor`, if it has its own."""
        cause = self.record.summary.waits_for
        if cause not in WAIT_ADVICE or (cause == WaitCause.ZONE and self.zone_missing and not self.record.deleted):
            return None
        who, template = WAIT_ADVICE[cause]
        if cause == WaitCause.CONFIRMATION and not self.zone_deleted:
            template += CONFIRM_PART
        return Action(who, fill_advice(template, str(self.record.zone), self.record.owner.namespace))

    def _advise_step(self, stopped: Step) -> list[Action]:
        """Return the advice for the reason of a step, and then for the other faults that the author must mend."""
        if stopped.reason not in _REASONS:
            return [Action(AUTHOR, "Do what the message says, or use another name.")] if stopped.id == "hidden" else []
        if self._is_queued(stopped):
            text = QUEUE_ADVICE.get(self.record.summary.waits_for, "Wait. The change is sent without help.")
            return [Action(NOBODY, text)]

        reasons = [Reason(stopped.reason)]
        for step in self.steps:
            has_failed = step.result is ExplanationResult.FAIL and step.reason in _REASONS
            if has_failed and ACTORS[Reason(step.reason)] == AUTHOR:
                reasons.append(Reason(step.reason))
        return [self._remedy(reason) for reason in dict.fromkeys(reasons)]

    def _remedy(self, reason: Reason) -> Action:
        if self.own_action is not None and reason == self.record.summary.reason:
            return self.own_action
        if reason is Reason.EXTERNAL_RESOURCE_NOT_FOUND and self.zone_missing:
            page = manual.page(manual.ZONE_MISSING)
            return Action(ZONE_OWNER, f"Follow the message in the status of Zone {self.record.zone}, and see {page}.")
        return Action(ACTORS[reason], complete_advice(_OWN_ADVICE.get(reason, ADVICE[reason].action)))

    def _is_queued(self, step: Step) -> bool:
        return step.id == "provider" and problems.is_queued(self.record.summary)

    @property
    def _after_an_edit(self) -> str:
        """The advice for a record set whose status is fine, but whose DNS answer is wrong."""
        zone = str(self.record.zone)
        if self.paused:
            then = f"The Zone is paused, so nothing is restored until: {spell_dns('resume', zone)}"
        else:
            then = f"To compare with the provider now: {spell_dns('reconcile', zone)}"
        return (
            "Somebody may have changed the record at the provider, or this name server lags. "
            f"To keep such a change, put it into RecordSet {self.record.owner} first. {then}"
        )


_REASONS = frozenset(Reason)
_OPERATORS_ADVICE = {
    problems.UNANSWERED: "Find out whether the controllers run: {check}",
    problems.OVERDUE: "Find out whether the provider can be read and written: {check}",
    problems.UNASKED: "If no pipeline takes its Zone, delete the RecordSet. Otherwise check the sources: {check}",
}
_RESUME_UPDATES = "Let a pipeline take the name again, or give it a policy that updates and deletes records."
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
_UNCLAIMED_ADVICE = {
    KEPT: Action(
        ZONE_OWNER,
        "To change the record, create a RecordSet; after `keep`, in the same namespace. "
        "To remove it, delete that once it is live.",
    ),
    ORPHANED: Action(ZONE_OWNER, "Create the RecordSet again, or have the name released with: kubectl dns restore"),
}
