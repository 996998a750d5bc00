"""Which RecordSets move together, and what their copies are."""

from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, followers, members
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.rivals import place
from kubectl_dns.objects.zone_facts import is_protected
from kubectl_dns.shared.exports.manifests import without_source, written_metadata
from libdnsapi.api.names import API_VERSION, DELETION_POLICY_ANNOTATION, MOVE_TO_ANNOTATION
from libdnsapi.dns._addresses import ADDRESS_TYPES

ADOPTION = {"enabled": True}


@dataclass(frozen=True, slots=True)
class Move:
    """The move of one RecordSet. `before` is None once the old object is gone, `after` until the new one exists."""

    old: ZoneKey
    new: ZoneKey
    before: Document | None
    after: Document | None

    @property
    def spec(self) -> Document:
        """The spec of the new RecordSet: the same record, with adoption."""
        return wanted(self.before or self.after or {})

    @property
    def copy(self) -> Document:
        """The new RecordSet, which takes over the record, the labels and the annotations of the old one."""
        metadata = (without_source(written_metadata(self.before)) if self.before else {}) | {
            "namespace": self.new[0],
            "name": self.new[1],
        }
        return {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": self.spec}

    @property
    def annotations(self) -> dict[str, str]:
        """The annotations that make the old RecordSet retain its record and pass it to the new namespace."""
        return {DELETION_POLICY_ANNOTATION: "Retain", MOVE_TO_ANNOTATION: self.new[0]}

    @property
    def is_done(self) -> bool:
        """True if only the new RecordSet exists, and its `adoption` has been removed."""
        return self.before is None and self.after is not None and "adoption" not in self.after["spec"]


def wanted(claim: Document) -> Document:
    """Return the spec of a RecordSet's copy."""
    namespace, name = claims.zone_of(claim)
    return {**claims.movable(claim), "zoneRef": {"namespace": namespace, "name": name}, "adoption": ADOPTION}


def with_siblings(cluster: Cluster, named: Move) -> list[Move]:
    """Return the moves of all RecordSets that belong together, also of those that an interrupted run has half moved.

    These are the members of a group, and in a protected Zone the address types of a name.
    """
    claim = named.before or named.after or {}
    zone = claims.readable_zone(cluster, claims.zone_of(claim))
    addresses = zone is not None and is_protected(zone) and claim["spec"]["type"] in ADDRESS_TYPES
    if not members.identifier(claim["spec"]) and not addresses:
        return [named]
    (source, _), (target, _) = named.old, named.new
    old, new = ({one["metadata"]["name"]: one for one in cluster.list("recordsets", ns)} for ns in (source, target))
    old = {name: one for name, one in old.items() if not followers.original(one)}
    owners = (one for name, one in old.items() if claims.has_name(one) and (name in new or not _ends(one, claim)))
    copies = (one for name, one in new.items() if _is_copy(one) and name not in old)
    names = {one["metadata"]["name"] for one in (*owners, *copies) if _is_sibling(one, claim, addresses=addresses)}
    others = sorted(names - {named.old[1]})
    return [named, *(Move((source, name), (target, name), old.get(name), new.get(name)) for name in others)]


def _is_sibling(one: Document, other: Document, *, addresses: bool) -> bool:
    is_member = one["spec"]["type"] == other["spec"]["type"] and bool(members.identifier(one["spec"]))
    return place(one) == place(other) and (is_member or (addresses and one["spec"]["type"] in ADDRESS_TYPES))


def _ends(one: Document, named: Document) -> bool:
    """Return True for a deleted RecordSet of another type. A copy would bring it back."""
    return "deletionTimestamp" in one["metadata"] and one["spec"]["type"] != named["spec"]["type"]


def _is_copy(claim: Document) -> bool:
    return bool(claim["spec"].get("adoption") == ADOPTION)
