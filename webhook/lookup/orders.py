"""Finds the names of an Order that its namespace could not prove."""

import orjson

from libdnsapi._acme.placement import PlacedRecord, Unsolvable
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.references import is_object_name
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns._other_zones import ZoneVisibility, visibility_of
from libdnsapi.dns.visibility import ancestors
from libdnsapi.runtime.errors import NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from webhook.acme.orders import CLUSTER_ISSUERS, AcmeIssuer, Order, ordered_records
from webhook.documents import object_at, text_at
from webhook.lookup.caches import Caches
from webhook.lookup.neighbours import delegations
from webhook.review import Review
from webhook.validators.shape import read


async def unsolvable_names(client: Kubernetes, caches: Caches, review: Review) -> tuple[Unsolvable, ...]:
    """Return why names of an ACME Order cannot be proven. Raises KubernetesError if its issuer cannot be read."""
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
    return tuple(reason for place in places if (reason := _reason(place, caches)))


def _reason(place: PlacedRecord | Unsolvable, caches: Caches) -> Unsolvable | None:
    """Return why a challenge cannot be solved, or None.

    A delegation is reported before a missing rule, because adding the rule would not help.
    """
    if isinstance(place, Unsolvable):
        return (place.refused and _hidden(place.refused, caches)) or place
    return _hidden(place, caches) or _contested(place, caches)


def _hidden(place: PlacedRecord, caches: Caches) -> Unsolvable | None:
    """Return why resolvers would not find a challenge's record in this Zone, or None if they would."""

    def has(name: str, type_: RecordType) -> bool:
        return any(one.held and one.type is type_ for one in caches.record_sets.named(place.zone.key, name))

    subject = f"Zone {place.zone.key} delegates {place.record.fqdn}"
    if any(has(name, RecordType.NS) for name in (place.name, *ancestors(place.name))):
        return Unsolvable(
            f"{subject} to another zone. The ClusterIssuer needs a solver with that zone in config.zoneRef."
        )
    if has(place.name, RecordType.CNAME):
        return Unsolvable(
            f"{subject} by CNAME. The ClusterIssuer needs a solver with cnameStrategy: Follow "
            "and the target in config.recordName."
        )
    return None


def _contested(place: PlacedRecord, caches: Caches) -> Unsolvable | None:
    """Return a reason if a team could have created the chosen Zone for a domain that belongs to others."""
    if place.record.zone and place.record.zone.namespace:
        return None
    parents = (parent for parent, _ in delegations(place.zone, caches.record_sets, caches.zones))
    agreeing = {zone.key.namespace for zone in (place.zone, *parents)}
    others = (zone for zone in caches.policies.containing(place.record.fqdn) if zone.key.namespace not in agreeing)
    if not any(visibility_of(zone) is ZoneVisibility.PUBLIC for zone in others):
        return None
    return Unsolvable(
        f"Zones of several namespaces contain {place.record.fqdn}. "
        "The ClusterIssuer's solver must name one in config.zoneRef, with its namespace."
    )
