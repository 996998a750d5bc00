"""The same stories in every run of the tests. `make simulate` draws new ones."""

from collections.abc import Sequence
from pathlib import Path

import pytest
import yaml

from tests.simulation.authors.kinds import KINDS
from tests.simulation.hunt import SHORTENING
from tests.simulation.mutations import MUTATIONS, Mutation, kept_story
from tests.simulation.search import ALL_KINDS, Search, search

STORIES = 20
SEEDS = dict.fromkeys(KINDS, range(3)) | {
    "route53": range(12),
    "cloudflare": range(20, 34),
    "rfc2136": range(40, 54),
    "ids-only": range(60, 74),
    "no-promises": range(80, 94),
    "route53-edits": range(100, 106),
    "route53-groups": range(120, 128),
    "route53-shared": range(140, 146),
    "route53-private": range(160, 166),
    "route53-delegation": range(180, 186),
    "google": range(200, 205),
    "azure": range(220, 225),
    "bridge": range(240, 245),
    "gitops": range(260, 264),
    "restores": range(280, 284),
    "expiry": range(2),
    "protected-expiry": [0],
    "sources-expiry": range(2),
    "etcd": range(2),
    "protected-etcd": [1, 12],
    "sources-rebuilt": range(2),
    "protected": range(5, 10),
    "protected-route53": range(1006, 1008),
    "protected-azure": [2006],
    "protected-bridge": [3007],
    "protected-groups": range(4006, 4008),
    "protected-gitops": range(5005, 5008),
    "protected-small": range(6003, 6005),
    "protected-outage": range(3),
    "sources-outage": range(2),
    "protected-sources": [7006],
    "protected-sources-groups": [8006],
    "protected-pipelines": [9007],
    "protected-delegation": [10006],
    "protected-restores": [200002],
    "protected-shared": [201001],
    "protected-old": [300002],
    "challenges-wildcard": range(3),
    "challenges-alone": range(2),
    "dnssec": range(12),
    "followers": [2],
    "followers-short": [3, 9, 10],
    "followers-pruned": [4],
    "followers-unseen": [5],
    "followers-groups": [6],
    "followers-restores": [7],
    "followers-etcd": [108],
    "followers-together": [1],
    "short": range(13),
    "short-races": range(20, 37),
    "short-restores": range(40, 48),
    "short-orders": range(60, 68),
}
"""Kinds with the same author tell much the same story for the same seed, so the larger ones have their own."""
FIRST_SEEDS = SEEDS | yaml.safe_load(Path(__file__).with_name("first_seeds.yaml").read_text())
FURTHER_SEEDS = {kind: further for kind in KINDS if (further := sorted({*SEEDS[kind]} - {*FIRST_SEEDS[kind]}))}
SMOKE = {"short-races", "short-orders", "protected-pipelines", "followers-together", "challenges", "sources-rebuilt"}
"""The kinds that reach most lines for their time."""


def play(kind: str, seeds: Sequence[int]) -> Search:
    found = search(kind, seeds)
    assert found.failure is None, found.failure.report(SHORTENING)
    assert found.counts["stories"] == len(seeds)
    return found


@pytest.mark.parametrize("kind", [pytest.param(one, marks=pytest.mark.smoke) if one in SMOKE else one for one in KINDS])
def test_no_story_breaks_a_promise(kind: str) -> None:
    found = play(kind, FIRST_SEEDS[kind])
    assert found.counts["crashes"]
    assert bool(found.counts["deferred reads"]) == kind.endswith("-budget")
    assert found.counts["strangers' writes"]


@pytest.mark.repetition
@pytest.mark.parametrize("kind", FURTHER_SEEDS)
def test_no_story_breaks_a_promise_with_further_seeds(kind: str) -> None:
    found = play(kind, FURTHER_SEEDS[kind])
    assert kind.endswith("-budget") or not found.counts["deferred reads"]


def test_no_seed_that_notices_a_rule_is_left_to_the_repetitions() -> None:
    noticing = {(each.provider, each.seed) for each in MUTATIONS if not each.story}

    assert [(kind, seed) for kind, seed in noticing if seed in FURTHER_SEEDS.get(kind, ())] == []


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
