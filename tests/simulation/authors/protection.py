"""Stories about protected Zones: RecordSets go by accident, and come back around the time at which they are due."""

from collections.abc import Iterator

from tests.simulation.actors.contents import NAMES, NAMESPACES
from tests.simulation.authors.author import PAUSES, Author
from tests.simulation.authors.azure import AzureAuthor
from tests.simulation.authors.bridge import BridgeAuthor
from tests.simulation.authors.delegation import DelegationAuthor
from tests.simulation.authors.gitops import GitOpsAuthor
from tests.simulation.authors.groups import GroupsAuthor
from tests.simulation.authors.restores import RestoresAuthor
from tests.simulation.authors.sharing import SharingAuthor
from tests.simulation.judge.objects import Claim, Objects
from tests.simulation.story import Step, step

DELAYS = (None, None, None, "1m", "1m", "20s", "0s", "1h")
ABSENCES = (0.03, 0.1, 1, 5, 15, 45, 60, 100, 280, 300, 400)
"""Seconds until a deleted RecordSet comes back."""


class ProtectionAuthor(Author):
    """Half of the scenes are the usual ones."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options |= {"protected": True, "most_deletions": self.one(2, 100, 100)}

    def _opening(self) -> Iterator[Step]:
        yield step("owner.protect", self.one(*DELAYS))
        yield from super()._opening()

    def _events(self, objects: Objects) -> Iterator[Step]:
        is_ending = "deletionTimestamp" in objects.zone.get("metadata", ())
        if is_ending and self.one(False, True):
            yield from (step("owner.confirm"), step("owner.end_wait"))
        if objects.delays[-1][1] is None and self.one(False, True):
            yield step("owner.protect", self.one(*DELAYS))
        yield from self._accident() if objects.zone and self.one(False, True) else super()._events(objects)

    def _choose_subject(self, claims: list[Claim]) -> None:
        super()._choose_subject([each for each in claims if not each.is_challenge])

    def _accident(self) -> Iterator[Step]:
        one = self.one
        yield self._loss()
        for _ in range(one(0, 0, 1, 2)):
            yield step("time.wait", one(*PAUSES))
            yield self._meanwhile()
        yield step("time.wait", one(*ABSENCES))
        yield self._return()
        yield step("time.wait", one(*PAUSES))
        yield one(step("owner.resume"), step("owner.resume"), self._meanwhile())

    def _loss(self) -> Step:
        return self.pick(
            (10, step("tenants.delete", self._claim)),
            (1, step("tenants.delete_at_once", self._claim)),
            (1, step("tenants.hand_over", self._claim, self.one("team-b", *NAMESPACES))),
            (2, step("tenants.recreate", self._claim, self.one(*NAMES))),
            (1, step("tenants.delete_namespace", self.one("team-a", "team-b"), pace=self.one(0.1, 2))),
        )

    def _meanwhile(self) -> Step:
        one = self.one
        return self.pick(
            (6, self._strangers_write()),
            (5, one(*self._faults)()),
            (2, step("owner.ask_for_comparison")),
            (2, step("tenants.delete", self._claim)),
            (2, step("owner.end_wait", *one([], [self._name], [one(*NAMES)]))),
            (1, step("owner.confirm")),
            (1, step("owner.pause")),
            (0.5, step("owner.keep")),
            (1, step("owner.protect", one(*DELAYS))),
            (1, step("owner.unprotect")),
            (1, step("owner.allow_adoption", allowed=one(False, True))),
            (0.5, step("tenants.create", self._namespace, "_acme-challenge", "TXT")),
        )

    def _return(self) -> Step:
        one, name = self.one, self._claim.partition("/")[2]
        return self.pick(
            (6, step("tenants.apply_again", self._claim)),
            (3, step("tenants.apply_again", self._claim, to=f"{self._namespace}/{name.removesuffix('-b')}-b")),
            (3, step("tenants.apply_again", self._claim, to=f"{one('team-b', *NAMESPACES)}/{name}")),
            (5, self._creation(near=True)),
        )


class ProtectedGroupsAuthor(ProtectionAuthor, GroupsAuthor):
    """Members go and come back."""


class ProtectedAzureAuthor(ProtectionAuthor, AzureAuthor):
    """With the faults of Azure."""


class ProtectedBridgeAuthor(ProtectionAuthor, BridgeAuthor):
    """With the faults of a webhook provider."""


class ProtectedGitOpsAuthor(ProtectionAuthor, GitOpsAuthor):
    """The accident is a commit, an uninstall or a deleted namespace. A sync repairs it."""

    def _accident(self) -> Iterator[Step]:
        one = self.one
        if one(False, True):
            yield from super()._accident()
            return
        for change in (self._commit(), step("gitops.revert")):
            yield change
            yield step("gitops.sync", prunes_first=True, force=True, pause=one(*ABSENCES[:6]))
            yield one(self._meanwhile(), step("owner.resume"))
            yield step("time.wait", one(*ABSENCES))

    def _loss(self) -> Step:
        return self.one(step("gitops.uninstall"), step("tenants.delete_namespace", "team-a"), super()._loss())

    def _return(self) -> Step:
        return step("gitops.sync", force=True)


class ProtectedDelegationAuthor(DelegationAuthor):
    """A deleted delegation waits, but not longer than its child Zone."""

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options["protected"] = True


class SmallZoneAuthor(ProtectionAuthor):
    """A zone of about ten record sets shrinks, at once or slowly. Only the guard for small zones can act."""

    SCENES = 10

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        self.options["most_deletions"] = 100

    def _events(self, objects: Objects) -> Iterator[Step]:
        one = self.one
        live = [str(each) for each in objects.claims.values() if each.was_programmed and not each.deleting]
        if len(live) < 4:
            yield one(step("owner.confirm"), step("owner.resume"))
            yield from (step("tenants.create", "team-a", f"host{number}", "A") for number in range(one(6, 9)))
        elif one(False, True, True):
            going = self._random.sample(live, one(2, 3, 4, len(live)))
            yield step(one("tenants.delete", "tenants.delete", "tenants.delete_at_once"), *going)
        else:
            yield from super()._events(objects)
        yield step("time.wait", one(40, 100, 400, 700))


class ProtectedRestoresAuthor(ProtectionAuthor, RestoresAuthor):
    """The backup has records that wait."""

    def _backup(self, objects: Objects) -> Iterator[Step]:
        for _ in range(self.one(1, 1, 3)):
            self._choose_subject([*objects.claims.values()])
            yield step("tenants.delete", self._claim)
        yield step("time.wait", self.one(*ABSENCES))
        yield from super()._backup(objects)
        yield self.one(self._return(), self._meanwhile())


class ProtectedSharingAuthor(SharingAuthor):
    """Each of two clusters protects its Zone."""

    AUTHORS = (ProtectionAuthor, ProtectionAuthor, ProtectedGroupsAuthor)

    def steps(self, *clusters: Objects) -> Iterator[Step]:
        yield step("green.owner.protect", self.one(*DELAYS))
        yield from super().steps(*clusters)


class OldZoneAuthor(SmallZoneAuthor):
    """Days pass, so the zone has old and young record sets. The controllers are down meanwhile, which costs no CPU."""

    def _scene(self, objects: Objects) -> Iterator[Step]:
        yield from super()._scene(objects)
        if seconds := 3600 * self.one(0, 0, 0, 12, 26, 26):
            yield from (step("machine.kill", each, down_for=seconds) for each in ("core", "engine"))
            yield step("time.wait", seconds + 60)
