"""A line of a plan for a source object, while its RecordSet has no verdict yet."""

from dataclasses import dataclass, replace

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.manifests import ManifestKey

_COMES_BACK = "To get the RecordSet back, undo this change of the {}."
_IF_READ = "If a pipeline reads this object, it gets no record:"
_TLS_ONLY = "This wildcard gets no record. Only spec.tls has it, so the hosts of the rules work without it."


def select_shown_fields(spec: Document) -> Document:
    """Return a RecordSet's spec without what the pipeline adds to all of them."""
    return {field: value for field, value in spec.items() if field not in {"provider", "adoption"}}


@dataclass(frozen=True, slots=True)
class Draft:
    """A source object's change, and the RecordSet whose verdict it shares. Without `manifest`, that one is deleted."""

    change: PlannedChange
    record_set: ManifestKey | None = None
    manifest: Document | None = None
    may_be_unread: bool = False
    """True if nothing shows that the sources read the object. It may be meant for another controller."""
    is_overlooked: bool = False
    """True if no pipeline takes the name. That is a problem only if nothing else answers for it."""
    is_new_host: bool = False
    """True if the stored object does not ask for this name. Only then is a host without a record worth a line."""
    is_optional: bool = False
    """True for a wildcard that only names a certificate."""
    old_answers: tuple[ClaimedRecord, ...] = ()
    """The records that the object has at this name today, and that this request would edit or replace."""

    def take_verdict(self, judged: PlannedChange | None) -> PlannedChange:
        """Return the change with the verdict and the notes of its RecordSet."""
        change = self.change if judged is None else self._copy_verdict(judged)
        if self.is_optional and change.is_refused:
            return replace(change.untried(), action=PlannedAction.NONE).warned(_TLS_ONLY)
        if self.may_be_unread and change.verdict is not PlanVerdict.ACCEPTED:
            unread = replace(change.untried(), action=PlannedAction.NONE, may_be_refused=True, adoption=None)
            return unread.warned(_IF_READ, *change.notes)
        return change

    def _copy_verdict(self, judged: PlannedChange) -> PlannedChange:
        if _only_removes_object(judged):
            return replace(self.change, action=PlannedAction.NONE, stored=judged.stored)
        change = replace(
            self.change,
            verdict=judged.verdict,
            needs_care=self.change.needs_care or judged.needs_care,
            is_disposable=judged.is_disposable,
            is_passive=judged.is_passive,
            adoption=judged.adoption,
            lacks_name=judged.lacks_name,
            gets_name=judged.gets_name,
            may_lack_name=judged.may_lack_name,
            rule_effect=judged.rule_effect,
            stored=judged.stored,
        )
        # After a change of rules, a stored RecordSet can get its first record, or an edit that was refused.
        if judged.stored is not None and judged.action is PlannedAction.CREATE:
            change = replace(change, action=PlannedAction.CREATE, before=None)
        elif judged.rule_effect and judged.before:
            change = replace(change, action=judged.action, before=select_shown_fields(judged.before))
        if judged.is_answered:
            change = replace(change, action=PlannedAction.NONE, is_answered=True)

        notes = [f"{change.entry}: {note}" if change.entry else note for note in judged.notes]
        is_deleted = self.manifest is None
        is_replaced_outside = change.is_indirect and judged.is_replaced
        if is_deleted and judged.notes and not (judged.is_passive or is_replaced_outside):
            notes.append(_COMES_BACK.format("pipeline" if change.is_indirect else change.key.kind))
        return change.with_notes(*notes)


def _only_removes_object(change: PlannedChange) -> bool:
    """Return True for the deletion of a RecordSet that has no record."""
    stored = change.stored_record_set
    if change.action is not PlannedAction.DELETE or stored is None or change.is_refused:
        return False
    return change.is_unpublished or not claims.describe_record(stored, {}).is_published
