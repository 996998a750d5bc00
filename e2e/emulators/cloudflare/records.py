"""What a record must be like, and what may stand beside it. Pure, but for new ids."""

import re
import uuid
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from ipaddress import ip_address, ip_network

from pydantic import JsonValue

from e2e.emulators.cloudflare.contents import content_of
from e2e.emulators.cloudflare.errors import CloudflareError, invalid

Record = dict[str, JsonValue]
PROXIABLE = {"A", "AAAA", "CNAME"}
DATES: Record = {"created_on": "2026-01-01T00:00:00Z", "modified_on": "2026-01-01T00:00:00Z"}
"""The API schema requires them. Our provider does not read them, so they never change."""
_HOSTS = {"A", "AAAA", "CNAME"}
_UNROUTABLE = (
    *("0.0.0.0/32", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.168.0.0/16"),
    *("::/127", "fc00::/7", "fe80::/10"),
)
_UNROUTABLE_NETWORKS = tuple(map(ip_network, _UNROUTABLE))
_TAG = re.compile(r"[\w-]{1,32}(:[^\r\n]{0,100})?")


@dataclass(frozen=True, slots=True)
class Plan:
    """What a zone may have. Sources: "Features and plans", "Batch record changes"."""

    name: str
    records: int
    batch: int
    comment: int
    tags: int


PLANS = {"free": Plan("free", 200, 200, 100, 0), "pro": Plan("pro", 3500, 3500, 500, 20)}


def new_id() -> str:
    """Return an id as Cloudflare writes them."""
    return uuid.uuid4().hex


def normal(fields: Mapping[str, JsonValue], domain: str, plan: Plan, identifier: str) -> Record:
    """Return a record as it is stored and listed; raises CloudflareError.

    Source of fields and limits: the API schema. The codes are from users' reports.
    """
    type_, ttl, proxied = str(fields.get("type", "")), fields.get("ttl") or 1, bool(fields.get("proxied"))
    if not isinstance(ttl, int) or (ttl != 1 and not 60 <= ttl <= 86400):
        raise invalid(9021, "Invalid TTL. Must be between 60 and 86400 seconds, or 1 for Automatic.")
    if proxied and type_ not in PROXIABLE:
        raise invalid(9004, "This record type cannot be proxied.")
    record: Record = {
        "id": identifier,
        "name": _name(str(fields.get("name", "")), domain),
        "type": type_,
        "ttl": 1 if proxied else ttl,
        "proxied": proxied,
        "proxiable": type_ in PROXIABLE,
        "comment": _comment(fields, plan),
        "tags": _tags(fields, plan),
        "meta": fields.get("meta") or {},
        "settings": fields.get("settings") or {},
        **DATES,
    }
    record |= content_of(type_, fields)
    if type_ in {"A", "AAAA"} and not _can_be_proxied(str(record["content"])):
        if proxied:
            raise invalid(9003, f"Target {record['content']} is not allowed for a proxied record.")
        record["proxiable"] = False
    return record


def _can_be_proxied(address: str) -> bool:
    """Return False for an address that the proxy cannot reach.

    Sources: kubernetes-sigs/external-dns#6556 for the error, maxfield-allison/dnsweaver#161 for the networks, and
    cloudflare/python-cloudflare#73 for `proxiable`.
    """
    return not any(ip_address(address) in network for network in _UNROUTABLE_NETWORKS)


def punycode(name: str) -> str:
    """Return a name as records have it: always in Punycode. Source: the API schema."""
    return ".".join(
        label if label.isascii() else f"xn--{label.encode('punycode').decode()}" for label in name.split(".")
    )


def _name(name: str, domain: str) -> str:
    name = punycode(name.lower().removesuffix("."))
    if name in {"@", domain}:
        return domain
    return name if name.endswith(f".{domain}") else f"{name}.{domain}"


def _comment(fields: Mapping[str, JsonValue], plan: Plan) -> str | None:
    """Return the comment. Source: "Record attributes"; the codes are assumed."""
    comment = str(fields.get("comment") or "")
    if "\n" in comment or "\r" in comment:
        raise invalid(9208, "A comment cannot have a line break.")
    if len(comment) > plan.comment:
        raise invalid(9207, f"Comment is {len(comment)} characters long, exceeding the limit of {plan.comment}.")
    return comment or None


def _tags(fields: Mapping[str, JsonValue], plan: Plan) -> list[JsonValue]:
    """Return the tags. Source: "Record attributes"; the code for a wrong tag is assumed.

    Repeated tags are dropped (octodns/octodns-cloudflare#85). Assumed: an empty value is listed without its colon.
    """
    tags = fields.get("tags") or []
    if not isinstance(tags, list) or len(tags) > plan.tags:
        count = len(tags) if isinstance(tags, list) else 0
        raise invalid(9300, f"DNS record has {count} tags, exceeding the quota of {plan.tags}.")
    if not all(_TAG.fullmatch(str(tag)) for tag in tags):
        raise invalid(9301, "A tag is invalid.")
    parts = (str(tag).partition(":") for tag in tags)
    return list({(name.lower(), value): f"{name}:{value}" if value else name for name, _, value in parts}.values())


def check_neighbours(record: Record, others: Collection[Record], domain: str) -> None:
    """Refuse a record that cannot stand beside those of its name.

    Source: "Cannot add DNS records with the same name". The codes are from users' reports.
    """
    type_ = record["type"]
    types = {other["type"] for other in others}
    same = [other for other in others if all(other.get(k) == record.get(k) for k in ("type", "content", "priority"))]
    if same:
        raise CloudflareError(400, 81058, "An identical record already exists.")
    if type_ in _HOSTS and any(map(_is_worker, others)):
        raise CloudflareError(400, 81062, "A DNS record managed by Workers already exists on that host.")
    if type_ == "CNAME" and types & _HOSTS:
        raise CloudflareError(400, 81053, "An A, AAAA, or CNAME record with that host already exists.")
    if type_ in {"A", "AAAA"} and "CNAME" in types:
        raise CloudflareError(400, 81054, "A CNAME record with that host already exists.")
    if record["name"] != domain:
        _check_delegation(type_, types)


def _is_worker(record: Record) -> bool:
    """Whether this is how a Worker's custom domain is listed. Source: DNSControl/dnscontrol#4907."""
    meta = record["meta"]
    return record["content"] == "100::" and isinstance(meta, dict) and meta.get("read_only") is True


def _check_delegation(type_: JsonValue, others: set[JsonValue]) -> None:
    """Below the apex, NS records allow only DS beside them, and DS needs them.

    Sources: the API schema; "Nameserver options" for NS at the apex; octodns/octodns-cloudflare#103 for DS, whose
    code is assumed.
    """
    types = {type_, *others}
    if type_ == "DS" and "NS" not in types:
        raise invalid(9999, "A DS record needs an NS record of the same name.")
    if "NS" in types and types - {"NS", "DS"}:
        raise CloudflareError(400, 81056, "NS records with that host already exist.")
