"""What a story about cert-manager's Challenges is written with. The real controller makes their RecordSets."""

import re

from libdnsapi.acme.challenge import CHALLENGES, SOLVER
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from libdnsapi.api.names import REMOVE_TOKENS_ANNOTATION
from sources_controller.acme.assembly import add_challenges
from tests.simulation.acme.judge import TokenJudge, token
from tests.simulation.acme.wildcard import Wildcard
from tests.simulation.actors import contents
from tests.simulation.judge.objects import COMPARISON
from tests.simulation.simulation import Simulation
from tests.simulation.sources.judge import ZoneLog
from tests.simulation.world.process import Process
from tests.simulation.world.records import DOMAIN, at
from tests.simulation.world.world import ZONE, World
from tests.simulation.world.zone import Write


class CertManager:
    """A Challenge is written as `namespace/name`, which also gives its token."""

    def __init__(self, world: World, judge: TokenJudge) -> None:
        self._world, self._judge = world, judge

    def begin(self, challenge: str, name: str) -> None:
        """Ask for a token at a name. One that does not begin with `_acme-challenge` is a delegated one."""
        place = contents.key(name, "TXT")
        host = place.name.removeprefix("_acme-challenge.")
        config, host = ({"recordName": place.name}, DOMAIN) if host == place.name else ({}, host)
        webhook = {"groupName": SOLVER.group, "solverName": SOLVER.plural, "config": config}
        solver = {"dns01": {"webhook": webhook, "cnameStrategy": "Follow" if config else "None"}}
        spec = {"dnsName": host, "key": token(challenge), "solver": solver}
        self._judge.wanted[challenge] = place, token(challenge)
        self._judge.asked.add(self._judge.wanted[challenge])
        metadata = ObjectKey.parse(challenge)._asdict()
        self._world.api.seed(CHALLENGES, {"metadata": metadata, "spec": spec, "status": {"processing": True}})

    def finish(self, *challenges: str) -> None:
        for challenge in challenges:
            if self._judge.wanted.pop(challenge, None):
                found = self._world.api.read(CHALLENGES, ObjectKey.parse(challenge))
                self._world.api.seed(CHALLENGES, found | {"status": {"processing": True, "state": "valid"}})

    def delete(self, challenge: str) -> None:
        """No garbage collector helps with its RecordSet."""
        self._judge.wanted.pop(challenge, None)
        self._world.delete(CHALLENGES, ObjectKey.parse(challenge))


class ChallengeSimulation(Simulation):
    """Begins with a Programmed Zone that admits the namespaces in `teams`."""

    def __init__(self, provider: str, *, teams: str = "team-a", protected: bool = False) -> None:
        super().__init__(provider, protected=protected)
        world = self.world
        self.judge = judge = TokenJudge(world.zone, world.provider.dialect.traits.guard)
        self.time.judges[:], world.api.watchers[:] = [judge], [judge.object_changed]
        world.zone.logs[world.network] = log = ZoneLog(judge.written)
        log.read = judge.read
        for name in teams.split():
            metadata = {"name": name, "labels": {"dns": "yes"}, "finalizers": ["kubernetes"]}
            world.api.seed(NAMESPACES, {"metadata": metadata})
        world.processes["sources"] = Process("sources", world.api, world.network, world.events, add_challenges)
        self.cert_manager = CertManager(world, judge)
        self.wildcard = Wildcard(world, judge)
        self.time.wait(60)

    def remove_other_tokens(self, name: str) -> None:
        """Clean up as another ACME client does: it leaves our tokens."""
        zone, place = self.world.zone, contents.key(name, "TXT")
        left = {k: one for k, one in zone.records.items() if one.key != place or (place, one.value) in self.judge.asked}
        zone.store(Write(False, zone.now, zone.records, left))

    def remove_left_overs(self) -> None:
        """Follow the advice of all waiting tokens, as the Zone's owner. Only the tokens at their names may go then."""
        api, codes = self.world.api, []
        for found in (api.read(RECORD_SETS, key) for key in api.keys(RECORD_SETS)):
            if named := re.findall(rf"{REMOVE_TOKENS_ANNOTATION}=(\w+)", str(found.get("status"))):
                place = contents.key(found["spec"]["name"], "TXT")
                self.judge.given_up |= {(place, one.value) for one in at(self.world.zone.records, place)}
                codes += named
        self.world.annotate(ZONES, ZONE, "remove-tokens", ",".join(codes) or None)

    def end(self) -> None:
        """Stop the faults: the tokens must be published. Then finish all Challenges: nothing of them may stay."""
        network = self.world.network
        network.accidents.clear()
        self.bridge.recover()
        self.time.wait(max(0, network.works_again_at - self.world.zone.now) + 2 * COMPARISON)
        self._check_end()
        self.cert_manager.finish(*self.judge.wanted)
        self.time.wait(240)
        if self.judge.record_sets:
            self.judge.broken("It ends", f"RecordSet {min(self.judge.record_sets)} remains")
        self._check_end()
