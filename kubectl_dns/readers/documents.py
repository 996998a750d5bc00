"""JSON and YAML as tools and editors save them."""

from collections.abc import Mapping
from itertools import chain
from typing import Any

import orjson

from kubectl_dns.inputs.limits import DEPTH
from kubectl_dns.readers.clouds import clouds
from kubectl_dns.readers.expansion import TOO_DEEP, Expansion
from kubectl_dns.readers.includes import Includes
from kubectl_dns.terminal.errors import CommandError

JSON = ("{", "[")
"""Matches the start of a JSON file."""


def documents(
    text: str,
    name: str,
    *,
    plain: bool = False,
    lists: bool = False,
    expansion: Expansion | None = None,
    includes: Includes | None = None,
) -> list[Mapping[str, Any]]:
    """Return the documents of a JSON or YAML file; raises with the line that is wrong.

    `plain` leaves all values as they are written: to YAML, `no` is false and `1.10` is 1.1. With `lists` a document may
    be a list of records, as `aws --query` and `jq` write them. `expansion` counts for several files together.
    With `includes`, octoDNS's `!include` works.
    """
    if text.lstrip().startswith(JSON):
        found = _json(text, name)
    else:
        from kubectl_dns.readers import yaml_input  # noqa: PLC0415 — a slow import that JSON does not need

        found = yaml_input.documents(text, name, expansion or Expansion(), includes, plain=plain)
    if lists:
        found = [_framed(document, name) for document in found]
    if not all(isinstance(document, dict) for document in found):
        raise CommandError(f"{name} is neither a zone file nor JSON or YAML with records")
    return found


def _framed(found: Any, name: str) -> Any:  # noqa: ANN401 — whatever a file has
    """Wrap a bare list of records in the object that it was extracted from."""
    if not isinstance(found, list):
        return found
    if all(isinstance(entry, dict) and {"Name", "Type"} <= {*entry} for entry in found):
        return {"ResourceRecordSets": found}
    for formats in (cloud.formats for cloud in clouds()):
        if all(isinstance(entry, dict) and formats.is_listed(entry) for entry in found):
            return {formats.wrapper: found}
    if all(isinstance(entry, dict) and "kind" in entry for entry in found):
        return {"kind": "List", "items": found}
    raise CommandError(
        f"{name} is a list of incomplete records",
        "Save them as they are: without --query, or with --query ResourceRecordSets.",
    )


def _json(text: str, name: str) -> list[Any]:
    try:
        found = orjson.loads(text)
    except orjson.JSONDecodeError as error:
        problem = TOO_DEEP if "limit" in error.msg else error.msg  # orjson's own limit is higher than ours
        raise CommandError(f"{name}, line {error.lineno}: {problem}") from error
    level = [found]
    for _ in range(DEPTH):
        inner = chain.from_iterable(node.values() if isinstance(node, dict) else node for node in level)
        level = [value for value in inner if isinstance(value, dict | list)]
    if level:
        raise CommandError(f"{name}: {TOO_DEEP}")
    return [found] if found else []
