"""`terraform show -json`: the `aws_route53_record` resources of a state."""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from kubectl_dns.imports.found import FieldError, Found, Read, aliased, canonical, each, listed, record_set
from kubectl_dns.imports.route53 import alias, octal, unquoted
from libdnsapi.dns._rdata import is_text

_KEY = re.compile(r'\[(?:\d+|"(?:[^"\\]|\\.)*")\]')
_STEP = rf"[^\W\d][\w-]*(?:{_KEY.pattern})?"
_ADDRESS = re.compile(rf"{_STEP}(?:\.{_STEP})+")
"""Nothing else may get into a `removed` block, where an address is code."""
_REMOVED = "removed {{\n  from = {}\n  lifecycle {{\n    destroy = false\n  }}\n}}\n"
POLICIES = ("set_identifier", "health_check_id")


def read(document: Mapping[str, Any], domain: str) -> Read:
    """Read the records of one zone; its domain is that of the zone resource, where the state has one zone."""
    resources = list(_resources((document.get("values") or {}).get("root_module") or {}))
    zones = {canonical(one["values"]["name"]) for one in resources if one["type"] == "aws_route53_zone"}
    records = list(each((one for one in resources if one["type"] == "aws_route53_record"), _found))
    return Read("Terraform", records, domain or (zones.pop() if len(zones) == 1 else ""))


def _resources(module: Mapping[str, Any]) -> Iterator[Mapping[str, Any]]:
    yield from (one for one in module.get("resources", ()) if one.get("values"))
    for child in module.get("child_modules", ()):
        yield from _resources(child)


def _found(resource: Mapping[str, Any]) -> Found:
    values, address = resource["values"], resource.get("address") or ""
    if address and not _ADDRESS.fullmatch(address):
        raise FieldError("an address that is not one of Terraform")
    name, type_ = octal(values.get("fqdn") or values["name"]), values["type"].upper()
    left = "it has a routing policy or a health check" if any(values.get(policy) for policy in POLICIES) else ""
    targets = values.get("alias") or ()
    if targets and not left:
        (target,) = targets
        zone, evaluate = target["zone_id"], target["evaluate_target_health"]
        return aliased(name, type_, lambda: alias(target["name"], zone, evaluate=evaluate), address)
    records = listed(values.get("records"), "records")
    texts = [f'"{text}"' for text in records] if is_text(type_) else records  # Terraform omits the outer quotes
    return record_set(name, type_, texts, ttl=values.get("ttl"), text=unquoted, left=left, where=address)


def removed(taken: Iterable[Found], left: Iterable[Found]) -> tuple[str, list[str]]:
    """Return the blocks that have Terraform forget resources without deleting them (Terraform 1.7 and newer).

    A block is for all instances of a resource. Those of which one is left out are returned by address: a block would
    have Terraform forget that one, too.
    """
    kept = {_resource(one.where) for one in left}
    addresses = dict.fromkeys(_resource(one.where) for one in taken if one.where)
    blocks = (_REMOVED.format(address) for address in addresses if address not in kept)
    return "\n".join(blocks), [address for address in addresses if address in kept]


def _resource(address: str) -> str:
    """Return the address without the keys of instances, which a `removed` block may not have."""
    return _KEY.sub("", address)
