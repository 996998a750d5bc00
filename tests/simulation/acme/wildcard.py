"""The owner of a wildcard record, and the teams that give hosts below it their own RecordSets."""

from tests.simulation.acme.answers import AnswerJudge
from tests.simulation.acme.judge import TokenJudge
from tests.simulation.actors.stranger import Stranger
from tests.simulation.actors.tenants import Tenants
from tests.simulation.world.records import full_name
from tests.simulation.world.world import World

ONLY_WILDCARD_AND_TOKENS = r"\*|_acme-challenge\..*"
"""A rule that gives the teams none of the names of copies."""
OWN_SERIES = 7
"""The values of RecordSets at hosts. The wildcard never has them."""


class Wildcard:
    """`create` also has the answers judged."""

    def __init__(self, world: World, judge: TokenJudge) -> None:
        self._world, self._judge, self._tenants = world, judge, Tenants(world)
        self._answers = AnswerJudge(is_atomic=world.provider.dialect.traits.atomic)
        self._claims: list[str] = []

    def create(self, namespace: str, *types: str) -> None:
        for type_ in types:
            self._tenants.create(namespace, "any", type_)
            self._claims.append(f"{namespace}/any-{type_.lower()}")
        self._world.wait(120)
        self._answers.earlier = {one.key.name for one in self._world.zone.records.values()}
        self._judge.answers = self._answers

    def edit(self, series: int) -> None:
        for claim in self._claims:
            self._tenants.edit(claim, series=series)

    def give_to_stranger(self, host: str) -> None:
        """Write an address at the provider. Nothing may join or replace it."""
        self._answers.claimed.add(full_name(host))
        Stranger(self._world).write("put", host, "A")
        self._answers.strangers.add(full_name(host))

    def claim(self, namespace: str, host: str, type_: str) -> None:
        if full_name(host) not in self._answers.claimed:
            self._answers.claimed.add(full_name(host))
            self._tenants.create(namespace, host, type_, series=OWN_SERIES)
