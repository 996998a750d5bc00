"""Warnings for all kinds about annotations with our own prefixes that have no effect."""

from collections.abc import Callable, Iterator, Mapping

from libdnsapi.api.dns.annotations import annotation_problems
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION, DELETION_POLICY_ANNOTATION
from libdnsapi.contract.specs.deletion_policy import misplaced_policy_problems
from webhook.answer import ALLOWED, AdmissionAnswer
from webhook.documents import object_at, text_at, value_at
from webhook.review import Review
from webhook.validators.snapshot import Snapshot
from webhook.validators.terminating import terminating_warnings

Rule = Callable[[Review, Snapshot], AdmissionAnswer]


def preview_annotations(kind: str, rule: Rule | None = None) -> Rule:
    """Return a rule that runs another rule and then warns about annotations without effect.

    For an object that is being deleted, a warning about that replaces the other rule. A misplaced deletion policy is
    refused here too, because the validating entry sees no edit of the metadata alone.
    """

    def preview(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
        if problems := tuple(misplaced_policy_problems(kind, review.object, review.old)):
            return AdmissionAnswer(problems)
        if review.is_leaving:
            answer = AdmissionAnswer(warnings=tuple(terminating_warnings(kind, review)))
        else:
            answer = rule(review, snapshot) if rule is not None else ALLOWED
        if not review.changes_annotations:
            return answer
        return AdmissionAnswer(answer.problems, (*answer.warnings, *_warnings(kind, review)))

    return preview


def _warnings(kind: str, review: Review) -> Iterator[str]:
    found = object_at(review.object, "metadata", "annotations")
    texts = {name: value for name, value in found.items() if isinstance(value, str)}
    if kind == "RecordSet":
        yield from policy_warnings(texts)
        texts.pop(DELETION_POLICY_ANNOTATION, None)
    yield from annotation_problems(kind, texts)
    if kind == "Zone":
        yield from _token_warnings(review.object)


def policy_warnings(annotations: Mapping[str, str]) -> Iterator[str]:
    """Yield the warning for a RecordSet's wrong deletion policy, with the field's path."""
    if (policy := annotations.get(DELETION_POLICY_ANNOTATION)) is not None:
        for problem in annotation_problems("RecordSet", {DELETION_POLICY_ANNOTATION: policy}):
            yield f"metadata.annotations[{DELETION_POLICY_ANNOTATION}]: {problem}"


def _token_warnings(zone: JsonObject) -> Iterator[str]:
    """Yield a warning for a token that confirms nothing, because it was used, is outdated or never existed."""
    given = text_at(object_at(zone, "metadata", "annotations"), CONFIRM_DELETIONS_ANNOTATION)
    deletions = object_at(zone, "status", "heldDeletions")
    token = text_at(deletions, "token")
    if not given or given == token:
        return
    if not token:
        yield (
            f"Annotation {CONFIRM_DELETIONS_ANNOTATION} has no effect: a token works only once, and "
            "status.heldDeletions names none now."
        )
    else:
        count = value_at(deletions, "count")
        yield (
            f"Annotation {CONFIRM_DELETIONS_ANNOTATION} has the wrong token. To confirm the {count} held deletions, "
            f"write {token}."
        )
