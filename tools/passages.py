"""Passages of hand-written files that have two forms: one without the project's address, and one with it.

`passages.toml` has both forms. A file holds only the one that is true, so that people read and edit plain pages.
"""

import re
import tomllib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path

TABLE = Path(__file__).with_suffix(".toml")
_PATTERNS = {
    "address": r"https://github\.com/[\w-]+/[\w.-]*[\w-]",
    "registry": r"ghcr\.io/[\w-]+",
    "site": r"https://[\w-]+\.github\.io/(?:[\w.-]+/)?",
    "version": r"\d+\.\d+\.\d+(?:[\w.+-]*?\w)??(?=\.tgz|-py3|[\s/`]|$)",
}
"""What each placeholder matches, so that a passage is also found with an earlier address or version."""
_PATTERNS["source"] = _PATTERNS["address"] + "/blob/HEAD"
_PATTERNS["files"] = _PATTERNS["address"] + r"/releases/download/v[\w.+-]+"
_PLACEHOLDER = re.compile(f"@({'|'.join(_PATTERNS)})@")


@dataclass(frozen=True)
class Passage:
    """The two forms of a passage. Both may have placeholders, such as `@registry@`."""

    unpublished: str
    published: str

    def find(self) -> re.Pattern[str]:
        """Return the pattern that matches either form."""
        # One form may begin with the other, so the longer one is tried first.
        forms = sorted((self.unpublished, self.published), key=len, reverse=True)
        return re.compile("|".join(map(_as_pattern, forms)))


def _read_passages(rows: Iterable[Mapping[str, str]]) -> list[Passage]:
    return [Passage(**row) for row in rows]


_ROWS = tomllib.loads(TABLE.read_text())
IN_COMMANDS = _read_passages(_ROWS["commands"])
"""How a command names a chart or a file of a release."""
IN_ANY_PAGE = _read_passages(_ROWS["pages"])
IN_ONE_FILE = {name: _read_passages(rows) for name, rows in _ROWS["file"].items()}


def rewrite(text: str, passages: Iterable[Passage], values: Mapping[str, str]) -> str:
    """Return a text with each passage in the published form if `values` has a registry, and else in the other."""
    for passage in passages:
        form = passage.published if values.get("registry") else passage.unpublished
        filled = _PLACEHOLDER.sub(lambda placeholder: values[placeholder[1]], form)
        text = passage.find().sub(filled.replace("\\", r"\\"), text)
    return text


def _as_pattern(form: str) -> str:
    return _PLACEHOLDER.sub(lambda placeholder: _PATTERNS[placeholder[1]], re.escape(form))
