"""Writes YAML in which every string stays a string, also for kubectl, and control characters are escaped."""

import io
import re
import sys
from collections.abc import Iterable
from typing import Any, TextIO

import yaml

_NO_TEXT_IN_GO = re.compile(
    r"[yYnN]|[-+]?(?:0[bBoOxX][0-9a-fA-F_]+|(?:\.[0-9][0-9_]*|[0-9][0-9_]*(?:\.[0-9_]*)?)(?:[eE][-+]?[0-9_]+)?)"
)
"""Matches strings that kubectl reads as booleans or numbers, although PyYAML does not: `n`, `089`, `1e3`."""


def _text(dumper: yaml.SafeDumper, value: str) -> yaml.ScalarNode:
    style = '"' if not value.isprintable() else "'" if _NO_TEXT_IN_GO.fullmatch(value) else None
    return dumper.represent_scalar("tag:yaml.org,2002:str", value, style)


def _dumper(kind: type) -> Any:  # noqa: ANN401 — the dumpers of PyYAML have no common type
    made: Any = type("TextDumper", (kind,), {})
    made.add_representer(str, _text)
    return made


_FAST = _dumper(getattr(yaml, "CSafeDumper", yaml.SafeDumper))
_TOLERANT = _dumper(yaml.SafeDumper)
"""A dumper that also writes invalid Unicode, which file names can contain."""


def text(document: object, *, sort_keys: bool = False, width: int = 120) -> str:
    """Return one document, in ASCII."""
    written: str = yaml.dump(document, None, _TOLERANT, sort_keys=sort_keys, width=width)
    return written


def write(manifests: Iterable[dict[str, Any]], to: TextIO | None = None) -> None:
    """Print manifests, one document each."""
    yaml.dump_all(manifests, to or sys.stdout, _FAST, sort_keys=False, width=120, explicit_start=True)


def joined(manifests: Iterable[dict[str, Any]]) -> str:
    """Return what `write` prints."""
    write(manifests, written := io.StringIO())
    return written.getvalue()
