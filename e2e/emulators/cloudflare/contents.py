"""The content of each record type: what a request must have, and how it is listed. Pure."""

import ipaddress
from collections.abc import Mapping

import dns.exception
import dns.rdata
from pydantic import JsonValue

from e2e.emulators.cloudflare.errors import invalid
from libdnsapi.api.meta import JsonObject

_FORMS = {
    "SRV": "{priority:d} {weight:d} {port:d} {target:s}",
    "DS": "{key_tag:d} {algorithm:d} {digest_type:d} {digest:s}",
    "HTTPS": "{priority:d} {target:s} {value:s}",
    "SVCB": "{priority:d} {target:s} {value:s}",
    "TLSA": "{usage:d} {selector:d} {matching_type:d} {certificate:s}",
    "SSHFP": "{algorithm:d} {type:d} {fingerprint:s}",
    "NAPTR": "{order:d} {preference:d} {flags:s} {service:s} {regex:s} {replacement:s}",
}
"""How the fields of `data` make a value. Source: the API schema."""
_STRINGS = {"NAPTR": ("flags", "service", "regex")}
"""Assumed: these fields have the string itself, without the escapes of a zone file."""


def content_of(type_: str, fields: Mapping[str, JsonValue]) -> JsonObject:
    """Return `content`, and `data` and `priority` where the type has them; raises CloudflareError."""
    content, data = str(fields.get("content") or ""), fields.get("data")
    match type_:
        case "A" | "AAAA":
            return {"content": _address(type_, content)}
        case "CNAME" | "NS" | "PTR":
            return {"content": _target(type_, content)}
        case "TXT":
            return {"content": content if content.startswith('"') else f'"{content}"'}
        case "MX":
            if not isinstance(fields.get("priority"), int):
                raise invalid(9100, "priority is a required field.")
            return {"content": _target(type_, content), "priority": fields["priority"]}
        case "CAA" if isinstance(data, dict) and {"flags", "tag", "value"} <= data.keys():
            return {"content": f"{data['flags']} {data['tag']} {_quoted(str(data['value']))}", "data": data}
        case _ if type_ in _FORMS and isinstance(data, dict):
            return _from_data(type_, data)
        case _:
            raise invalid(9000, f"{type_} records need other fields.")


def _from_data(type_: str, data: JsonObject) -> JsonObject:
    """Refuse `data` that is no valid value in a zone file. This rule and its code are assumed."""
    whole = {name: int(each) if isinstance(each, float) and each.is_integer() else each for name, each in data.items()}
    try:
        content = _FORMS[type_].format_map(whole | {name: _quoted(str(data[name])) for name in _STRINGS.get(type_, ())})
        dns.rdata.from_text("IN", type_, content)
    except KeyError, TypeError, ValueError, dns.exception.DNSException:
        raise invalid(9101, f"The data of the {type_} record is invalid.") from None
    if type_ == "SRV":
        # The priority is a field of its own, and is not in the content. Source: "DNS record types".
        return {"content": content.partition(" ")[2], "priority": whole["priority"], "data": whole}
    return {"content": content.rstrip(), "data": whole}


def _quoted(text: str) -> str:
    """Return a text of the JSON body as a zone file writes it. Assumed: DNS gets its UTF-8 octets."""
    plain = set(range(0x20, 0x7F)) - set(b'"\\')
    return '"' + "".join(chr(octet) if octet in plain else f"\\{octet:03}" for octet in text.encode()) + '"'


def _address(type_: str, content: str) -> str:
    version = ipaddress.IPv4Address if type_ == "A" else ipaddress.IPv6Address
    try:
        return str(version(content))
    except ValueError:
        kind = "IPv4" if type_ == "A" else "IPv6"
        raise invalid(
            9005 if type_ == "A" else 9006, f"Content for {type_} record must be a valid {kind} address."
        ) from None


def _target(type_: str, content: str) -> str:
    # A null MX is listed with its dot. Source: DNSControl/dnscontrol#703. Assumed: so is a PTR to the root.
    if content == "." and type_ in {"MX", "PTR"}:
        return content
    name = content.lower().removesuffix(".")
    if not name or " " in name:
        raise invalid(9007, f"Content for {type_} record is invalid.")
    return name
