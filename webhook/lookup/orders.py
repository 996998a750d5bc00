"""Finds the names of an Order that its namespace could not prove."""

import orjson

from libdnsapi._acme.placement import PlacedRecord, Unsolvable
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.references import is_object_name
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns.visibility import ancestors
from libdnsapi.runtime.errors import NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from webhook.acme.orders import CLUSTER_ISSUERS, AcmeIssuer, Order, ordered_records
from webhook.documents import object_at, text_at
from webhook.lookup.caches import Caches
from webhook.review import Review
from webhook.validators.shape import read


async def unsolvable_names(client: Kubernetes, caches: Caches, review: Review) -> tuple[Unsolvable, ...]:
    """Return the reasons. Raises KubernetesError if the ClusterIssuer cannot be read."""
    kind, name = (text_at(review.object, "spec", "issuerRef", part) for part in ("kind", "name"))
    order = read(Order, review.object, bulky=review.bulky)
    if not isinstance(order, Order) or kind != CLUSTER_ISSUERS.kind or not is_object_name(name):
        return ()
    try:
        issuer = object_at(orjson.loads(await client.get(CLUSTER_ISSUERS, ObjectKey("", name))), "spec", "acme")
    except NotFoundError:
        return (Unsolvable(f"ClusterIssuer {name} does not exist."),)
    records = ordered_records(review.namespace, order, AcmeIssuer.model_validate(issuer))
    places = map(caches.policies.place, records)
    return tuple(filter(None, (one if isinstance(one, Unsolvable) else _delegated(one, caches) for one in places)))


def _delegated(place: PlacedRecord, caches: Caches) -> Unsolvable | None:
    """Return a reason if a delegation hides the record. A wide rule of a parent Zone gives no names of its children."""
    above = (
        one for name in (place.name, *ancestors(place.name)) for one in caches.record_sets.named(place.zone.key, name)
    )
    if not any(one.held and one.type is RecordType.NS for one in above):
        return None
    return Unsolvable(
        f"Zone {place.zone.key} delegates {place.record.fqdn} to another zone, which must have the record."
    )
