"""The calls for one record set, and the rules for its content."""

import re
from collections.abc import Mapping
from ipaddress import IPv4Address, IPv6Address

from e2e.emulators.azure.world import GROUP, NAME_SERVERS, SUBSCRIPTION, ApiError, Json, Zone

PUBLIC = {
    **{type_: f"{type_}Records" for type_ in ("A", "AAAA", "MX", "NS", "PTR", "SRV", "TXT")},
    "CAA": "caaRecords",
    "CNAME": "CNAMERecord",
}
PRIVATE = {
    **{type_: f"{type_.lower()}Records" for type_ in ("A", "AAAA", "MX", "PTR", "SRV", "TXT")},
    "CNAME": "cnameRecord",
}
"""The property with the records of each type [sdk]."""
_NAME = re.compile(r"\.|[-\w]{1,63}(\.[-\w]{1,63})*\.?", re.ASCII)


def get(zone: Zone, name: str, type_: str) -> tuple[int, Json]:
    """Read a record set. The message for a missing one has the subscription [report: azure-cli 27374]."""
    if (name.lower(), type_) not in zone.sets:
        where = f"resource group '{GROUP}' of subscription '{SUBSCRIPTION}'"
        raise ApiError(404, "NotFound", f"The resource record '{name}' does not exist in {where}.")
    return 200, zone.sets[name.lower(), type_]


def put(zone: Zone, name: str, type_: str, headers: Mapping[str, str], body: Json) -> tuple[int, Json]:
    """Create a record set, or replace all of it, metadata included [sdk]."""
    old = zone.sets.get((name.lower(), type_))
    check_conditions(old, headers)
    properties = _checked(zone, name, type_, body.get("properties") or {})
    if (name, type_) == ("@", "NS") and {*NAME_SERVERS} - {each["nsdname"] for each in properties["NSRecords"]}:
        raise _bad("The zone's own name servers cannot be removed or changed.")  # [records]
    others = (each for each in (*PUBLIC, "SOA") if each != type_ and (name.lower(), each) in zone.sets)
    if any("CNAME" in (type_, other) for other in others):  # [records; report: external-dns 5358]
        raise ApiError(409, "Conflict", "A CNAME record and another record cannot have the same name in this zone.")
    limit = 25_000 if zone.private else 10_000  # [limits]
    if old is None and len(zone.sets) >= limit:
        raise full_zone(zone.name, len(zone.sets), limit)
    return 200 if old else 201, zone.store(name, type_, properties)


def full_zone(domain: str, count: int, limit: int) -> ApiError:
    """Return the answer of a full zone [report: openshift/console-operator 927]. For a private one it is [assumed]."""
    message = (
        f"You have reached or exceeded the maximum number of record resources in zone '{domain}'. "
        f"You have {count} record resources of {limit} allowed."
    )
    return ApiError(409, "Conflict", message, detail_code="MaximumNumberOfRecordSetsReached")


def delete(zone: Zone, name: str, type_: str, headers: Mapping[str, str]) -> tuple[int, None]:
    """Delete a record set. A missing one gives 204 [sdk], also with If-Match [assumed]."""
    old = zone.sets.get((name.lower(), type_))
    if old is None:
        return 204, None
    check_conditions(old, headers)
    if name == "@" and type_ in {"NS", "SOA"}:  # [records]
        raise _bad("The record sets of the zone itself cannot be deleted.")
    del zone.sets[name.lower(), type_]
    zone.empty_aliases(old["id"])
    return 200, None


def check_conditions(old: Json | None, headers: Mapping[str, str]) -> None:
    """Refuse with 412 [cli]. That holds for If-Match on a missing record set too [assumed]."""
    if old is not None and headers.get("If-None-Match") == "*":
        raise ApiError(412, "PreconditionFailed", "It exists already and cannot be created again.")
    if "If-Match" in headers and (old is None or headers["If-Match"] not in {old.get("etag"), "*"}):
        raise ApiError(412, "PreconditionFailed", "It has been modified (etag mismatch).")


def _checked(zone: Zone, name: str, type_: str, sent: Json) -> Json:
    """Return what is stored of a request. Properties in the spelling of the other API are ignored [assumed]."""
    ttl, own = ("ttl", PRIVATE[type_]) if zone.private else ("TTL", PUBLIC[type_])
    if not isinstance(sent.get(ttl), int) or not 1 <= sent[ttl] < 2**31:  # [records]
        raise _bad("The TTL is missing or invalid.")
    if type_ == "NS" and name.startswith("*"):  # [records]
        raise _bad("NS record sets cannot have a wildcard name.")
    kept = {key: sent[key] for key in (ttl, "metadata") if key in sent}
    if not zone.private and (target := (sent.get("targetResource") or {}).get("id")):
        return kept | _alias(zone, type_, target)
    if type_ == "CNAME":
        _check_records(type_, [sent[own]] if sent.get(own) else [], private=zone.private)
        return kept | ({own: sent[own]} if sent.get(own) else {})
    _check_records(type_, sent.get(own) or [], private=zone.private)
    return kept | {own: sent.get(own) or []}  # a record set may have no values [cli]


def _alias(zone: Zone, type_: str, target: str) -> Json:
    """Store an alias. A Traffic Manager profile imposes its TTL [cli]. The id changes its case [assumed]."""
    inside = target.lower().removeprefix(f"{zone.id.lower()}/")
    if type_ not in {"A", "AAAA", "CNAME"}:  # [records]
        raise _bad("This type cannot be an alias.")
    if inside != target.lower() and (inside.partition("/")[2], type_) not in zone.sets:  # [assumed]
        raise _bad(f"The referenced resource '{target}' was not found.")
    ttl = {"TTL": 30} if "/trafficmanagerprofiles/" in target.lower() else {}
    return {"targetResource": {"id": target.replace("/resourceGroups/", "/resourcegroups/")}, **ttl}


def _check_records(type_: str, records: list[Json], *, private: bool) -> None:
    if len(records) > (400 if type_ == "TXT" and not private else 20):  # [limits, records]
        raise _bad("The number of records exceeds the limit of a record set.")
    strings = [text for record in records for text in record["value"]] if type_ == "TXT" else []
    if any(len(text) > 255 for text in strings) or sum(map(len, strings)) > 4096:  # [records]
        raise _bad("The text is too long.")
    for field, value in (pair for record in records for pair in record.items()):
        if field in {"cname", "exchange", "nsdname", "ptrdname", "target"} and not _NAME.fullmatch(value):
            raise _bad(f"The domain name '{value}' is invalid.")  # [report: external-dns 4855]; the root is [assumed]
        if field in {"ipv4Address", "ipv6Address"}:
            try:
                (IPv4Address if field == "ipv4Address" else IPv6Address)(value)
            except ValueError:
                raise _bad(f"The address '{value}' is invalid.") from None  # [assumed]


def check_national_text(body: Json) -> None:
    """Refuse a TXT record set of more than 1,024 characters, as the national clouds do [records]."""
    properties = body.get("properties") or {}
    values = properties.get(PUBLIC["TXT"]) or properties.get(PRIVATE["TXT"]) or []
    if sum(len("".join(record["value"])) for record in values) > 1024:
        raise _bad("The text is too long.")


def _bad(message: str) -> ApiError:
    return ApiError(400, "BadRequest", message)
