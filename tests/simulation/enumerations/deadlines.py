"""Two records of one name that end in different ways or at different times, while other namespaces want the name."""

from collections.abc import Iterator
from itertools import combinations, product

from tests.simulation.enumerations.contests import CLAIMS, ENDING, TYPES
from tests.simulation.story import Story, step

ENDS = (
    ("delete", "delete"),
    ("delete", "delete_at_once"),
    ("delete_at_once", "delete"),
    ("delete", "abandon"),
    ("abandon", "delete"),
)
WISHES = (*combinations(TYPES, 1), *combinations(TYPES, 2))


def stories() -> Iterator[Story]:
    for second, ends, wishes, is_kept in product(("AAAA", "TXT"), ENDS, WISHES, (False, True)):
        steps = [*(step("tenants.create", "team-a", "www", type_) for type_ in ("A", second)), step("time.wait", 30)]
        steps += [step(f"tenants.{ends[0]}", "team-a/www-a"), step("time.wait", 15)]
        steps += [step("owner.keep" if is_kept else "owner.confirm"), step("time.wait", 15)]
        steps += [
            *(step("tenants.create", "team-b", "www", type_, series=2) for type_ in wishes),
            step("time.wait", 220),
        ]
        steps += [step(f"tenants.{ends[1]}", f"team-a/www-{second.lower()}"), *ENDING]
        yield Story("route53", {"protected": True, "most_deletions": 100}, steps)
    yield from _list_long_waits()


def _list_long_waits() -> Iterator[Story]:
    """A record waits longer than any other deadline, or is reserved. Others want its name, and some give up."""
    for is_kept, (namespace, type_), gives_up in product((False, True), CLAIMS, (False, True)):
        steps = [step("owner.protect", "12m"), step("tenants.create", "team-a", "www", "A"), step("time.wait", 30)]
        steps += [step("tenants.delete", "team-a/www-a"), step("time.wait", 15)]
        steps += [step("owner.keep" if is_kept else "owner.confirm"), step("time.wait", 15), step("owner.clear_keep")]
        steps += [step("provider.refuse", "www", 30), step("tenants.create", namespace, "www", type_, series=2)]
        steps += [step("time.wait", 15), *[step("tenants.delete", f"{namespace}/www-{type_.lower()}")] * gives_up]
        yield Story("route53", {"protected": True, "most_deletions": 100}, [*steps, *ENDING, *ENDING])
