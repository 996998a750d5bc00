"""The values of records as octoDNS has them. Source: the package `octodns.record`, version 1.22."""

import re
from collections.abc import Sequence
from typing import Any

import dns.rdtypes.svcbbase

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.export import values
from libdnsapi.dns import generic
from libdnsapi.dns.rdata import Value, is_generic, is_text

_FIELDS = {
    "SRV": ("priority", "weight", "port", "target"),
    "DS": ("key_tag", "algorithm", "digest_type", "digest"),
    "TLSA": ("certificate_usage", "selector", "matching_type", "certificate_association_data"),
    "SSHFP": ("algorithm", "fingerprint_type", "fingerprint"),
    "NAPTR": ("order", "preference", "flags", "service", "regexp", "replacement"),
    "URI": ("priority", "weight", "target"),
}
"""The members of a value in zone-file order. Those before the last are numbers, unless they are in quotes."""
_WORD = re.compile(r'(?:[^\s"]|"(?:[^"\\]|\\.)*")+')
_LISTS = {"alpn", "ipv4hint", "ipv6hint", "mandatory"}
_PARAMETERS = {*_LISTS, "no-default-alpn", "port", "ech"}
_SERVICE_NAME = re.compile(r"(\*|_[^.]+)\.[^.]+.*")
_HOST = re.compile(r"\.|(?:(?!-)[\w-]+(?<!-)\.){2,}")
_USUAL: dict[str, dict[str, Sequence[object]]] = {
    "SSHFP": {"algorithm": (1, 2, 3, 4), "fingerprint_type": (1, 2)},
    "TLSA": {"certificate_usage": range(4), "selector": range(2), "matching_type": range(3)},
    "NAPTR": {"flags": ("S", "A", "U", "P")},
}


class InexpressibleError(Exception):
    """octoDNS has no form for a record set, or would change it. The text says why."""


def value(type_: str, text: str) -> object:
    """Convert one record value to octoDNS's format. Raises ValueError if it is invalid."""
    if not is_generic(type_):
        return _typed(type_, values.parsed(type_, text))
    words = _WORD.findall(values.rdata(type_, text))
    if type_ == "URI" and words[-1] != words[-1].lower():
        raise InexpressibleError("octoDNS would write its target in lower case")
    if type_ in _FIELDS:
        members = [word[1:-1] if word.startswith('"') else int(word) for word in words[:-1]]
        last = words[-1][1:-1] if words[-1].startswith('"') else words[-1]
        return dict(zip(_FIELDS[type_], [*members, last], strict=True))
    if type_ in {"HTTPS", "SVCB"}:
        parameters = {"svcparams": dict(map(_parameter, words[2:]))} if words[2:] else {}
        return {"svcpriority": int(words[0]), "targetname": words[1], **parameters}
    if type_ in {"PTR", "OPENPGPKEY"}:
        return words[0]
    if type_ == "LOC":
        return _location(generic.parse(type_, text))
    raise InexpressibleError(f"octoDNS has no {type_} records")


def is_unusual(type_: str, name: str, listed: Sequence[Any]) -> bool:
    """Return True if octoDNS loads a valid record set only with `lenient`."""
    if type_ in {"SRV", "URI"} and not _SERVICE_NAME.fullmatch(name):
        return True
    if type_ == "TXT":
        return any(not text.isascii() or "\\\\;" in text for text in listed)
    if type_ in {"CNAME", "NS", "PTR"}:
        return not all(text != "." and _HOST.fullmatch(text) for text in listed)
    field = {"MX": "exchange", "SRV": "target", "HTTPS": "targetname", "SVCB": "targetname"}.get(type_)
    if field is not None:
        return not all(_HOST.fullmatch(members[field]) for members in listed)
    for member, usual in _USUAL.get(type_, {}).items():
        if any(members[member] not in usual for members in listed):
            return True
    return False


def _typed(type_: str, parsed: Value) -> object:
    """Convert a value for octoDNS if its record type has its own spec field. Both use the same field names."""
    if isinstance(parsed, dict):
        if "\\;" in parsed.get("value", ""):
            raise InexpressibleError("octoDNS would drop the backslash before a semicolon")
        return parsed
    if not is_text(type_):
        return parsed
    if '" "' in parsed:
        raise InexpressibleError('octoDNS would drop " " from its text')
    return (f'"{parsed}"' if parsed.startswith('"') else parsed).replace(";", "\\;")  # it removes outer quotes


def _parameter(word: str) -> tuple[str, object]:
    key, _, quoted = word.partition("=")
    text = quoted[1:-1]
    if re.search(r"[\\ ;()]", text):
        raise InexpressibleError(f"octoDNS cannot quote the value of {key}")
    if key == "ech":
        raise InexpressibleError("octoDNS 1.22 fails to load the parameter ech")
    if key in _LISTS:
        return key, [_key(item) if key == "mandatory" else item for item in text.split(",")]
    return _key(key), int(text) if key == "port" else text or None


def _key(key: str) -> str:
    """Return a parameter's number if octoDNS does not know its name."""
    return key if key in _PARAMETERS else f"key{int(dns.rdtypes.svcbbase.ParamKey.make(key.replace('-', '_')))}"


def _location(rdata: Any) -> Document:  # noqa: ANN401 — dnspython's LOC has no types
    found = {"altitude": rdata.altitude / 100, "size": rdata.size / 100}
    found |= {"precision_horz": rdata.horizontal_precision / 100, "precision_vert": rdata.vertical_precision / 100}
    for prefix, angle, directions in (("lat", rdata.latitude, "NS"), ("long", rdata.longitude, "EW")):
        degrees, minutes, seconds, milliseconds, sign = angle
        found |= {f"{prefix}_degrees": degrees, f"{prefix}_minutes": minutes}
        found |= {f"{prefix}_seconds": (seconds * 1000 + milliseconds) / 1000}
        found |= {f"{prefix}_direction": directions[sign < 0]}
    return found
