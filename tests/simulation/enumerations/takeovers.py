"""The Zone's owner confirms the takeover of a stranger's record. Either side may change after the owner has looked."""

from collections.abc import Iterator
from itertools import product

from tests.simulation.enumerations.contests import ENDING
from tests.simulation.enumerations.origins import COMPARISON, STRANGERS, THEIRS, WORLDS
from tests.simulation.enumerations.returns import DELETION, WWW
from tests.simulation.enumerations.writes import CORRECTION, CREATION
from tests.simulation.story import Story, step

CONFLICTS = ([THEIRS, CREATION], [THEIRS, CREATION, step("tenants.copy_from_provider", WWW)])
CHANGES = ([], [CORRECTION], [DELETION], *([write] for write in STRANGERS))


def stories() -> Iterator[Story]:
    for (provider, options), conflict, change, look in product(WORLDS, CONFLICTS, CHANGES, ((), COMPARISON)):
        steps = [step("owner.allow_adoption", allowed=True), step("time.wait", 30), conflict[0], *COMPARISON]
        steps += [*conflict[1:], step("time.wait", 45), step("owner.list_takeovers"), *change, *look]
        steps += [step("owner.confirm_takeovers"), step("time.wait", 45)]
        for ending in ([], [DELETION]):
            yield Story(provider, options | {"most_deletions": 100}, [*steps, *ending, *ENDING])
