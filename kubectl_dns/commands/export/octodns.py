"""Files that octoDNS's YamlProvider loads with its default settings.

The options of providers are written as the packages octodns-cloudflare and octodns-route53 write them.
"""

import re
from collections import Counter
from collections.abc import Sequence
from typing import Any

from kubectl_dns.commands.export import octodns_values, values
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.exports.files import Entry, ExportedZone, Written
from kubectl_dns.terminal import yaml_output
from libdnsapi.api._domains import is_subdomain, relative_name

AUTO_SECONDS = 300
"""The TTL that octodns-cloudflare writes beside `auto-ttl`."""
ROUTE53_ALIAS = "Route53Provider/ALIAS"
_SERVICES = ("amazonaws.com.", "cloudfront.net.", "elasticbeanstalk.com.", "awsglobalaccelerator.com.")
"""The AWS services that octodns-route53 knows. It reads any other alias target as a name in the same zone."""


def write(entries: Sequence[Entry], zone: ExportedZone) -> Written:
    """Return a zone's record sets as an octoDNS YAML file."""
    file = Written("#")
    file.begin(zone, with_id=any(one.alias and one.alias.get("hostedZoneID") == zone.id for one in entries))
    sets = Counter(one.record.name for one in entries)
    crowded = {one.record.name for one in entries if one.record.type == "CNAME" and sets[one.record.name] > 1}
    names: dict[str, list[Document]] = {}
    for one in entries:
        name = relative_name(one.record.name, zone.domain, apex="")
        if one.obstacle:
            file.as_comment(one, one.obstacle)
            continue
        try:
            values.name(one.record.name)
            made = _alias(one, zone) if one.alias else _record(one, name, lenient=one.record.name in crowded)
        except octodns_values.InexpressibleError as error:
            file.as_comment(one, str(error))
        except ValueError:
            file.leave_out(one)
        else:
            _add(names.setdefault(name, []), made)
    file.lines += yaml_output.text(_in_order(names), width=1000).rstrip().split("\n")
    return file


def _add(records: list[Document], made: Document) -> None:
    """Add a record to those of its name. The aliases for A and AAAA are two values of one record."""
    same = next((one for one in records if one["type"] == made["type"] == ROUTE53_ALIAS), None)
    if same is None:
        records.append(made)
    else:
        same["values"] += made["values"]


def _alias(one: Entry, zone: ExportedZone) -> Document:
    target, hosted_zone = str(one.alias.get("dnsName")), one.alias.get("hostedZoneID")
    value = {"type": one.record.type, "evaluate-target-health": bool(one.alias.get("evaluateTargetHealth"))}
    if any(service in target for service in _SERVICES):
        value |= {"name": target, "hosted-zone-id": hosted_zone}
    elif hosted_zone == zone.id and is_subdomain(target.rstrip("."), zone.domain):
        value |= {"name": relative_name(target.rstrip("."), zone.domain, apex="")}
    else:
        raise octodns_values.InexpressibleError("octodns-route53 does not know the service of this alias")
    return {"type": ROUTE53_ALIAS, "values": [value]}


def _record(one: Entry, name: str, *, lenient: bool) -> Document:
    record, options = one.record, one.cloudflare
    if not record.values and not one.has_other_options:
        raise ValueError(name)
    if not record.values or (record.ttl is None and not options):
        raise octodns_values.InexpressibleError("it depends on options of its provider")
    listed = [octodns_values.value(record.type, text) for text in record.values]
    is_flattened = record.type == "CNAME" and not name
    made: Document = {"type": "ALIAS" if is_flattened else record.type, "ttl": record.ttl or AUTO_SECONDS}
    made |= {"value": listed[0]} if record.type == "CNAME" else {"values": listed}
    cloudflare = {"auto-ttl": "ttl" in options, **{key: options.get(key) for key in ("proxied", "comment", "tags")}}
    settings = {
        "cloudflare": {key: value for key, value in cloudflare.items() if value},
        "lenient": (lenient and bool(name)) or octodns_values.is_unusual(record.type, name, listed),
    }
    settings = {key: value for key, value in settings.items() if value}
    return made | ({"octodns": settings} if settings else {})


def _in_order(value: Any) -> Any:  # noqa: ANN401 — any part of the file
    """Sort keys as octoDNS demands: numbers in them by value, so that host2 comes before host10."""
    if isinstance(value, dict):
        return {key: _in_order(value[key]) for key in sorted(value, key=_natural)}
    return [_in_order(one) for one in value] if isinstance(value, list) else value


def _natural(key: str) -> list[str | int]:
    parts: list[str | int] = [int(part) if n % 2 else part for n, part in enumerate(re.split(r"([0-9]+)", key))]
    return parts[:-1] if parts[-1] == "" else parts
