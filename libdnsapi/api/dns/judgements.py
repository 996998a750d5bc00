"""Asks for the verdict on a model, as the controllers have it."""

from libdnsapi.api.dns.recordset import RecordSet, RecordSetStatus
from libdnsapi.api.status.verdicts import Judgement, judge_record_set


def judge_model(record_set: RecordSet, status: RecordSetStatus | None = None) -> Judgement:
    """Return the verdict on a controller's RecordSet, as if it had this status."""
    metadata = record_set.metadata
    document = {
        "metadata": {
            "generation": metadata.generation,
            "annotations": metadata.annotations,
            "deletionTimestamp": metadata.deletion_timestamp,
        },
        "spec": {"adoption": record_set.spec.adoption},
        "status": (status or record_set.status).to_json(),
    }
    return judge_record_set(document)
