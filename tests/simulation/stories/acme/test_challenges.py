"""The tokens of Challenges come and go at once, and those of other ACME clients stay."""

import pytest

from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.deletions.keeping import list_waiting
from kubectl_dns.shared.exports.selection import unwanted
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.simulation.acme.judge import token
from tests.simulation.acme.simulation import ChallengeSimulation
from tests.simulation.helpers import answers, publish, repeated_everywhere
from tests.simulation.judge.objects import Document, condition
from tests.simulation.stories.acme.challenges import ONE, THEIRS, TWO, begin, tokens
from tests.simulation.stories.history.undo_steps import People
from tests.simulation.world.network import Route
from tests.simulation.world.world import ZONE

WAVE = [f"team-a/c{number}" for number in range(6)]


def record_set(s: ChallengeSimulation) -> Document:
    return s.world.api.read(RECORD_SETS, ObjectKey.parse(*s.judge.record_sets))


def begin_wave(s: ChallengeSimulation) -> None:
    for number, challenge in enumerate(WAVE):
        s.cert_manager.begin(challenge, f"n{number}.acme")
    s.time.wait(60)


def test_a_wave_of_renewals_is_neither_delayed_nor_held() -> None:
    for protected in (False, True):
        with ChallengeSimulation("rfc2136", protected=protected) as s:
            begin_wave(s)


@pytest.mark.parametrize("protected", [False, True])
def test_tokens_go_during_a_hold_and_are_not_counted(*, protected: bool) -> None:
    with ChallengeSimulation("rfc2136", protected=protected) as s:
        publish(s, *"abc")
        begin_wave(s)
        s.tenants.delete_namespace("team-a")
        s.cert_manager.finish(*WAVE)
        s.time.wait(60)
        held = s.world.api.read(ZONES, ZONE)["status"]["heldDeletions"]
        assert (held["count"], held.get("alreadyDeleted"), s.judge.record_sets) == (3, None, set())


@pytest.mark.parametrize("route", ["sources", "core", "engine", "write"])
def test_a_wildcard_follows_its_name_at_once_although_each_step_has_a_crash(route: Route) -> None:
    with ChallengeSimulation("route53", protected=True) as s:
        s.machine.kill_at(route, after=True)
        begin(s, ONE)
        s.machine.kill_at(route, after=True)
        s.cert_manager.finish(ONE)
        s.time.wait(0.5)
        begin(s, TWO)
        assert tokens(s) == [token(TWO)]
        s.machine.kill_at(route, after=False)
        s.cert_manager.delete(TWO)
        s.time.wait(180)
        assert (tokens(s), s.claims) == ([], [])


def test_a_token_says_why_it_waits_and_follows_a_strangers_soon() -> None:
    with ChallengeSimulation("route53", protected=True) as s:
        s.stranger.write("put", "acme", "TXT", value=THEIRS)
        begin(s, ONE)
        message = condition(record_set(s)["status"], "Programmed")["message"]
        assert ("another ACME client" in message, THEIRS in message) == (True, False)
        s.remove_other_tokens("acme")
        s.time.wait(35)
        assert tokens(s) == [token(ONE)]


@repeated_everywhere
def test_only_our_token_leaves_a_set_that_a_stranger_has_joined(provider: str) -> None:
    with ChallengeSimulation(provider) as s:
        begin(s, ONE)
        s.stranger.write("add", "acme", "TXT", value=THEIRS)
        s.stranger.write("add", "acme", "TXT")
        s.cert_manager.finish(ONE)
        begin(s, TWO)
        assert set(tokens(s)) > {token(ONE), THEIRS}


def test_a_strangers_token_in_place_of_ours_is_no_drift() -> None:
    with ChallengeSimulation("rfc2136") as s:
        begin(s, ONE)
        s.stranger.write("put", "acme", "TXT", value=THEIRS)


def test_commands_bring_no_token_back_and_delete_none() -> None:
    with ChallengeSimulation("route53") as s:
        people = People(s)
        begin_wave(s)
        since = people.now
        s.time.wait(30)
        s.cert_manager.finish(*WAVE)
        begin(s, ONE)
        ended, found = people.undo(f"--zone={ZONE} --since={since}"), record_set(s)
        assert "TXT" not in ended.out + ended.err
        assert unwanted(RecordSet.read(found)) == "it has the tokens of a Challenge"
        deleted = found | {"metadata": found["metadata"] | {"deletionTimestamp": since}, "status": {}}
        assert not list_waiting([RecordSet.read(deleted)])


def test_a_token_with_a_raised_ttl_and_a_lost_answer_stays_ours_during_a_pause() -> None:
    with ChallengeSimulation("bridge") as s:
        s.bridge.raise_ttls(300)
        s.provider.lose_answer()
        s.cert_manager.begin(ONE, "acme")
        s.time.wait(10)
        s.owner.pause()
        s.cert_manager.begin(TWO, "acme")
        s.cert_manager.finish(ONE)
        s.time.wait(120)
        s.owner.resume()


def test_a_deletion_that_breaks_off_leaves_no_earlier_token() -> None:
    with ChallengeSimulation("bridge") as s:
        for challenge in WAVE[:3]:
            begin(s, challenge)
        s.owner.pause()
        for challenge in WAVE[:3]:
            s.time.wait(20)
            s.cert_manager.finish(challenge)
        s.time.wait(20)
        s.bridge.break_write(after=1)
        s.owner.resume()
        s.time.wait(60)


def test_a_token_that_a_stranger_joins_after_a_lost_answer_stays_ours_during_a_pause() -> None:
    with ChallengeSimulation("rfc2136") as s:
        s.provider.lose_answer()
        s.cert_manager.begin(ONE, "acme")
        s.time.wait(10)
        s.stranger.write("add", "acme", "TXT", value=THEIRS)
        s.owner.pause()
        s.time.wait(120)
        s.owner.resume()


def test_the_event_of_a_deletion_does_not_show_the_value_that_stays() -> None:
    with ChallengeSimulation("rfc2136", protected=True) as s:
        begin(s, ONE)
        s.stranger.write("add", "acme", "TXT", value=THEIRS)
        s.cert_manager.finish(ONE)
        s.time.wait(120)
        said = [one.note for one in s.world.events if "Old:" in one.note][-1]
        assert (token(ONE)[:10] in said, THEIRS[:10] in said) == (True, False)


def test_a_finished_token_is_found_among_many_beside_those_of_strangers() -> None:
    with ChallengeSimulation("rfc2136") as s:
        for number in range(12):
            s.cert_manager.begin(f"team-a/c{number}", "acme")
        begin(s, ONE)
        for word in "abcd":
            s.stranger.write("add", "acme", "TXT", value=token(word))
        s.cert_manager.finish(ONE)


def test_tokens_that_come_one_by_one_are_sent_together_and_delay_no_other_record() -> None:
    with ChallengeSimulation("rfc2136") as s:
        publish(s, "first")
        for number, challenge in enumerate(WAVE):
            s.cert_manager.begin(challenge, f"n{number}.acme")
            s.time.wait(1)
        assert answers(s, "n0.acme", "TXT") == []
        s.tenants.edit("team-a/first-a", series=3, size=1, ttl=300)
        s.time.wait(1)
        assert all(answers(s, f"n{number}.acme", "TXT") for number in range(len(WAVE)))
