"""The same stories in every run of the tests. `make simulate` draws new ones."""

import pytest

from tests.simulation.authors.kinds import KINDS
from tests.simulation.mutations import MUTATIONS, Mutation, kept_story
from tests.simulation.search import search
from tests.simulation.world.providers import PROVIDERS

STORIES = 20
SHARES = dict.fromkeys(KINDS, 6) | dict.fromkeys(PROVIDERS, 14) | {"route53": 12, "route53-groups": 8}
"""How many stories are of each kind."""
SOURCES = {kind: 3 for kind in KINDS if kind.startswith("sources")}
"""Their stories have little in common, so each kind begins at seed 0."""
ADDED = {"google": 5, "azure": 5, "bridge": 5} | SOURCES | {"route53-restores": 4, "restores": 4}
"""These kinds get their seeds after the others, which so keep theirs."""
ADDED |= {kind: 3 for kind in KINDS if kind.endswith("-unseen")}
SHARES |= ADDED


@pytest.mark.parametrize(("place", "kind"), [*enumerate([*(kind for kind in KINDS if kind not in ADDED), *ADDED])])
def test_no_story_breaks_a_promise(place: int, kind: str) -> None:
    first = 0 if kind in SOURCES else place * STORIES
    found = search(kind, range(first, first + SHARES[kind]))
    assert found.failure is None, found.failure.report()
    assert found.counts["stories"] == SHARES[kind]
    assert found.counts["crashes"]
    assert found.counts["strangers' writes"]


@pytest.mark.parametrize("mutation", MUTATIONS, ids=lambda each: each.rule)
def test_each_mutation_still_fits_the_source(mutation: Mutation) -> None:
    with mutation.applied():
        assert mutation.provider in KINDS
        assert not mutation.story or kept_story(mutation.story)


def test_a_broken_promise_is_printed_as_a_short_test_that_fails_too() -> None:
    mutation = next(each for each in MUTATIONS if each.rule == "A RecordSet gets a finalizer")
    with mutation.applied():
        found = search(mutation.provider, range(STORIES))
        source = found.failure.report().partition("\n\n")[2]
        names: dict[str, object] = {}
        exec(f"from tests.simulation.simulation import Simulation\n{source}", names)  # noqa: S102 — our own text
        with pytest.raises(AssertionError, match=found.failure.error.promise):
            names["test_story"]()
    names["test_story"]()
    assert len(source.splitlines()) < 8
