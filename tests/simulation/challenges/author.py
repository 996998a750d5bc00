"""The kind of story about Challenges."""

from collections.abc import Collection, Iterator

from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.challenges.judge import token
from tests.simulation.story import Step, step

NAMES = ("_acme-challenge", "_acme-challenge", "acme", "acme", "shop.acme")
PROCESSES = ("sources", "core", "engine")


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
            (1, step("provider.lose_call", one("write", "read"))),
        )
