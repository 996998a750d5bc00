"""Contests for one name: team-a has a record, up to two more RecordSets follow, and team-a deletes what it has."""

from collections.abc import Iterator
from itertools import permutations, product

from tests.simulation.story import Step, Story, step

TYPES = ("A", "AAAA", "CNAME", "TXT")
CLAIMS = (*product(("team-a", "team-b"), TYPES), ("team-b", "DS"), ("dns", "A"), ("dns", "CNAME"))
"""The provider refuses a DS without a delegation."""
MODES = ((False, "tenants.delete"), (True, "tenants.delete"), (True, "tenants.delete_at_once"))
"""Whether the Zone is protected, and how the first record is deleted."""
ENDING = (step("time.wait", 15), step("owner.confirm"), step("time.wait", 400))
"""Names that are played side by side can start a hold."""


def stories() -> Iterator[Story]:
    for (protected, deletion), first in product(MODES, ("A", "CNAME", "TXT")):
        for rivals in _list_rivals(first):
            steps = [step("tenants.create", "team-a", "www", first), step("time.wait", 30), *rivals]
            steps += [step(deletion, f"team-a/www-{first.lower()}"), *ENDING]
            yield Story("route53", {"protected": protected, "most_deletions": 100}, steps)


def _list_rivals(first: str) -> Iterator[list[Step]]:
    others = [claim for claim in CLAIMS if claim != ("team-a", first)]
    for claim in others:
        yield _create(*claim, 2)
        yield _reuse_object_name(*claim)
    for older, younger in permutations(others, 2):
        both = [*_create(*older, 2), *_create(*younger, 3)]
        yield both
        if older[0] == "team-a" != younger[0]:
            yield [*both, step("tenants.delete", f"team-a/www-{older[1].lower()}")]


def _create(namespace: str, type_: str, series: int) -> list[Step]:
    return [step("tenants.create", namespace, "www", type_, series=series), step("time.wait", 5)]


def _reuse_object_name(namespace: str, type_: str) -> list[Step]:
    """The ledger may still have the item of the earlier RecordSet."""
    earlier = step("tenants.create", namespace, "old-www", type_, series=2)
    return [earlier, step("time.wait", 5), step("tenants.recreate", f"{namespace}/old-www-{type_.lower()}", "www")]
