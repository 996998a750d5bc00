"""Refuses the pipeline of an `init` whose Zone was refused. kubectl goes on after an error, and would replace it."""

from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.source_metadata.names import ZONE_CLASS_ANNOTATION
from libdnsapi.dns.problems import Problem
from webhook.answer import AdmissionAnswer
from webhook.documents import text_at, value_at
from webhook.review import Operation, Review
from webhook.validators.overlaps import preview_cluster_overlaps
from webhook.validators.snapshot import Snapshot


def find_printed_zone(review: Review) -> ObjectKey | None:
    """Return the Zone that was printed with a pipeline, if an edit changes the note of that Zone's class."""
    noted = _read_note(review.object)
    if review.operation is not Operation.UPDATE or noted in ("", _read_note(review.old)):
        return None
    refs = value_at(review.object, "spec", "zones", "refs")
    if not isinstance(refs, list) or not refs:
        return None
    return ObjectKey(text_at(refs[0], "namespace"), text_at(refs[0], "name"))


def preview_cluster_pipeline(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Refuse such an edit if the stored Zone has another class. Otherwise warn of overlaps."""
    zone = snapshot.zone
    if zone is None or zone.spec.zone_class_ref.name == _read_note(review.object):
        return preview_cluster_overlaps(review, snapshot)
    message = (
        f"names another class than the stored Zone {zone.key} has, so this would replace that Zone's pipeline. "
        "For a second Zone of one domain, run init again with another --name"
    )
    return AdmissionAnswer((Problem(f"metadata.annotations[{ZONE_CLASS_ANNOTATION}]", message),))


def _read_note(pipeline: JsonObject) -> str:
    return text_at(pipeline, "metadata", "annotations", ZONE_CLASS_ANNOTATION)
