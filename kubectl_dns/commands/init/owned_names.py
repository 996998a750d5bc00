"""Decides who gets a name that several names of --owner match. Pure.

A name of --owner is one record name, such as `www`, `@` or the wildcard record `*`. Or it is a glob, in which * stands
for any text: `*.apps`, `shop-*`, or `**` for the whole zone. The more specific name wins, and equal ones share.
"""

import re
from collections.abc import Iterable, Sequence
from fnmatch import fnmatchcase

from kubectl_dns.readers.target import ImportOwner
from libdnsapi.dns.names import APEX

WILDCARD = "*"
ALL_NAMES = "**"
CHALLENGE = "_acme-challenge"


def is_glob(name: str) -> bool:
    """Return True if a name stands for many record names."""
    return "*" in name and name != WILDCARD


def is_challenge(name: str) -> bool:
    """Return True for the name at which a certificate authority checks a host, or the apex."""
    return name.partition(".")[0] == CHALLENGE


def spell_pattern(name: str) -> str:
    """Return a name as a regular expression."""
    if name == WILDCARD:
        return r"\*"
    return re.sub(r"\*+", ".*", name.replace(".", r"\."))


def spell_exception(name: str) -> str:
    """Return a reserved name as a regular expression. The wildcard beside a challenge would answer for it."""
    if is_challenge(name):
        return spell_pattern(name).replace(CHALLENGE, rf"({CHALLENGE}|\*)", count=1)
    return spell_pattern(name)


def spell_names_below(parent: str) -> str:
    """Return the glob for the teams' names under --subdomains."""
    return ALL_NAMES if parent == APEX else f"*.{parent}"


def list_reserved(owners: Iterable[ImportOwner]) -> list[str]:
    """Return the owners' names, each with its challenge: whoever may write that gets the name's certificates."""
    reserved = []
    for owner in owners:
        for name in owner.patterns:
            reserved.append(name)
            if name in (APEX, WILDCARD):
                reserved.append(CHALLENGE)
            elif not name.startswith(("*", "_")):  # *.apps includes its challenges, and _dmarc is no host
                reserved.append(f"{CHALLENGE}.{name}")
    return list(dict.fromkeys(reserved))


def find_exceptions(name: str, team: ImportOwner, reserved: Sequence[str]) -> list[str]:
    """Return what the other owners have reserved within one of a team's names."""
    if not is_glob(name):
        return []
    own = list_reserved([team])
    return [other for other in select_narrower(reserved, name) if other not in own]


def select_narrower(names: Iterable[str], glob: str) -> list[str]:
    """Return the names that have a record name in common with a glob, and are more specific."""
    return [name for name in names if overlaps(name, glob) and _rank(name) > _rank(glob)]


def includes(name: str, record_name: str) -> bool:
    """Return True if a name stands for this record name."""
    return fnmatchcase(record_name, name) if is_glob(name) else name == record_name


def overlaps(name: str, glob: str) -> bool:
    """Return True if some record name matches both."""
    if not is_glob(name):
        return includes(glob, name)
    # The stars of each can take the other's inner text, so only their starts and ends can disagree.
    start, *_, end = name.split("*")
    other_start, *_, other_end = glob.split("*")
    starts_agree = start.startswith(other_start) or other_start.startswith(start)
    ends_agree = end.endswith(other_end) or other_end.endswith(end)
    return starts_agree and ends_agree


def _rank(name: str) -> tuple[bool, int, int, int, str]:
    """Order names from broad to specific. A name that lies within another comes after it.

    As in DNS, the end counts most: shop-1.apps goes to `*.apps`, and not to `shop-*`. No two names are equal in this
    order, so exactly one of them keeps a record name that several match.
    """
    texts = name.split("*")
    return not is_glob(name), len(texts[-1]), len("".join(texts)), -len(texts), name
