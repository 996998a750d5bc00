"""How the zones of a leader and its follower answer differently, although all copies are equal."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from core_controller.zoneunit.facts.follower_partners import ServingPartner
from core_controller.zoneunit.snapshot import UnitSnapshot
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.domains import relative_name
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.api.provider_table import wildcards_cover_empty_names
from libdnsapi.rules.zones.followers import asks_together

_ADOPT = (
    f'If this zone has the record already, use its TTL, and annotate this Zone {ALLOW_ADOPTION_ANNOTATION}: "true".'
)
_ADDRESS = "Together needs the address of the name server {}. Create an A or AAAA RecordSet for it in the leader."
_UNMANAGED = "The leader's zone has records that no RecordSet owns. To copy them, adopt them with `kubectl dns import`."
_ONLY_HERE = "This zone has records that no RecordSet owns. Delete them, or create their RecordSets in the leader."
_WILDCARD = "Only one provider answers from a wildcard for a host with records below it. Give each such host a record."


class ZoneDifference(NamedTuple):
    """Some differences of one cause."""

    number: int
    examples: Sequence[str] | None
    cause: str
    remedy: str


def find_differences(snapshot: UnitSnapshot, zone: Zone) -> Iterator[ZoneDifference]:
    """Yield them in the order in which the owner should mend them."""
    if snapshot.leader is None:
        return
    own, leader = ServingPartner(zone, snapshot.unit), ServingPartner(snapshot.leader, snapshot.leader_unit)
    if (found := leader.report.unmanaged) and found.count:
        yield ZoneDifference(found.count, found.examples, "unmanaged", _UNMANAGED)
    for server in snapshot.unaddressed_servers:
        record = f"{relative_name(server, zone.spec.domain_name)} A"
        yield ZoneDifference(1, [record], "a name server without a RecordSet", f"{_ADDRESS.format(server)} {_ADOPT}")
    if asks_together(zone) and (found := own.report.unmanaged) and found.count:
        yield ZoneDifference(found.count, found.examples, "unmanaged at the follower", f"{_ONLY_HERE} {_ADOPT}")
    for partner, other in ((own, leader), (leader, own)):
        if partner.answers.uncovered and wildcards_cover_empty_names(other.zone.spec.provider.name):
            cause = f"only Zone {other.name} answers from the wildcard"
            yield ZoneDifference(partner.answers.uncovered, partner.answers.uncovered_examples, cause, _WILDCARD)


def describe_listed_servers(first: ServingPartner, second: ServingPartner) -> str:
    """Return which servers a person must remove so that neither apex lists the other Zone, or ""."""
    unclear = first.servers_beside(second) & second.servers_beside(first)
    steps = []
    for partner, other in ((first, second), (second, first)):
        foreign = other.servers_beside(partner) - unclear
        if listed := foreign.intersection(partner.answers.name_servers or ()):
            servers = ", ".join(sorted(listed))
            steps.append(f"Remove {servers} from the apex NS of Zone {partner.zone.key} at its provider.")
    if unclear:
        steps.append(f"Both Zones list {', '.join(sorted(unclear))}. Keep each only at the provider that runs it.")
    return " ".join(steps)
