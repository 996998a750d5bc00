"""The values of octoDNS's records, written as in a zone file. Source: the package `octodns.record`, version 1.23."""

import re
from collections.abc import Mapping
from typing import Any

from kubectl_dns.readers.structured import LOCATION, field_names, single, written
from kubectl_dns.readers.unknown_fields import KnownFields
from libdnsapi.dns import quoting

_SERVICE = "{svcpriority} {targetname:name}"
_TEMPLATES = {
    "MX": "{preference} {exchange}",
    "CAA": "{flags} {tag} {value:string}",
    "SRV": "{priority} {weight} {port} {target:name}",
    "DS": "{key_tag} {algorithm} {digest_type} {digest}",
    "HTTPS": _SERVICE,
    "SVCB": _SERVICE,
    "TLSA": "{certificate_usage} {selector} {matching_type} {certificate_association_data}",
    "SSHFP": "{algorithm} {fingerprint_type} {fingerprint}",
    "NAPTR": "{order} {preference} {flags:string} {service:string} {regexp:string} {replacement:name}",
    "LOC": LOCATION,
    "URI": "{priority} {weight} {target:string}",
}
_DEFAULTS = {"CAA": {"flags": 0}, "TLSA": {"certificate_usage": 0, "selector": 0, "matching_type": 0}}
_OLD_MX = {"preference": "priority", "exchange": "value"}
_OLD_DS = {"key_tag": "flags", "algorithm": "protocol", "digest_type": "algorithm", "digest": "public_key"}
_OTHER_FIELDS = {"MX": [*_OLD_MX.values()], "DS": [*_OLD_DS.values()], "HTTPS": ["svcparams"], "SVCB": ["svcparams"]}
VALUE_FIELDS = {
    type_: KnownFields(" ".join([*field_names(template), *_OTHER_FIELDS.get(type_, ())]))
    for type_, template in _TEMPLATES.items()
}
_NEEDS_ESCAPE = re.compile(r'(\\(?:[\\";]|\d{3}))|[\\"]')


def value_text(type_: str, value: object) -> str:
    """Return one value. Raises KeyError or FieldError."""
    if type_ == "TXT":
        return quoting.display(_text(single(value)))
    if type_ == "PTR":
        return written("{target:name}", {"target": value})
    if type_ not in _TEMPLATES or not isinstance(value, Mapping):
        return single(value)
    text = written(_TEMPLATES[type_], _members(type_, value), _caa_string if type_ == "CAA" else _string)
    return " ".join([text, *(_parameter(key, given) for key, given in (value.get("svcparams") or {}).items())])


def _members(type_: str, value: Mapping[str, Any]) -> Mapping[str, Any]:
    if type_ == "DS" and "public_key" in value:
        return {name: value[old] for name, old in _OLD_DS.items()}
    old = {name: value[old] for name, old in _OLD_MX.items() if old in value} if type_ == "MX" else {}
    return {**_DEFAULTS.get(type_, {}), **old, **value}


def _parameter(key: str, value: object) -> str:
    if value in (None, ""):
        return key
    text = ",".join(map(single, value)) if isinstance(value, list) else single(value)
    return f"{key}=" + (text if text.startswith('"') else _string(text))


def _string(text: str) -> str:
    r"""Put a text in quotes. octoDNS passes escapes on; a backslash that begins none, as in `\1`, is itself."""
    escaped = _NEEDS_ESCAPE.sub(lambda found: found[1] or f"\\{found[0]}", text)
    return f'"{escaped}"'


def _caa_string(text: str) -> str:
    return quoting.zone_string(text.replace("\\;", ";"))


def _text(value: str) -> str:
    r"""Return the plain text. octoDNS escapes semicolons, and joins chunks such as `"one" "two"` itself."""
    is_quoted = len(value) > 1 and value.startswith('"') and value.endswith('"')
    bare = value[1:-1] if is_quoted else value
    return bare.replace('" "', "").replace("\\;", ";")
