"""A change that is held up, at four kinds of provider. Meanwhile a stranger acts, and the team changes its mind."""

from collections.abc import Iterator
from itertools import product

from tests.simulation.enumerations.contests import ENDING
from tests.simulation.enumerations.returns import DELETION, RETURN, SUCCESSOR, WWW
from tests.simulation.story import Step, Story, step

PROVIDERS = ("route53", "cloudflare", "azure", "no-promises")
"""One compares contents, one has record ids, one has no atomic batches, and one may ignore a write."""
CREATION, CORRECTION = step("tenants.create", "team-a", "www", "A", size=2), step("tenants.edit", WWW, series=3)
RETENTION = step("tenants.abandon", WWW)
CHANGES = (
    # what is published, the change, and what the team may do next
    ([], [CREATION], (CORRECTION, DELETION, RETENTION)),
    ([CREATION], [step("tenants.edit", WWW, series=2)], (CORRECTION, DELETION, RETENTION)),
    ([CREATION], [DELETION], (RETURN, RETENTION)),
    ([CREATION], [SUCCESSOR, DELETION], (RETURN, step("tenants.delete", "team-a/www-cname"))),
)
OBSTACLES: tuple[tuple[Step, ...], ...] = (
    (step("provider.lose_call", "write"),),
    (step("provider.lose_answer"),),
    (step("provider.lag", 100),),
    (step("provider.refuse", "www", 10),),
    (step("owner.pause"), step("time.wait", 15)),
)
STRANGERS = ([], [step("stranger.write", "put", "www", "A")], [step("stranger.write", "delete-one", "www", "A")])


def stories() -> Iterator[Story]:
    for provider, protected, obstacle, (published, change, moves) in product(
        PROVIDERS, (False, True), OBSTACLES, CHANGES
    ):
        for stranger, move in product(STRANGERS, moves):
            steps = [*published, step("time.wait", 30), *obstacle, *change, step("time.wait", 5)]
            steps += [*stranger, step("time.wait", 10), move, step("time.wait", 15), step("owner.resume"), *ENDING]
            yield Story(provider, {"protected": protected, "most_deletions": 100}, steps)
