"""Converts structured values, such as octoDNS's objects, to zone-file text."""

import re
from collections.abc import Callable, Mapping
from typing import Any

from kubectl_dns.objects.names import canonical
from kubectl_dns.readers.found import FieldError
from libdnsapi.dns.quoting import zone_string

LOCATION = (
    "{lat_degrees} {lat_minutes} {lat_seconds} {lat_direction:upper} {long_degrees} {long_minutes} {long_seconds} "
    "{long_direction:upper} {altitude}m {size}m {precision_horz}m {precision_vert}m"
)
"""octoDNS and Cloudflare have the same fields for LOC."""
_FIELD = re.compile(r"\{(\w+)(?::(\w+))?\}")


def written(template: str, members: Mapping[str, Any], string: Callable[[str], str] = zone_string) -> str:
    """Fill in a template such as `{priority} {target:name} {value:string}`. Raises KeyError or FieldError."""

    def field(found: re.Match[str]) -> str:
        value = members[found[1]]
        if found[2] == "string":
            return string("" if value is None else single(value))
        text = single(value).strip()
        if found[2] == "name":
            return _name(text)
        return text.upper() if found[2] == "upper" else text

    return _FIELD.sub(field, template)


def field_names(template: str) -> list[str]:
    """Return the fields that a template reads."""
    return [name for name, _ in _FIELD.findall(template)]


def single(value: object) -> str:
    """Return the text of one value. Raises FieldError for anything else."""
    if value is None:
        raise FieldError("an empty value")
    if not isinstance(value, str | int | float):
        raise FieldError("a list or an object in place of one value; if it is a text, write it in quotes")
    return str(int(value) if isinstance(value, float) and value.is_integer() else value)


def _name(text: str) -> str:
    try:
        return f"{canonical(text)}."
    except ValueError:
        return text
