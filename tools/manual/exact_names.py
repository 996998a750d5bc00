"""Finds the flags, annotations, fields and chart values that a page explains, for the search in exact_names.js."""

import json
import re
from collections.abc import Mapping
from pathlib import Path

SOURCES = "reference/sources.md"
VALUES = "reference/values.md"
EXTERNAL_DNS = "reference/external-dns.md"
_ANNOTATION_PREFIX = "external-dns.kubernetes.io/"
_INSTANCE = "an-instance-of-"

_HEADING = re.compile(r'<h[2-6] id="([^"]+)">')
_FIRST_CELL = re.compile(r"<tr>\s*<td>(.*?)</td>", re.DOTALL)
_CODE = re.compile(r"<code>([\w./*\[\]-]+)</code>")
_FLAG_PREFIX = re.compile(r"<code>(--[\w-]+-)</code>")


def list_names(page: str, content: str) -> dict[str, list[str]]:
    """Return the full names that each section of a page explains, by its anchor. `content` is the page's HTML.

    A section explains the names in the first column of its tables. A name that ends with `*` stands for many.
    """
    introduction, *rest = _HEADING.split(content)
    sections = {"": introduction, **dict(zip(rest[::2], rest[1::2], strict=True))}
    components = [anchor for anchor in sections if f"<code>{anchor}.enabled</code>" in content]

    found = {}
    for anchor, section in sections.items():
        names = _CODE.findall(" ".join(_FIRST_CELL.findall(section)))
        if page == SOURCES:
            # This page leaves out the prefix, and has some annotations only in its sentences.
            names += [_ANNOTATION_PREFIX + name for name in _spell_out(_CODE.findall(section))]
        elif page == VALUES:
            names += _with_components(names, anchor, components)
        elif page == EXTERNAL_DNS:
            names += [f"{prefix}*" for prefix in _FLAG_PREFIX.findall(section)]
        if names:
            found[anchor] = sorted(set(names))
    return found


def _spell_out(names: list[str]) -> list[str]:
    """Complete the shortened names in a list such as `aws-geolocation-continent-code` and `-country-code`."""
    full_names: list[str] = []
    for name in names:
        is_ending = name.startswith("-") and not name.startswith("--")
        if is_ending and full_names:
            beginning = full_names[-1].rsplit("-", name.count("-"))[0]
            full_names.append(beginning + name)
        else:
            full_names.append(name)
    return full_names


def _with_components(values: list[str], anchor: str, components: list[str]) -> list[str]:
    """Return the values of a section as one gives them to Helm, such as `core.replicas`."""
    if anchor == "every-component":
        owners = components
    elif anchor in components:
        owners = [anchor]
    elif anchor.startswith(_INSTANCE):
        owners = [anchor.removeprefix(_INSTANCE)]
    else:
        return []

    full_names: list[str] = []
    for owner in owners:
        full_names += [f"{owner}.{value}" for value in values]
    return full_names


def extend_worker(site: Path, names: Mapping[str, list[str]]) -> None:
    """Put our script before the theme's search worker. `names` are those of each section, by its address.

    The theme has no setting for its ranking. Raises ValueError if a new version has moved the worker.
    """
    (worker,) = site.glob("assets/javascripts/workers/search.*.min.js")
    script = Path(__file__).with_suffix(".js").read_text("utf-8")
    start = f"preferExactNames({json.dumps(names)});"
    worker.write_text("\n".join([script, start, worker.read_text("utf-8")]), "utf-8")
