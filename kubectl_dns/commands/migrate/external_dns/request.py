"""What the user asked of `kubectl dns migrate external-dns`."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

OFFICIAL, BITNAMI = CHARTS = ("official", "bitnami")
BLANK = re.compile(r"(?<!\?)(?<!\?P)<[A-Z_][A-Z0-9_./]*>")
"""Matches a blank of a printed command, but no named group of a regular expression."""


@dataclass(frozen=True, slots=True)
class Request:
    """The command's options; its help explains them."""

    deployments: Sequence[str] = ()
    files: Sequence[str] = ()
    namespace: str = ""
    chart: str | None = None
    variables: Mapping[str, Sequence[str]] = field(default_factory=dict)
    flags: Mapping[str, Sequence[str]] = field(default_factory=dict)
    aws_account_ids: Sequence[str] = ()
    name: str = ""
    zones: Sequence[str] = ()
    witnesses: Sequence[str] = ()
    rebuildable: bool = False
    create_zones: bool = False
    pipeline_namespace: str = ""
    values_file: str | None = None
    offline: bool = False

    def variable(self, name: str) -> str | None:
        """Return the value that `--var` gives a variable."""
        return self.variables[name][-1] if name in self.variables else None

    @property
    def blanks(self) -> list[str]:
        """The placeholders that the user did not fill in.

        Flags and variables may contain any text, so there only a whole value counts as a placeholder.
        """
        blanks: list[str] = []
        for values in (*self.variables.values(), *self.flags.values()):
            blanks += [value for value in values if BLANK.fullmatch(value)]
        other_options = replace(self, variables={}, flags={})
        return blanks + BLANK.findall(str(other_options))

    @property
    def scopes(self) -> set[str]:
        """The deployment names that option values have as a `DEPLOYMENT:` prefix."""
        texts = (*self.variables, *self.flags, *self.aws_account_ids, *self.zones, *self.witnesses)
        return {scoped(text).scope for text in texts} - {""}

    def select_options(self, *names: str) -> Request:
        """Return the options for one deployment. Those prefixed with one of its names override the general ones."""

        def own(texts: Iterable[str]) -> dict[str, str]:
            chosen: dict[str, str] = {}
            for scope in ("", *names):
                chosen |= {scoped(text).rest: text for text in texts if scoped(text).scope == scope}
            return chosen

        return replace(
            self,
            variables={name: self.variables[key] for name, key in own(self.variables).items()},
            flags={name.removeprefix("--"): self.flags[key] for name, key in own(self.flags).items()},
            aws_account_ids=[*own(self.aws_account_ids)],
            zones=[*own(self.zones)],
            witnesses=[*own(self.witnesses)],
        )


class ScopedText(NamedTuple):
    """The value of an option, and the deployment that it is limited to."""

    scope: str
    rest: str


def scoped(text: str) -> ScopedText:
    """Split `DEPLOYMENT:REST`. Without a deployment, the first part is empty."""
    found = re.fullmatch(r"([^=:]+):(.*)", text, re.DOTALL)
    return ScopedText(found[1], found[2]) if found else ScopedText("", text)
