"""Objects for the validators, stored or in a request."""

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import ObjectKey
from tests.webhook.objects import cluster_dns_provider, dns_provider, identity, record_set, zone, zone_class
from webhook.answer import AdmissionAnswer
from webhook.review import Review
from webhook.routes import ENTRIES
from webhook.validators.snapshot import KnownRecordSet, Snapshot

OBJECTS = [zone(), record_set(), zone_class(), identity(), dns_provider(), cluster_dns_provider()]
ZONE = ObjectKey("app", "example-com")
LABELS = {"tenant": {"dns": "yes"}, "app": {}, "stranger": {}}
REFUSED = "This RecordSet will not be accepted now: "


def known(namespace: str, name: str, type_: RecordType = RecordType.A, *, held: bool = True) -> KnownRecordSet:
    """Return a RecordSet of the zone."""
    return KnownRecordSet(ObjectKey(namespace, f"r-{name}"), ZONE, name, type_, held)


def admitted(review: Review) -> AdmissionAnswer:
    (entry,) = (one for one in ENTRIES if one.resource.kind == review.object["kind"] and not one.warns)
    rule = entry.rule(review)
    assert rule is not None
    return rule(review, Snapshot())
