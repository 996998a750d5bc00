"""What a story about DNSSEC is written with."""

from math import inf
from unittest.mock import patch

from libdnsapi.api.status import dnssec
from tests.simulation.actors.faults import FaultyCalls, Machine
from tests.simulation.dnssec.actors import Child, Parent, Registrar, Signer
from tests.simulation.dnssec.backups import SignedBackups
from tests.simulation.dnssec.objects import CHILDREN, PARENT
from tests.simulation.dnssec.provider import HANGS_FOR, SigningProvider
from tests.simulation.dnssec.results import ENDS, Results
from tests.simulation.dnssec.world import SignedWorld
from tests.simulation.judge.objects import condition
from tests.simulation.simulation import Simulation
from tests.simulation.world.providers import PROVIDERS
from tests.simulation.world.world import Stage

HOUR, DAY = 3600, 86400


class DnssecSimulation(Simulation):
    """Begins with the parent Zone, unless the parent is a `registry`. Zones are compared every `interval` seconds.

    The controllers assume `unseen_ttl` for a TTL that they did not see. The real two days would cost too much CPU.
    """

    def __init__(  # noqa: PLR0913 — the options of a story
        self,
        provider: str,
        *,
        deletes_zones: bool = False,
        protected: bool = False,
        registry: bool = False,
        zone_ttl: int = 600,
        interval: int = 600,
        unseen_ttl: int = HOUR,
    ) -> None:
        self._assumption = patch.object(dnssec, "UNSEEN_TTL", unseen_ttl)
        self._assumption.start()
        self.time = stage = Stage(PROVIDERS["google"])
        signer = SigningProvider(provider, stage.clock, zone_ttl)
        self.world = world = SignedWorld(stage, signer, deletes_zones=deletes_zones, interval=interval)
        self.objects, self._comparison = world.objects, 1.3 * interval
        self.parent, self.blue, self.green = Parent(world, PARENT), *(Child(world, name) for name in CHILDREN)
        self.signer, self.registrar, self.backups = Signer(world), Registrar(world), SignedBackups(world, stage)
        self.machine, self.child_machine = map(Machine, world.sides)
        self.provider, self.child_provider = (FaultyCalls(side.network) for side in world.sides)
        if not registry:
            self.parent.create(protected=protected)

    def __exit__(self, error_type: type[BaseException] | None, *error: object) -> None:
        try:
            super().__exit__(error_type, *error)
        finally:
            self._assumption.stop()

    @property
    def ds(self) -> frozenset[str]:
        """The published DS."""
        return self.world.judge.caches.current("DS").values

    def state(self, child: str = "blue") -> str:
        """Return a Zone's state of signing, and what it waits for."""
        return f"{self.objects.status(child).get('state', '')} {self.objects.cause(child)}".strip()

    def said(self, claim: str) -> str:
        """Return what a RecordSet waits for, or else the reason of its Programmed condition."""
        status = self.objects.claim(claim)["status"]
        return status.get("waitsFor", {}).get("cause") or condition(status, "Programmed")["reason"]

    def until(self, state: str, child: str = "blue") -> None:
        """Wait until a Zone's state begins with these words."""
        for _ in range(2 * HOUR):
            if self.state(child).startswith(state):
                return
            self.time.wait(1)
        self.time.broken(ENDS, f"{child} is {self.state(child)}, and not {state}")

    def secure(self, ttl: int = 300) -> frozenset[str]:
        """Create "blue", sign and delegate it, and return its published DS."""
        is_manual = self.world.provider.is_manual
        self.blue.create("" if is_manual else "Signed")
        self.parent.delegate()
        self.parent.follow(ttl=ttl)
        if is_manual:
            self.until("Unsigned")
            self.signer.start()
        self.rest()
        if not self.objects.zone(PARENT):
            self.registrar.delegate()
            self.registrar.copy_ds(ttl=ttl)
        assert self.ds
        return self.ds

    def rest(self) -> None:
        """End all faults and pauses. Everything must fall silent, with true statuses and the wanted result."""
        world, judge = self.world, self.world.judge
        world.end_faults()
        self.signer.trouble("")
        for owner in (self.parent, self.blue, self.green):
            owner.resume()
        ttl = max((each.ttl for answers in judge.caches.answers.values() for each in answers), default=0)
        ttl = max(ttl, dnssec.UNSEEN_TTL)
        began, changed_at = judge.now, -inf
        while changed_at < judge.last_write or any(Results(self.objects, judge.caches).findings()) or self._waits():
            if judge.now > began + 8 * (ttl + self._comparison) + 2 * DAY * self._waits():
                findings = Results(self.objects, judge.caches).findings()
                judge.broken(*next(findings, (ENDS, "the controllers still write or wait")))
            changed_at = judge.now
            self.time.wait(self._comparison + HANGS_FOR)
        judge.may_lose_ds = False

    end = rest

    def _waits(self) -> bool:
        claims = (self.objects.claim(name).get("status", {}).get("waitsFor", {}) for name in ("ns", "ds"))
        has_deadline = any(wait.get("cause") == "CachedDelegation" for wait in claims) and self._has_cached_past()
        return has_deadline or any(self.objects.cause(child).startswith("Cached") for child in CHILDREN)

    def _has_cached_past(self) -> bool:
        reports = self.objects.zone(PARENT).get("status", {}).get("childZones", ())
        return any(report.get("dnssec", {}).keys() & {"former", "movedUntil"} for report in reports)
