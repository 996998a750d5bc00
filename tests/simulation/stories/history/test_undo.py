"""After `kubectl dns undo` and its steps, the provider has what people wanted, or the command has said otherwise."""

from collections import Counter
from collections.abc import Iterator
from contextlib import closing, contextmanager

import pytest

from tests.kubectl_dns.calls import Ended
from tests.simulation.simulation import Simulation
from tests.simulation.stories.history.undo_steps import SETTLED, People

STORIES = 24
DOUBTS = ("The history cannot tell", "These changes ", "These have a conflict")
"""The headings below which a name counts as a named difference."""


@contextmanager
def begun(seed: int = 0, provider: str = "route53", *, protected: bool = False) -> Iterator[People]:
    s = Simulation(provider, protected=protected, most_deletions=100)
    with closing(s.time):
        people = People(s, seed)
        people.create("www", "group" if provider == "route53" else "TXT")
        people.create("api", "A")
        people.create("shop", "CNAME")
        s.time.wait(200)
        yield people


def doubted(ended: Ended) -> set[str]:
    heading, names = "", set()
    for line in ended.err.splitlines():
        if not line.startswith(" "):
            heading = line
        elif heading.startswith(DOUBTS):
            names.add(line.split()[0])
    return names


def play(seed: int, *, edits_back: bool = True) -> str:
    """Play one story, and return how it has ended."""
    provider = ("route53", "route53", "route53", "cloudflare", "rfc2136")[seed % 5]
    with begun(seed, provider, protected=seed % 3 == 0) as people:
        for _ in range(people.random.randrange(4)):
            people.act(edits_back=edits_back)
        moment, wanted = people.now, dict(people.wanted)
        people.s.time.wait(2)
        for _ in range(people.random.randint(2, 6)):
            people.act(edits_back=edits_back)
        ended = people.undo(f"--zone example.com --since {moment}")
        people.follow(ended)

        found = people.published
        wrong = {key: (wanted.get(key), found.get(key)) for key in wanted | found if wanted.get(key) != found.get(key)}
        story = "\n".join([f"seed {seed}, back to {moment}: {wrong}", *people.told, ended.err])
        assert {key.name for key in wrong} <= (doubted(ended) if ended.status else set()), story
        return "doubts" if doubted(ended) else "steps" if ended.status else "manifests" if ended.out else "nothing"


@pytest.mark.nightly("It needs half a minute of CPU.")
def test_undo_since_returns_to_what_was_wanted_or_names_the_difference() -> None:
    ends = Counter(map(play, range(STORIES)))

    assert ends["manifests"] > STORIES / 2, ends
    assert ends["doubts"] < STORIES / 5, ends


@pytest.mark.parametrize("seed", [38, 261, 423])
def test_a_change_that_has_left_no_write_is_named(seed: int) -> None:
    assert play(seed, edits_back=False) == "doubts"


def test_a_handover_to_another_namespace_leaves_no_doubt() -> None:
    assert play(95, edits_back=False) == "nothing"


@pytest.mark.parametrize("seed", [10053, 10095], ids=["a successor that was handed over", "drift that is not repaired"])
def test_a_doubtful_deletion_after_a_pause_is_named(seed: int) -> None:
    assert play(seed) == "doubts"


@pytest.mark.parametrize("then", ["", "pause", "edit pause"])
def test_an_edit_that_waited_and_was_taken_back_is_named(then: str) -> None:
    with begun(protected=True) as people:
        people.pause()
        people.s.time.wait(8)
        people.edit("api")
        people.s.time.wait(8)
        moment = people.now
        people.s.time.wait(8)
        people.edit_back()
        for step in then.split():
            people.s.time.wait(8)
            getattr(people, step)("api")
        people.s.time.wait(SETTLED)

        ended = people.undo(f"--zone example.com --since {moment}")

        assert (ended.status, doubted(ended)) == (1, {"api.example.com"})


@pytest.mark.parametrize(("seed", "seconds"), [(0, 4), (1, 40)])
def test_both_halves_of_a_shift_are_undone(seed: int, seconds: int) -> None:
    with begun(seed) as people:
        before = people.published
        people.shift("www", seconds)
        people.s.time.wait(SETTLED)

        people.follow(ended := people.undo("www.example.com"))

        assert (ended.status, people.published) == (0, before)


@pytest.mark.parametrize(
    ("name", "form", "protected"),
    [("api", "CNAME", False), ("api", "A", False), ("api", "group", False), ("api", "group", True)],
)
def test_a_replacement_is_undone_with_its_deletion(name: str, form: str, protected: bool) -> None:
    with begun(protected=protected) as people:
        before = people.published
        people.delete(name)
        people.s.time.wait(40)
        people.create(name, form)
        people.s.time.wait(SETTLED)

        people.follow(people.undo(f"{name}.example.com"))

        assert people.published == before
