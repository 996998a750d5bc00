"""Terraform's `cloudflare_record` (provider version 4) and `cloudflare_dns_record` (version 5): one record each."""

from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from kubectl_dns.objects.names import canonical
from kubectl_dns.readers import cloudflare
from kubectl_dns.readers.found import ImportedRecordSet, flag, listed
from kubectl_dns.readers.structured import LOCATION, single, written
from kubectl_dns.readers.unknown_fields import KnownFields
from kubectl_dns.readers.values import record_set
from libdnsapi.dns.names import is_subdomain
from libdnsapi.dns.rdata import TYPES

RESOURCES = frozenset({"cloudflare_record", "cloudflare_dns_record"})
_SERVICE = "{priority} {target:name} {value}"
_CERTIFICATE = "{usage} {selector} {matching_type} {certificate}"
_TEMPLATES = {
    "CAA": "{flags} {tag} {value:string}",
    "SRV": "{priority} {weight} {port} {target:name}",
    "DS": "{key_tag} {algorithm} {digest_type} {digest}",
    "HTTPS": _SERVICE,
    "SVCB": _SERVICE,
    "TLSA": _CERTIFICATE,
    "SMIMEA": _CERTIFICATE,
    "SSHFP": "{algorithm} {type} {fingerprint}",
    "NAPTR": "{order} {preference} {flags:string} {service:string} {regex:string} {replacement:name}",
    "CERT": "{type} {key_tag} {algorithm} {certificate}",
    "LOC": LOCATION,
    "URI": "{priority} {weight} {target:string}",
}
"""The types that have their value in `data`."""
_FIELDS = KnownFields(
    "id zone_id zone_name domain name hostname type ttl content value data priority proxied proxiable comment tags "
    "settings meta metadata created_on modified_on comment_modified_on tags_modified_on allow_overwrite timeouts"
)
_WORDS_WITHOUT_PRIORITY = {"MX": 1, "SRV": 3, "URI": 2}


def record(values: Mapping[str, Any], domain: str) -> ImportedRecordSet:
    """Return the record of a resource as a set with one value."""
    type_ = values["type"].upper()
    texts = [_value(type_, values, domain)] if type_ in TYPES else []
    imported = record_set(_name(values, domain), type_, texts, ttl=values.get("ttl") or cloudflare.AUTO)
    proxied = flag(values.get("proxied"), "proxied")
    tags = listed(values.get("tags"), "tags")
    imported = cloudflare.with_attributes(
        imported, proxied=proxied, comment=single(values.get("comment") or ""), tags=tags
    )
    for name, value in (values.get("settings") or {}).items():
        if value:
            imported = imported.reduced(
                cloudflare.FLATTENED if name == "flatten_cname" else f"its setting {name} is dropped"
            )
    return _FIELDS.checked(imported, values)


def _name(values: Mapping[str, Any], domain: str) -> str:
    """Return the full name. Cloudflare adds the domain to a name that does not end with it."""
    if values.get("hostname"):
        return single(values["hostname"])
    name = single(values["name"])
    with suppress(ValueError):  # such a record is left out
        name = canonical(name)
    if name == "@":
        return domain
    return name if is_subdomain(name, domain) else f"{name}.{domain}"


def _value(type_: str, values: Mapping[str, Any], domain: str) -> str:
    data = values.get("data")
    data = data[0] if isinstance(data, list) and data else data  # version 4 has a block
    if data and type_ in _TEMPLATES:
        return written(_TEMPLATES[type_], _members(type_, data, values))
    content = single(values.get("content") or values.get("value"))
    if content == "@" and type_ in {"CNAME", "MX"}:
        content = domain
    lacks_priority = len(content.split()) == _WORDS_WITHOUT_PRIORITY.get(type_)
    return f"{single(values['priority'])} {content}" if lacks_priority else content


def _members(type_: str, data: Mapping[str, Any], values: Mapping[str, Any]) -> Mapping[str, Any]:
    members: dict[str, Any] = {"priority": values.get("priority"), "value": "", "target": data.get("content")}
    members |= {name: value for name, value in data.items() if value is not None}
    if isinstance(members.get("flags"), Mapping):  # version 5 stores a number or a text with its type
        members["flags"] = members["flags"]["value"]
    if type_ == "URI":  # version 4 fills the unused fields of `data` with zero values
        members |= {"priority": values["priority"], "target": data.get("target") or data.get("content")}
    return {"flags": "", "service": "", "regex": ""} | members
