"""Says who gets a name once its record is deleted. Core's own rules for conflicts decide."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, rivals, zone_contents
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.terminal.output import count
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.dns.exclusions import allows_beside_cname
from libdnsapi.rules.ownership.addresses import address_owner
from libdnsapi.rules.ownership.owners import NameClaim, conflict, seniority

SHOWN = 20
_UNSEEN = "You may not list the RecordSets of all namespaces. If one waits for such a name, it then gets that name."


@dataclass(frozen=True, slots=True)
class _Claim:
    """A RecordSet as a `NameClaim`."""

    key: ObjectKey
    type: RecordType
    set_identifier: str
    leaving: bool = False

    def to_json(self) -> JsonObject:
        return {}


@dataclass(frozen=True, slots=True)
class _Rules:
    """The `PairRules` of a built-in provider."""

    provider: str

    def coexist(self, one: NameClaim, other: NameClaim) -> bool:
        return allows_beside_cname(self.provider, one.type, other.type)

    def problem(self, one: NameClaim, other: NameClaim) -> str:
        return ""


def describe_takeovers(cluster: Cluster, zone: Zone, deleted: Sequence[RecordSet]) -> Iterator[str]:
    """Yield a sentence for each waiting RecordSet that is published in place of these records."""
    if not deleted or zone.metadata.deleting:
        return
    listed, is_whole = zone_contents.list_record_sets(cluster, zone.key)
    heirs = _find_heirs(deleted, listed)
    for record in claims.describe_records(heirs, claims.index_domains([zone]))[:SHOWN]:
        yield (
            f"{record.name} then goes to namespace {record.owner.namespace}: its RecordSet {record.owner.name} "
            f"waits for this name, and publishes {record.title} {record.shown}."
        )
    if len(heirs) > SHOWN:
        yield f"The same goes for {count(len(heirs) - SHOWN, 'more waiting RecordSet')}."
    if not is_whole and zone.spec.allowed_record_sets:
        yield _UNSEEN


def _find_heirs(deleted: Sequence[RecordSet], listed: Sequence[RecordSet]) -> list[RecordSet]:
    """Return the waiting RecordSets that only the deleted records keep from their names."""
    deleted_at = _group_by_place(deleted)
    listed_at = _group_by_place(listed)
    heirs = []
    for place, going in deleted_at.items():
        going_keys = {claim.key for claim in going}
        owners = [claim for claim in listed_at[place] if claims.has_name(claim) and claim.key not in going_keys]
        waiting = filter(rivals.waits, listed_at[place])
        # The oldest gets the name, and may keep the others out.
        for claim in sorted(waiting, key=lambda claim: seniority(claim.metadata.creation_timestamp, claim.key)):
            if _is_blocked(claim, going) and not _is_blocked(claim, owners):
                heirs.append(claim)
                owners.append(claim)
    return heirs


def _group_by_place(record_sets: Sequence[RecordSet]) -> defaultdict[rivals.RecordPlace, list[RecordSet]]:
    grouped = defaultdict[rivals.RecordPlace, list[RecordSet]](list)
    for claim in record_sets:
        grouped[rivals.place(claim)].append(claim)
    return grouped


def _is_blocked(claim: RecordSet, owners: Sequence[RecordSet]) -> bool:
    wanted = _as_name_claim(claim)
    others = [_as_name_claim(owner) for owner in owners]
    rules = _Rules(claim.spec.provider.name)
    return conflict(wanted, others, rules) is not None or address_owner(wanted, others) is not None


def _as_name_claim(claim: RecordSet) -> _Claim:
    return _Claim(claim.key, claim.spec.type, claim.spec.set_identifier or "")
