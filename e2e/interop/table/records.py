"""Writes the records of Route 53, Cloudflare and RecordSets in the table's notation."""

from collections.abc import Iterable
from typing import NamedTuple

from e2e.kube import Document
from libdnsapi.dns import shown_values

DOMAIN = "example.com"
APEX = "apex"
"""The row whose host name is the domain itself."""
AWS_HOSTS = {
    "ELB": ("web-1234567890.us-east-1.elb.amazonaws.com", "Z35SXDOTRQ7X7K"),
    "NLB": ("web-0123456789abcdef.elb.eu-west-1.amazonaws.com", "Z2IFOLAFXWLO4F"),
    "CLOUDFRONT": ("d111111abcdef8.cloudfront.net", "Z2FDTNDATAQYW2"),
}
"""Host names with their hosted zones."""
_ROUTE53_OPTIONS = {"SetIdentifier": "id", "TTL": "ttl", "Region": "latencyRegion", "GeoLocation": "geolocation"}


class Record(NamedTuple):
    """A record set, and the row that its name belongs to."""

    row: str
    text: str

    @property
    def key(self) -> tuple[str, str]:
        """Its full name and its type."""
        name, type_, _ = self.text.split(maxsplit=2)
        return name.replace("$", host_of(self.row)), type_


def host_of(row: str) -> str:
    """Return what `$` means in a row."""
    return DOMAIN if row == APEX else f"{row}.{DOMAIN}"


def row_of(name: str) -> str:
    """Return the row of a host name."""
    return name.removesuffix(DOMAIN).rstrip(".").rpartition(".")[2] or APEX


def parse(cell: str) -> list[str]:
    """Return the sorted texts of the records in a cell."""
    records = (one.split(maxsplit=2) for one in cell.split(";") if one)
    return sorted(f"{name} {type_} {rest}" for name, types, rest in records for type_ in types.split("+"))


def of_record_set(spec: Document, zone_id: str) -> Record:
    """Return what a RecordSet asks for."""
    name, values = f"{spec['name']}.{DOMAIN}".removeprefix("@."), shown_values.values(spec)
    options = {"ttl": spec.get("ttl"), "id": spec.get("setIdentifier"), **spec.get("options", {})}
    if alias := options.pop("alias", None):
        values = (_alias(alias["dnsName"], alias["hostedZoneID"], zone_id, health=alias["evaluateTargetHealth"]),)
    return _record(name, spec["type"], values, options)


def of_route53(listed: Document, zone_id: str) -> Record:
    """Return an item of ListResourceRecordSets."""
    fields = {_ROUTE53_OPTIONS.get(key, key[0].lower() + key[1:]): value for key, value in listed.items()}
    values = [one["Value"] for one in fields.pop("resourceRecords", ())]
    if alias := fields.pop("aliasTarget", None):
        values = [_alias(alias["DNSName"], alias["HostedZoneId"], zone_id, health=alias["EvaluateTargetHealth"])]
    return _record(fields.pop("name").replace("\\052", "*").rstrip("."), fields.pop("type"), values, fields)


def of_cloudflare(listed: list[Document]) -> Record:
    """Return the records of one name and type."""
    first = listed[0]
    options = {key: first.get(key) or None for key in ("proxied", "comment", "tags")}
    options["ttl"] = "Auto" if first["ttl"] == 1 else first["ttl"]
    return _record(first["name"], first["type"], (one["content"] for one in listed), options)


def _alias(target: str, target_zone: str, zone_id: str, *, health: bool) -> str:
    usual = next((zone for host, zone in AWS_HOSTS.values() if host in target), zone_id)
    return f"alias {target.rstrip('.')}" + f" zone={target_zone}" * (target_zone != usual) + " no-health" * (not health)


def _record(name: str, type_: str, values: Iterable[str], options: Document) -> Record:
    stated = {f"{key}={_shown(value)}" for key, value in options.items() if value is not None} - {"ttl=300"}
    separator = " " if type_ in {"A", "AAAA", "NS"} else " | "
    text = " ".join((name, type_, separator.join(sorted(value.rstrip(".") for value in values)), *sorted(stated)))
    for word, (host, _) in AWS_HOSTS.items():
        text = text.replace(host, word)
    return Record(row_of(name), text.replace(host_of(row_of(name)), "$"))


def _shown(value: object) -> str:
    if isinstance(value, dict):
        value = [part for _, part in sorted(value.items())]
    return "/".join(map(_shown, value)) if isinstance(value, list) else str(value).lower()
