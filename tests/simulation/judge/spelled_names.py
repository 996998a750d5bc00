"""The names that the Zone's owner has written out in its rules, in the forms that the stories use."""

import re
from collections.abc import Iterable
from typing import NamedTuple

from tests.simulation.judge.objects import Claim
from tests.simulation.judge.resolver import is_within
from tests.simulation.world.records import full_name

_FORM = re.compile(r"(?P<below>\(\.\+\\\.\)\?|\.[*+]\\\.|\(\[a-z0-9-\]\+\\\.\)\+)?(?P<text>([-\w@]|\\[.*])+)")
r"""Fixed text, perhaps after `(.+\.)?`, `.*\.`, `.+\.` or `([a-z0-9-]+\.)+`."""


class SpelledNames(NamedTuple):
    """Full names, with the placeholders filled in for one namespace."""

    names: set[str]
    subdomains: set[str]
    """Those that are given away together with all names below them."""
    parents: set[str]
    """Every name that is written out, and the names above it."""

    def includes(self, name: str) -> bool:
        return name in self.names or any(is_within(name, subdomain) for subdomain in self.subdomains)


def read_spelled_names(patterns: Iterable[str], claim: Claim) -> SpelledNames:
    """Return the names in those patterns that admit a RecordSet."""
    filled = (pattern.replace("{namespace}", claim.namespace) for pattern in patterns)
    admitting = [pattern for pattern in filled if re.fullmatch(pattern, claim.document["spec"]["name"])]

    names, with_names_below = set[str](), set[str]()
    for choice in "|".join(admitting).split("|"):
        if form := _FORM.fullmatch(choice):
            name = full_name(form["text"].replace("\\", ""))
            if form["below"]:
                with_names_below.add(name)
            if not form["below"] or form["below"].endswith("?"):
                names.add(name)

    parents = set[str]()
    for name in names | with_names_below:
        labels = name.split(".")
        parents.update(".".join(labels[first:]) for first in range(len(labels)))
    return SpelledNames(names, names & with_names_below, parents)
