"""Tells how to undo a change of a record that comes from an Ingress, a route, a Service or a DNSEndpoint."""

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo.notes import Note, Step
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.unclaimed import SOURCE_OBJECT
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.shared.history.writes import shown_content


def advise_restoring(title: str, namespace: str, claim: RecordSet | None, earlier: str = "") -> Note:
    """Return the step that brings a record back. Only an existing RecordSet, `claim`, names its source objects."""
    objects = _name_objects(claim) or f"{SOURCE_OBJECT} in {namespace}"
    line = f"{title}: apply the earlier version of {objects}"
    return Note(Step.SOURCE, f"{line}. The record had {earlier}" if earlier else line)


def advise_reverting(title: str, claim: RecordSet, content: Document | None) -> Note:
    """Return the step that gives a RecordSet its earlier content. None means that the record did not exist."""
    if content is None:
        return Note(Step.SOURCE, f"{title} is new: remove it from {_name_objects(claim) or SOURCE_OBJECT}")
    earlier = shown_content(claim.spec.type, content)
    return advise_restoring(title, claim.metadata.namespace, claim, earlier)


def advise_giving_back(title: str, namespace: str, claim: RecordSet | None, earlier: str) -> Note:
    """Return the step for a record that was taken over. No version of the object has ever had its content."""
    objects = _name_objects(claim) or f"{SOURCE_OBJECT} in {namespace}"
    return Note(Step.TAKEN_OVER, f"{title} had {earlier}. It was taken over for {objects}")


def _name_objects(claim: RecordSet | None) -> str:
    return ", ".join(map(str, marks.contributors(claim))) if claim else ""
