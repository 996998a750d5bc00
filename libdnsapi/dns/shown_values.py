"""The values of a RecordSet's spec as people read them. Pure.

A spec is plain JSON here, because it may come from an unchecked manifest or from a later release.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from libdnsapi.api.printable import printable
from libdnsapi.api.providers.azure.resources import ALIAS_TO, shown_alias
from libdnsapi.dns import quoting, rdata

ALIAS = "ALIAS "
"""The prefix of an alias's value."""
FROM_ZONE = "ZONE "
"""The prefix of the value shown for `ns.fromZone` in place of the child Zone's name servers."""
WIDTH = 60
"""The maximum length of shortened values, without the count of the others. A change rewrites long statuses."""
_CUT = "..."
_WRITER = rdata.writer(string=quoting.display, strings=quoting.display)


def child_of(spec: Mapping[str, Any], namespace: str) -> tuple[str, str] | None:
    """Return the Zone whose name servers or DS a RecordSet of this namespace publishes. The spec may be invalid."""
    body = spec.get(rdata.body_field(spec["type"])) if spec.get("type") in ("NS", "DS") else None
    reference = body.get("fromZone") if isinstance(body, dict) else None
    if not isinstance(reference, dict):
        return None
    return str(reference.get("namespace") or namespace), str(reference.get("name", ""))


def values(spec: Mapping[str, Any], namespace: str = "") -> tuple[str, ...]:
    """Return what a RecordSet publishes, as a zone file writes it; an alias as its target."""
    if child := child_of(spec, namespace):
        return (FROM_ZONE + "/".join(filter(None, child)),)
    alias = (spec.get("options") or {}).get("alias")
    if isinstance(alias, dict) and "dnsName" in alias:
        return (f"{ALIAS}{str(alias['dnsName']).rstrip('.')}",)
    if isinstance(alias, dict) and "resourceID" in alias:
        return (shown_alias(str(alias["resourceID"])),)
    type_ = str(spec.get("type", ""))
    row, body = rdata.TYPES.get(type_), spec.get(rdata.body_field(type_))
    return row.texts(body, _WRITER) if row and body and row.key in body else ()


def is_alias(value: str) -> bool:
    """Return True if a shown value is the target of an alias."""
    return value.startswith((ALIAS, ALIAS_TO))


def shortened(texts: Sequence[str]) -> str:
    """Return the first values in one printable line, and count the others. Only the first value is ever cut."""
    line, count = "", 0
    for text in texts:
        longer = f"{line}{', ' * bool(count)}{printable(text[: WIDTH + 1])}"
        if count and len(longer) > WIDTH:
            break
        line, count = longer, count + 1
    line = line if len(line) <= WIDTH else line[: WIDTH - len(_CUT)] + _CUT
    return line if count == len(texts) else f"{line} +{len(texts) - count} more"
