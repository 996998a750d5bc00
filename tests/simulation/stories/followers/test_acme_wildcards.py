"""While a token exists below a wildcard, each Zone keeps the answer of its own wildcard."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from sources_controller.acme.assembly import add_challenges
from tests.simulation.acme.answers import AnswerJudge, resolve
from tests.simulation.acme.judge import TokenJudge
from tests.simulation.acme.simulation import CertManager
from tests.simulation.followers.helpers import OVERRIDE, SECOND, state
from tests.simulation.followers.originals import is_deleted
from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.helpers import answers, publish
from tests.simulation.sources.judge import ZoneLog
from tests.simulation.world.process import Process
from tests.simulation.world.records import full_name

CHALLENGE, TOKEN, HOST = "team-a/one", "_acme-challenge.shop", full_name("shop")


class ChallengePair(PairSimulation):
    """Each zone has the judge of tokens. Only the leader has the annotation that keeps the answers."""

    def __init__(self, *names: str, override: str = "", serve: str = "Standby") -> None:
        super().__init__("route53", follower="rfc2136")
        world = self.world
        self.follower.follow(serve)
        publish(self, *names)
        if override:
            self.follower.override("team-a", "any", override)
        self.time.wait(100)
        self.time.judges[:] = judges = [TokenJudge(x.zone, x.provider.dialect.traits.guard) for x in self._sides]
        world.api.watchers[:] = [judges[0].object_changed]
        for side, judge in zip(self._sides, judges, strict=True):
            judge.wanted, judge.asked, judge.answers = judges[0].wanted, judges[0].asked, AnswerJudge(is_atomic=True)
            judge.answers.earlier = {one.key.name for one in side.zone.records.values()}
            side.zone.logs[side.network] = ZoneLog(judge.written)
        world.processes["sources"] = Process("sources", world.api, world.network, world.events, add_challenges)
        self.cert_manager = CertManager(world, judges[0])
        self.time.wait(30)

    def challenge(self, seconds: int = 100) -> None:
        self.cert_manager.begin(CHALLENGE, TOKEN)
        self.time.wait(seconds)

    def end(self) -> None:
        for judge in self.time.judges:
            judge.check_end()
        self.cert_manager.finish(CHALLENGE)
        self.time.wait(150)
        for judge in self.time.judges:
            judge.check_end()
            assert not judge.record_sets


@pytest.mark.parametrize("override", ["", "A", "CNAME"])
@pytest.mark.spec("CORE-FO-016")
def test_the_follower_keeps_its_own_answer_and_its_state(override: str) -> None:
    with ChallengePair("any", override=override, serve="Together") as s:
        before, equal, differing = state(s)
        s.challenge()
        assert state(s) == (before, equal + 1, differing)


def test_a_wildcard_that_only_the_follower_has_keeps_its_answer() -> None:
    with ChallengePair(override="A") as s:
        s.challenge()


def test_the_followers_answer_does_not_depend_on_the_controller_once_the_token_exists() -> None:
    with ChallengePair(override="A") as s:
        s.challenge(0)
        for _ in range(60):
            if any(one["spec"]["name"] == TOKEN for one in s.world.stored(RECORD_SETS)):
                break
            s.time.wait(1)
        s.world.processes["sources"].kill(100)
        s.time.wait(150)


def test_a_new_record_of_the_host_replaces_the_followers_answer_without_a_gap() -> None:
    with ChallengePair("any", override="A") as s:
        s.challenge()
        for judge in s.time.judges:
            judge.answers.claimed.add(HOST)
        zone, seen = s.follower.world.zone, [answers(s.follower, "shop")]
        zone.logs["client"] = ZoneLog(lambda write: seen.append(resolve(write.after, HOST, "A")))
        s.tenants.create("team-a", "shop", "A", series=2)
        s.time.wait(100)
        assert (seen[0], seen[-1], all(seen)) == (OVERRIDE, SECOND, True)


def test_the_answer_stays_until_the_followers_token_is_gone() -> None:
    with ChallengePair("any", override="A") as s:
        s.challenge()
        s.follower.owner.pause()
        s.cert_manager.finish(CHALLENGE)
        s.time.wait(150)
        staying = {one["spec"]["name"] for one in s.follower.world.stored(RECORD_SETS) if not is_deleted(one)}
        assert (answers(s, TOKEN, "TXT"), staying) == ([], {"*", "shop", "*.shop"})
        s.follower.owner.resume()
        s.time.wait(60)


def test_a_paused_follower_only_delays_the_token() -> None:
    with ChallengePair("any") as s:
        s.follower.owner.pause()
        s.challenge(360)
        assert answers(s, TOKEN, "TXT")
        s.follower.owner.resume()
        s.time.wait(60)
