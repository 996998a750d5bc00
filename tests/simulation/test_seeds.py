"""The same stories in every run of the tests. `make simulate` draws new ones."""

from pathlib import Path

import pytest
import yaml

from e2e.repetitions import repeated
from tests.simulation.authors.kinds import KINDS
from tests.simulation.mutations import MUTATIONS, Mutation, kept_story
from tests.simulation.search import ALL_KINDS, search
from tests.simulation.seeds import play

STORIES = 20
SEEDS = yaml.safe_load(Path(__file__).with_name("seeds.yaml").read_text())
SMOKE = {"short-races", "short-orders", "protected-pipelines", "followers-together", "challenges", "sources-rebuilt"}
"""The kinds that reach most lines for their time."""
SMOKE.add("other-names")  # no other kind has hand-made records that point to the names of teams
PROVIDERS = {"route53", "rfc2136", "cloudflare", "google", "azure", "bridge"}
FEATURES = {"sources", "sources-pipelines", "rules", "dnssec", "protected", "switches", "rebuilds", "route53-groups"}
FEATURES |= {"marked-namespaces", "init", "init-other-names", "reports", "troubles-protected", "proxy"}
TROUBLES = {"route53-shared", "route53-unseen", "no-promises", "short-restores", "etcd", "sources-private"}
IN_CI = PROVIDERS | FEATURES | TROUBLES
"""`make test-more` plays the first story of these kinds. Most safety rules without a saved story name one of them."""
WITH_SEVERAL_SEEDS = [kind for kind in KINDS if len(SEEDS[kind]) > 1 and kind not in SMOKE]


def choose_marks(kind: str) -> list[pytest.MarkDecorator]:
    """Return the marks of the test that plays all seeds of a kind."""
    if kind in SMOKE:
        return [pytest.mark.smoke]
    if kind in IN_CI and kind not in WITH_SEVERAL_SEEDS:
        return []
    return [pytest.mark.repetition]


@pytest.mark.parametrize("kind", repeated(WITH_SEVERAL_SEEDS, first=IN_CI.intersection(WITH_SEVERAL_SEEDS)))
def test_the_first_story_of_several_breaks_no_promise(kind: str) -> None:
    play(kind, SEEDS[kind][:1])


@pytest.mark.parametrize("kind", [pytest.param(kind, marks=choose_marks(kind)) for kind in KINDS])
def test_no_story_breaks_a_promise(kind: str) -> None:
    found = play(kind, SEEDS[kind])
    assert found.counts["crashes"]
    assert bool(found.counts["deferred reads"]) == kind.endswith("-budget")
    assert found.counts["strangers' writes"]


@pytest.mark.parametrize("seed", repeated(range(10, 50)))
def test_further_stories_leave_other_names_their_answers(seed: int) -> None:
    play("other-names", [seed])


@pytest.mark.parametrize("mutation", MUTATIONS, ids=lambda each: each.rule)
def test_each_mutation_still_fits_the_source(mutation: Mutation) -> None:
    with mutation.applied():
        assert mutation.provider in ALL_KINDS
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
