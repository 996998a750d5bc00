"""The kind of story about Challenges."""

from collections.abc import Collection, Iterator

from tests.simulation.acme.answers import HOSTS
from tests.simulation.acme.judge import token
from tests.simulation.acme.wildcard import ONLY_WILDCARD_AND_TOKENS
from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.story import Step, step
from tests.simulation.world.providers import PROVIDERS

NAMES = ("_acme-challenge", "_acme-challenge", "acme", "acme", "shop.acme")
PROCESSES = ("sources", "core", "engine")
RENEWING = ("bridge", "route53", "bridge", *PROVIDERS)
FIRST_CLAIM = 16
"""From this step on, hosts below the wildcard may get RecordSets of their own."""


class ChallengesAuthor(Author):
    """Challenges of two teams come and go at a few names, which another ACME client uses too."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options = {"teams": "team-a team-b", "protected": self.one(False, True)}

    def steps(self, challenges: Collection[str]) -> Iterator[Step]:
        one = self.one
        for number in range(40):
            name, known = one(*NAMES), one(*challenges or ["team-a/none"])
            yield from (self._fault() for _ in range(one(0, 0, 1)))
            yield self.pick(
                (6, step("cert_manager.begin", f"{one('team-a', 'team-a', 'team-b')}/c{number}", name)),
                (2 * len(challenges), step(one("cert_manager.finish", "cert_manager.delete"), known)),
                (2, step("stranger.write", one("add", "add", "put"), name, "TXT", value=token(str(number)))),
                (3, step("remove_other_tokens", name)),
                (1, step("remove_left_overs")),
            )
            yield step("time.wait", one(*PAUSES, 60, 120))

    def _fault(self) -> Step:
        one, after = self.one, self.one(False, True)
        return self.pick(
            (4, step("machine.kill_at", one(*PROCESSES, "write"), after=after, skip=one(0, 1, 2), down_for=one(1, 40))),
            (1, step("machine.replace_leader", one(*PROCESSES))),
            (1, step("machine.fail_write", one(*PROCESSES), applied=after)),
            (2, step("machine.delay_watch", "sources", one("Challenge", "RecordSet"), one(1, 10, 100))),
            (1, step("provider.lose_answer")),
            (2, step("provider.lag", one(2, 20))),
            (1, step("provider.lose_call", one("write", "read"))),
        )


class RenewalsAuthor(ChallengesAuthor):
    """Many Challenges follow each other quickly at one name. No stranger excuses a token that waits or stays."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self._provider = RENEWING[seed % len(RENEWING)]

    def steps(self, challenges: Collection[str]) -> Iterator[Step]:
        one = self.one
        if self._provider == "bridge":
            yield step("bridge.raise_ttls", one(0, 300))
        if self._provider == "route53" and one(False, True):
            yield step("owner.share")
        for number in range(20):
            yield from (self._fault() for _ in range(one(0, 1, 1)))
            team = one("team-a", "team-a", "team-a", "team-b")
            yield step("cert_manager.finish", *[*challenges][: one(0, 1, 2, 60)])
            yield from (step("cert_manager.begin", f"{team}/c{number}-{n}", "acme") for n in range(one(0, 1, 1, 2, 9)))
            yield step("time.wait", one(0.3, 1, 3, 10, 40, 120))
        yield from (step("owner.resume"), step("owner.allow", ".*"), step("time.wait", 200))
        # Refused content is sent again only much later, or after an edit.
        yield from (step("cert_manager.begin", f"{team}/last", "acme") for team in ("team-a", "team-b"))

    def _fault(self) -> Step:
        one, is_bridge = self.one, self._provider == "bridge"
        return self.pick(
            (8, super()._fault()),
            (2, step("provider.lose_answer")),
            (1, step("provider.refuse", "acme", one(5, 200))),
            (1, step("provider.apply_late", one(2, 20))),
            (1, step(one("owner.pause", "owner.resume", "owner.resume"))),
            (1, step("owner.allow", one("www", ".*", ".*"))),
            (3 * is_bridge, step("bridge.break_write", after=one(1, 2))),
            (1 * is_bridge, step("bridge.ignore_writes", one(5, 100))),
        )


class WildcardAuthor(ChallengesAuthor):
    """Challenges come and go below a wildcard, while it is edited and some hosts get RecordSets of their own."""

    def steps(self, challenges: Collection[str]) -> Iterator[Step]:
        one = self.one
        yield step("owner.allow", one(".*", ONLY_WILDCARD_AND_TOKENS))
        yield step("wildcard.create", one("team-a", "team-b", "dns"), *one(["A"], ["A", "AAAA"], ["CNAME"]))
        yield step("wildcard.give_to_stranger", HOSTS[-1])
        for number in range(25):
            if number == FIRST_CLAIM:
                yield step("owner.allow", ".*")
            yield from (self._fault() for _ in range(one(0, 0, 1)))
            host, known = one(*HOSTS), one(*challenges or ["team-a/none"])
            team = "team-b" if host == HOSTS[-1] else "team-a"
            yield self.pick(
                (6, step("cert_manager.begin", f"{team}/c{number}", f"_acme-challenge.{host}")),
                (3 * len(challenges), step(one("cert_manager.finish", "cert_manager.delete"), known)),
                (2, step("wildcard.edit", one(1, 2, 3))),
                (
                    1,
                    step("wildcard.claim", one("team-a", "team-b"), host, one("A", "CNAME"))
                    if number >= FIRST_CLAIM
                    else step("time.wait", 1),
                ),
            )
            yield step("time.wait", one(*PAUSES, 60, 120))
