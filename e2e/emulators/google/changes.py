"""The rules of `changes.create`. A change is applied as a whole or not at all (discovery)."""

from collections.abc import Iterator

import dns.exception
import dns.rdata

from e2e.emulators.google.errors import ApiError, Json, exists, invalid, not_found, required
from e2e.emulators.google.world import RecordSets, World, Zone

TYPES = frozenset(
    {"A", "AAAA", "ALIAS", "CAA", "CNAME", "DNSKEY", "DS", "HTTPS", "IPSECKEY", "MX", "NAPTR", "NS", "PTR", "SOA"}
    | {"SPF", "SRV", "SSHFP", "SVCB", "TLSA", "TXT"}
)
"""The supported types (records)."""
Problems = Iterator[tuple[int, tuple[str, str]]]


def apply(world: World, zone: Zone, change: Json) -> Json:
    """Apply a change and return it as pending. Raises ApiError with all problems that have the first one's status."""
    if not change.get("additions") and not change.get("deletions"):
        raise ApiError(400, required("entity.change"))
    after = dict(zone.record_sets)
    problems = [*_delete(world, after, change), *_add(world, zone, after, change), *_quotas(world, after, change)]
    if problems:  # Several come in one answer (kubernetes-sigs/external-dns#2817); their order is assumed.
        status = problems[0][0]
        raise ApiError(status, *(problem for code, problem in problems if code == status))
    if (zone.body["dnsName"], "NS") not in after:  # hashicorp/terraform-provider-google#836
        raise ApiError(400, ("invalidZoneApex", "The apex of a zone needs one record set of type 'NS'."))
    zone.record_sets = after
    zone.changes.append({**change, "id": str(len(zone.changes)), "status": "pending"})
    return zone.changes[-1]


def _elements(world: World, change: Json, part: str) -> Iterator[tuple[str, tuple[str, str], Json]]:
    for index, each in enumerate(change.get(part, ())):
        name, type_ = each.get("name", "").lower(), each.get("type", "")  # lower case is assumed
        yield f"entity.change.{part}[{f'{name}][{type_}' if world.names_elements else index}]", (name, type_), each


def _content(record_set: Json) -> object:
    return record_set.get("ttl"), record_set.get("rrdatas", []), record_set.get("routingPolicy")


def _delete(world: World, record_sets: RecordSets, change: Json) -> Problems:
    """Delete what matches exactly (discovery), TTL included (kubernetes-sigs/external-dns#467).

    That spelling and order of the values count is assumed: it is the strictest reading.
    """
    for element, key, each in _elements(world, change, "deletions"):
        if key not in record_sets:
            yield 404, not_found(element, "{} ({})".format(*key))
        elif _content(record_sets[key]) != _content(each):
            yield 412, ("conditionNotMet", f"Precondition not met for '{element}'")
        else:
            del record_sets[key]


def _add(world: World, zone: Zone, record_sets: RecordSets, change: Json) -> Problems:
    for element, (name, type_), each in _elements(world, change, "additions"):
        rivals = TYPES - {"CNAME"} if type_ == "CNAME" else {"CNAME"}
        if wrong := list(_malformed(element, zone.body["dnsName"], name, each)):
            yield from ((400, problem) for problem in wrong)
        elif (name, type_) in record_sets:  # java
            yield 409, exists(element, f"{name} ({type_})")
        elif any((name, other) in record_sets for other in rivals):  # kubernetes-sigs/external-dns#3885
            text = f"The resource record set '{element}' is invalid because a CNAME cannot have other types beside it."
            yield 400, ("cnameResourceRecordSetConflict", text)
        else:
            record_sets[name, type_] = {**each, "name": name}


def _malformed(element: str, apex: str, name: str, record_set: Json) -> Iterator[tuple[str, str]]:
    type_, values = record_set.get("type", ""), record_set.get("rrdatas", [])
    if not f".{name}".endswith(f".{apex}"):  # mantl/mantl#1082
        yield invalid(f"{element}.name", name)
    if type_ not in TYPES:  # java
        yield invalid(f"{element}.type", type_)
        return
    if record_set.get("ttl", 0) < 0:  # java
        yield invalid(f"{element}.ttl", record_set["ttl"])
    if not values and "routingPolicy" not in record_set:  # discovery
        yield required(f"{element}.rrdata")
    if type_ == "NS" and name.startswith("*."):  # records
        yield "wildcardNotAllowed", f"The resource record set '{element}' must not be a wildcard."
    for index, value in enumerate(values):
        if not _is_valid(type_, value):
            yield invalid(f"{element}.rrdata[{index}]", value)


def _is_valid(type_: str, value: str) -> bool:
    """Values are zone-file text (discovery), and names need their final dot (DNSControl/dnscontrol#349)."""
    try:
        dns.rdata.from_text("IN", "CNAME" if type_ == "ALIAS" else type_, value).to_wire()
    except dns.exception.DNSException, ValueError:
        return False
    return True


def _quotas(world: World, after: RecordSets, change: Json) -> Problems:
    """Yield the exceeded quotas, whose numbers are from quotas.

    The answers for the three quotas per change are real (kubernetes-sigs/external-dns#1028). The names of the other two
    are assumed.
    """
    additions, deletions = change.get("additions", []), change.get("deletions", [])
    octets = sum(len(value.encode()) for each in (*additions, *deletions) for value in each.get("rrdatas", ()))
    used = {
        "additions per change": (len(additions), 1000),
        "deletions per change": (len(deletions), 1000),
        "total rrdata size per change": (octets, 100_000),
        "resource records per rrset": (max((len(each.get("rrdatas", ())) for each in additions), default=0), 100),
        "rrsets per managed zone": (len(after) if len(additions) > len(deletions) else 0, world.record_sets_in_zone),
    }
    for quota, (amount, limit) in used.items():
        if amount > limit:
            yield 403, ("quotaExceeded", f"The change would exceed quota for {quota}.")
