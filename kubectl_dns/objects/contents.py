"""The part of a RecordSet's spec that says what to publish."""

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.claims import spec_document
from kubectl_dns.objects.models import RecordSet

NO_CONTENT = ("zoneRef", "provider", "type", "name", "setIdentifier", "adoption")


def content_of(claim: RecordSet) -> Document:
    """Return TTL, body and options of a RecordSet, as JSON that can be written back."""
    return {name: value for name, value in spec_document(claim).items() if name not in NO_CONTENT}
