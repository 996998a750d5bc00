"""Stories in which namespaces become disposable, and ordinary again."""

from collections.abc import Iterator

from tests.simulation.authors.author import PAUSES
from tests.simulation.authors.protection import ProtectionAuthor
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


class DisposablesAuthor(ProtectionAuthor):
    """A team creates more records than may go at once. Labels change before it deletes them, or just after."""

    SCENES = 6

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options["most_deletions"] = 2

    def _events(self, objects: Objects) -> Iterator[Step]:
        one = self.one
        team = one("team-a", "team-a", "team-b", "dns")
        yield from (step("owner.allow_disposable"), step("tenants.label", team, disposable=one(False, True, True)))
        yield from [step("owner.unprotect")] if one(False, False, True) else ()
        yield step("time.wait", one(0.03, 15, 15))
        yield from (step("tenants.create", team, f"host{number}", one("A", "A", "CNAME")) for number in range(3))
        yield step("time.wait", one(1, 40, 40))
        yield from super()._events(objects) if one(False, True) else ()
        claims = [str(claim) for claim in objects.claims.values() if claim.namespace == team]
        ends = [step("tenants.delete", *claims), step("tenants.delete_at_once", *claims)]
        ends += [step("tenants.delete_namespace", team)] if team != "dns" else []
        label = step("tenants.label", team, disposable=one(False, True))
        for move in self._random.sample(
            [one(label, label, step("owner.allow_disposable", allowed=False)), one(*ends)], 2
        ):
            yield from (move, step("time.wait", one(15, *PAUSES)))
        yield step("time.wait", one(40, 400))
