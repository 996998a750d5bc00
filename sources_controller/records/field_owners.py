"""Decides when an edit drops a RecordSet's managedFields. Pure.

Tracking them is a large part of the API server's work for each edit and status. It starts again with the next
server-side apply, which still conflicts with our values. See "Clearing managedFields" in
https://kubernetes.io/docs/reference/using-api/server-side-apply/.
"""

from libdnsapi.api.meta import ObjectMeta
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.source_metadata.generated import GENERATED_ANNOTATION
from libdnsapi.sources.records.recordsets import DesiredRecordSet


def has_only_our_fields(metadata: ObjectMeta, desired: DesiredRecordSet) -> bool:
    """Return True if nobody else has added metadata. The spec does not count, because an edit replaces all of it."""
    return (
        metadata.labels.keys() <= desired.labels.keys()
        and metadata.annotations.keys() <= {*desired.annotations, GENERATED_ANNOTATION}
        and set(metadata.finalizers) <= {RECORDSET_FINALIZER}
        and not metadata.owner_references
    )
