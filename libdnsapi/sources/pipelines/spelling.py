"""Finds typing mistakes in the domains of host names. The sources and the plugin share it. Pure."""

from collections.abc import Collection
from difflib import get_close_matches
from functools import cached_property

_NEARLY_EQUAL = 0.85


class DomainSpeller:
    """Finds one wrong, missing, extra or misplaced character in the last two labels of names."""

    def __init__(self, domains: Collection[str]) -> None:
        """Take the known domains."""
        self._domains = domains

    def find_meant_name(self, name: str) -> str:
        """Return a name in the known domain whose last two labels are nearly its own, or ""."""
        own = _cut_end(name)
        similar: set[str] = set()
        for variant in _list_variants(own):
            similar.update(self._ends_by_variant.get(variant, ()))
        if not similar or own in similar:
            return ""
        # In a short domain, one other character makes another domain.
        close = get_close_matches(own, similar, 1, _NEARLY_EQUAL)
        return name.removesuffix(own) + close[0] if close else ""

    @cached_property
    def _ends_by_variant(self) -> dict[str, set[str]]:
        """An index, so that the work for a name does not grow with the number of domains."""
        index: dict[str, set[str]] = {}
        for end in set(map(_cut_end, self._domains)):
            for variant in _list_variants(end):
                index.setdefault(variant, set()).add(end)
        return index


def _list_variants(end: str) -> list[str]:
    """Return a text, and the text without each of its characters. `exmaple` and `example` share `exaple`."""
    shortened = [end[:position] + end[position + 1 :] for position in range(len(end))]
    return [end, *shortened]


def _cut_end(name: str) -> str:
    return ".".join(name.split(".")[-2:])
