"""Routing policies: what the options of an item ask for, and which record sets Route 53 allows at one name.

Source: Amazon Route 53 API Reference, "ResourceRecordSet".
"""

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum

from libdnsapi.api.providers.route53.payloads import RecordSetOptions
from libdnsapi.provider import RecordSet, UnwritableError, dns_excludes


class Policy(StrEnum):
    """The routing policies that dnsapi writes, by the names of their options. Stored digests depend on the values."""

    WEIGHTED = "weight"
    FAILOVER = "failover"
    LATENCY = "latencyRegion"
    GEOLOCATION = "geolocation"
    MULTIVALUE = "multiValueAnswer"


@dataclass(frozen=True, slots=True)
class Routing:
    """The routing policy and health check of a record set that has a set identifier.

    `value` is the weight, `Primary` or `Secondary`, the region, or `true`. For a location it is the continent, the
    country and the subdivision with `/` between them, such as `EU//` or `/US/CA`.
    """

    policy: Policy
    value: str
    health_check: str = ""

    def __str__(self) -> str:
        """Return the policy in the words of a RecordSet's options."""
        if self.policy is not Policy.GEOLOCATION:
            return f"{self.policy} {self.value}"
        return f"{self.policy} {'country' if self.value.startswith('/') else 'continent'} {self.value.strip('/')}"


def routing_of(record_set: RecordSet) -> Routing | None:
    """Return the routing of a record set. None if it is simple or has a policy that dnsapi does not know."""
    return record_set.routing if isinstance(record_set.routing, Routing) else None


def is_primary_without_check(record_set: RecordSet) -> bool:
    """Return True for a Primary that names no health check."""
    return record_set.routing == Routing(Policy.FAILOVER, "Primary")


def location(continent: str | None, country: str | None, subdivision: str | None) -> str:
    """Return the value of a geolocation policy."""
    return "/".join(part or "" for part in (continent, country, subdivision))


def desired_routing(set_identifier: str, options: RecordSetOptions) -> Routing | None:
    """Return the routing that options ask for. Raises UnwritableError unless identifier and policy go together."""
    place = options.geolocation
    values = {
        Policy.WEIGHTED: None if options.weight is None else str(options.weight),
        Policy.FAILOVER: options.failover,
        Policy.LATENCY: options.latency_region,
        Policy.GEOLOCATION: None if place is None else location(place.continent, place.country, place.subdivision),
        Policy.MULTIVALUE: "true" if options.multi_value_answer else None,
    }
    found = [Routing(policy, value, options.health_check_id or "") for policy, value in values.items() if value]
    if not set_identifier:
        if found or options.health_check_id:
            raise UnwritableError("a routing policy or health check needs a setIdentifier")
        return None
    if len(found) != 1:
        raise UnwritableError("a setIdentifier needs exactly one routing policy")
    return found[0]


def clash(first: RecordSet, second: RecordSet) -> str:
    """Return why two record sets with different keys cannot both exist at one name, or ""."""
    if first.key.type != second.key.type:
        return "a name with a CNAME can have no other type" if dns_excludes(first.key.type, second.key.type) else ""
    if not first.key.set_identifier or not second.key.set_identifier:
        return "record sets with and without a set identifier cannot have the same name and type"

    routing = routing_of(first)
    other_routing = routing_of(second)
    if routing is None and other_routing is None:  # dnsapi knows neither policy, so it knows no rule for them
        return ""
    if routing is None or other_routing is None or routing.policy != other_routing.policy:
        return "all record sets of one name and type must have the same routing policy"

    if routing.policy is Policy.MULTIVALUE:
        return ""
    if routing.policy is Policy.WEIGHTED:
        if _have_different_ttls(first, second):
            return "weighted record sets of one name and type must have the same TTL"
        return ""
    if routing.value == other_routing.value:
        return f"only one record set of a name and type can have {routing}"
    return ""


def _have_different_ttls(first: RecordSet, second: RecordSet) -> bool:
    if first.ttl is None or second.ttl is None:  # an alias has no TTL
        return False
    return first.ttl != second.ttl


def only_standbys(members: Iterable[RecordSet]) -> str:
    """Return a warning if all members of a group are meant to get no traffic, otherwise ""."""
    settings = {routing and (routing.policy, routing.value) for routing in map(routing_of, members)}
    if settings == {(Policy.WEIGHTED, "0")}:
        return "All members of this group have weight 0, so all of them get traffic. Give one a weight above 0."
    if settings == {(Policy.FAILOVER, "Secondary")}:
        return "This group has only a Secondary, so that gets all traffic. Add a Primary, or check its status."
    return ""
