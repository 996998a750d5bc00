"""Stories about a webhook provider that splits texts, because the identity wrongly says that it needs no quotes."""

from tests.simulation.actors.contents import WORDS
from tests.simulation.helpers import answers, status
from tests.simulation.simulation import Simulation

SPF = "team-a/mail-txt"


def begin(s: Simulation) -> None:
    s.bridge.split_texts(300)
    s.tenants.create("team-a", "mail", "TXT")
    s.time.wait(60)


def test_the_old_text_comes_back_and_the_status_tells_the_remedy() -> None:
    with Simulation("bridge") as s:
        begin(s)
        s.tenants.edit(SPF, series=WORDS)
        s.time.wait(60)
        assert answers(s, "mail", "TXT") == ["text-1-1"]
        assert "QuotedWrites" in status(s, SPF)


def test_one_call_replaces_the_pieces_by_the_old_text() -> None:
    with Simulation("bridge") as s:
        begin(s)
        s.machine.kill_at("write", after=True, skip=1, down_for=100)
        s.tenants.edit(SPF, series=WORDS)
        s.time.wait(60)
        assert answers(s, "mail", "TXT") == ["text-1-1"]


def test_the_pieces_from_a_call_that_failed_are_taken_back_too() -> None:
    with Simulation("bridge") as s:
        begin(s)
        s.bridge.break_write(after=1000)
        s.tenants.create("team-a", "www", "TXT", series=WORDS)
        s.time.wait(60)
        assert not answers(s, "www", "TXT")


def test_the_rest_of_a_batch_stays_ours_if_the_pieces_cannot_be_taken_back() -> None:
    with Simulation("bridge") as s:
        begin(s)
        s.machine.kill("engine", down_for=5)
        s.bridge.refuse_connection(skip=1)
        s.tenants.create("team-a", "api", "A")
        s.tenants.create("team-a", "www", "TXT", series=WORDS)
        s.time.wait(120)
        assert answers(s, "www", "TXT") == ["two-4-1", "words-4-1"]
        s.tenants.delete("team-a/api-a")
        s.time.wait(60)
        assert not answers(s, "api", "A")


def test_a_cname_comes_back_if_its_successor_is_split() -> None:
    with Simulation("bridge") as s:
        begin(s)
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(60)
        s.tenants.replace("team-a/www-cname", "TXT", series=WORDS)
        s.time.wait(60)
        assert (answers(s, "www", "CNAME"), answers(s, "www", "TXT")) == (["host-1-1.example.net"], [])
