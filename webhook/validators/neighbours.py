"""Warnings about a RecordSet's surroundings: a missing Zone, and names that resolvers do not see."""

from collections.abc import Iterator

from libdnsapi.api.advice.admission_warnings import ZONE_MISSING
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.dns.names import fqdn
from libdnsapi.rules.ownership.addresses import address_rivals, shared_name
from libdnsapi.rules.ownership.readers import TenantReader
from libdnsapi.rules.warnings.visibility_advice import lasting_advice, passing_advice
from libdnsapi.rules.zones.children import child_mismatch, explain_impossible_ds
from webhook.review import Operation, Review
from webhook.validators.snapshot import KnownRecordSet, Snapshot


def missing_zone(review: Review, record_set: RecordSet, snapshot: Snapshot) -> Iterator[str]:
    """Yield a warning if a RecordSet's Zone does not exist.

    It suggests a Zone with a similar key that allows the RecordSet.
    """
    if review.operation is not Operation.CREATE:
        return
    near = next((zone for zone in snapshot.near_zones if _takes_some(review, zone, snapshot)), None)
    zones = f"`kubectl dns zones --namespace {review.namespace}` lists the Zones that you may use."
    advice = f"Do you mean {near.key}?" if near is not None else zones
    yield (
        f"Zone {record_set.zone_key} {ZONE_MISSING} {advice} "
        "spec.zoneRef cannot be changed: if it is misspelt, delete this RecordSet and create it again."
    )


def surroundings(review: Review, record_set: KnownRecordSet, zone: Zone, snapshot: Snapshot) -> Iterator[str]:
    """Yield warnings about names that resolvers will not see: the RecordSet's own, and others because of it."""
    reader = TenantReader(review.namespace, snapshot.labels.get(review.namespace), zone, snapshot.other_zones)
    domain = zone.spec.domain_name
    if snapshot.child is not None:
        yield from _warn_of_child(record_set, snapshot.child, domain)
    for advice in lasting_advice(record_set, snapshot.visibility, domain, reader):
        yield advice.message
    staying = (
        other for other in snapshot.record_sets if other.held and not other.leaving and other.name == record_set.name
    )
    for rival in address_rivals(record_set, (other for other in staying if not other.gives_way_to(record_set)))[:1]:
        yield shared_name(fqdn(record_set.name, domain), rival)
    if review.operation is Operation.CREATE:
        is_team = review.namespace != zone.metadata.namespace
        for advice in passing_advice(record_set, snapshot.visibility, domain, reader, is_team=is_team):
            yield advice.message


def _warn_of_child(record_set: KnownRecordSet, child: Zone, domain: str) -> Iterator[str]:
    """Yield why `fromZone` cannot work. Of another namespace's Zone, it tells only if that has the right domain."""
    if mismatch := child_mismatch(child, fqdn(record_set.name, domain), record_set.type.body):
        if child.key.namespace == record_set.key.namespace:
            yield mismatch
    elif record_set.type is RecordType.DS and (obstacle := explain_impossible_ds(child)):
        yield obstacle


def left_delegations(review: Review, snapshot: Snapshot) -> Iterator[str]:
    """Yield warnings about delegations to a deleted Zone. Others could take over the name."""
    for parent, record in snapshot.delegations:
        reader = TenantReader(review.namespace, snapshot.labels.get(review.namespace), parent)
        whose = f" by RecordSet {record.key}" if reader.may_know(record) else ""
        name = fqdn(record.name, parent.spec.domain_name)
        if record.child == review.key:
            yield (
                f"The delegation of {name}{whose} is withdrawn once this Zone has no RecordSets, unless that "
                f"RecordSet has {DELETION_POLICY_ANNOTATION}: Retain."
            )
        elif record.child is None and record.original is None:
            yield (
                f"{name} stays delegated to this Zone's name servers{whose}. "
                "Delete the delegation first: anyone who gets a zone on these servers can answer for the name."
            )


def _takes_some(review: Review, zone: Zone, snapshot: Snapshot) -> bool:
    """Return True if a Zone allows any RecordSet of a namespace.

    Otherwise that namespace must not learn that it exists.
    """
    labels = snapshot.labels.get(review.namespace, {})
    return zone.metadata.namespace == review.namespace or any(
        not rule.namespaces.selector.is_empty and rule.namespaces.selector.matches(labels)
        for rule in zone.spec.allowed_record_sets or ()
    )
