"""Predicts whether core will allow a RecordSet by its Zone's allowedRecordSets.

This must run before any other message about the Zone. It refuses nothing itself, because core decides who may use a
Zone.
"""

from libdnsapi.api.dns.zone import Zone
from libdnsapi.rules.access import policy
from webhook.validators.snapshot import KnownRecordSet, Snapshot


def zone_refusal(zone: Zone, record_set: KnownRecordSet, snapshot: Snapshot) -> str | None:
    """Return why a Zone does not allow a RecordSet, or None. The Zone's own namespace is always allowed."""
    namespace = record_set.key.namespace
    return policy.zone_refusal(zone, namespace, snapshot.labels.get(namespace, {}), record_set.name, record_set.type)
