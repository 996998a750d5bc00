"""The part of a RecordSet's spec that says what to publish."""

from kubectl_dns.objects.claims import Document

NO_CONTENT = ("zoneRef", "provider", "type", "name", "setIdentifier", "adoption")


def content_of(claim: Document) -> Document:
    """Return TTL, body and options of a RecordSet."""
    return {name: value for name, value in claim["spec"].items() if name not in NO_CONTENT}
