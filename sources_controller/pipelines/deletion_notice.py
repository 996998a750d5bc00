"""The Event about a deleted pipeline: its records stay, and how to delete them."""

from libdnsapi.api.deletions.retain_advice import ZONE_RECIPE
from libdnsapi.api.externaldns.dnsprovider import pipeline_name, pipeline_resource, short_hash
from libdnsapi.api.meta import reference_to
from libdnsapi.api.source_metadata.names import PIPELINE_LABEL
from libdnsapi.runtime.events import Event
from libdnsapi.sources.pipelines.chosen_zones import PipelineObject


def deletion_notice(source: PipelineObject) -> Event:
    """Return the event about a pipeline that is gone."""
    label = f"{PIPELINE_LABEL}={short_hash(pipeline_name(source.key))}"
    note = (
        "the pipeline was deleted, but its RecordSets stay. Deleting them deletes their records, unless you retain them"
        f" ({ZONE_RECIPE}). To delete those that no other pipeline inherits:"
        f" kubectl delete recordsets --all-namespaces --selector {label}"
    )
    if source.spec.protection is not None:
        note += (
            ". Its Zones stay protected: the records then wait for the deletion delay or for `kubectl dns confirm`,"
            " and a Zone can be deleted only after its records"
        )
    if source.spec.preview:
        note = "the preview was deleted, and so are its RecordSets. No record changes"
    return Event(reference_to(pipeline_resource(source.key), source), "Normal", "PipelineDeleted", note, "Delete")
