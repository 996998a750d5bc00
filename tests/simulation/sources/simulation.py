"""What a story about the sources is written with."""

from collections.abc import Mapping
from unittest.mock import patch

from libdnsapi.sources.objects import namespace_limits
from tests.simulation.actors.contents import key, marker, marker_name
from tests.simulation.actors.faults import FaultyProvider, Machine
from tests.simulation.actors.recoveries import Recoveries
from tests.simulation.actors.stranger import Stranger
from tests.simulation.judge.objects import COMPARISON, condition
from tests.simulation.judge.resolver import resolve
from tests.simulation.simulation import Simulation
from tests.simulation.sources.admins import Pipeline, Platform
from tests.simulation.sources.kept_records import KeptRecordsOwner
from tests.simulation.sources.manifests import BALANCERS
from tests.simulation.sources.rebuilds import Operator
from tests.simulation.sources.teams import Teams
from tests.simulation.sources.wishes import GRACE
from tests.simulation.sources.world import SourcesWorld
from tests.simulation.world.providers import PROVIDERS
from tests.simulation.world.records import DOMAIN
from tests.simulation.world.world import Stage
from tests.simulation.world.zone import Write


class Neighbour(Stranger):
    """A stranger who can also create a hosted zone in the account."""

    def create_child(self) -> None:
        if not self._world.child.id:
            self._world.child.create()

    def create_private_child(self) -> None:
        self.create_child()
        self._world.child.vpcs = ["vpc-0a1b2c3d"]

    def write_as_external_dns(self, name: str, owner: str) -> None:
        """Write an address and its marker. A migration may take the address over, so it is no stranger's."""
        if self._is_taken(name):
            return
        judge = self._world.judge
        self.write("put", f"a-{name}", "TXT", value=marker(owner))
        strangers = set(judge.strangers)
        self.write("put", name, "A")
        judge.marked |= judge.strangers - strangers
        judge.strangers -= judge.marked

    def write_aliases_as_external_dns(self, name: str, owner: str, balancer: str) -> None:
        """Write an A alias, the AAAA alias that ExternalDNS adds unasked, and their markers."""
        judge = self._world.judge
        for type_ in ("A", "AAAA"):
            self.write("put", marker_name(name, type_), "TXT", value=marker(owner))
            strangers = set(judge.strangers)
            self.write_alias(name, type_, balancer)
            judge.marked |= judge.strangers - strangers
            judge.strangers -= judge.marked

    def write_equal(self, name: str, balancer: str) -> None:
        """Write by hand, at a free name, the address that an object with this balancer asks for."""
        if not self._is_taken(name):
            (address,) = BALANCERS[balancer]
            self.write("put", name, "A", value=address)

    def _is_taken(self, name: str) -> bool:
        return any(record.key.name == f"{name}.{DOMAIN}" for record in self._zone.records.values())

    def write_unless_live(self, name: str) -> None:
        """Replace an address record, unless a RecordSet has it, for which that would be drift."""
        said = (each.document.get("status", {}) for each in self._world.judge.published.at(f"{name}.{DOMAIN}"))
        if all(condition(each, "Programmed")["status"] != "True" for each in said):
            self.write("put", name, "A")

    def write_alias(self, name: str, type_: str, balancer: str) -> None:
        (target,) = BALANCERS[balancer]
        zone, records = self._zone, dict(self._zone.records)
        zone.add(records, key(name, type_), 0, [f"alias {target} Z2FDTNDATAQYW2 False"])
        zone.store(Write(False, zone.now, zone.records, records))

    def fix_records(self) -> None:
        """Tell the judge that the records so far will stay, and that the Zone's owner will confirm no harm to them."""
        self._world.judge.fixed = set(self._world.judge.strangers)

    def delegate_child(self) -> None:
        if self._world.child.id:
            self.write("put", "sub", "NS", value=self._world.child.name_servers[0])


class SourcesSimulation(Simulation):
    """Begins with one pipeline, in one of the forms that `Pipeline` names. `limits` lowers those of a namespace.

    With `inside`, a second pipeline of that name publishes the private addresses on a DNS server.
    """

    def __init__(  # noqa: PLR0913 — the options of a story
        self,
        provider: str,
        *,
        pipeline: str,
        policy: str = "sync",
        protected: bool = False,
        bulks: bool = False,
        grants: bool = False,
        rebuildable: bool = False,
        inside: bool = False,
        limits: Mapping[str, int] | None = None,
    ) -> None:
        self.time = Stage(PROVIDERS[provider], bulks=bulks)
        if limits:
            self.time.keep(patch.multiple(namespace_limits, **limits))
        self.world = world = SourcesWorld(self.time, grants=grants, inside=inside)
        self.platform, self.teams = Platform(world), Teams(world)
        self.pipeline = Pipeline(world, pipeline, policy, protected=protected, rebuildable=rebuildable)
        self._pipelines = [self.pipeline]
        if inside:
            self.inside = Pipeline(world, "cluster", policy, protected=protected, inside=True)
            self._pipelines.append(self.inside)
        self.provider, self.machine, self.stranger = FaultyProvider(world), Machine(world), Neighbour(world)
        self.kept_records = KeptRecordsOwner(world)
        self.operator = Operator(world, self.time, (self.platform, self.pipeline, self.teams))
        self.recoveries = Recoveries(world)

    def answer(self, name: str, type_: str = "A", *, inside: bool = False) -> list[str]:
        """Return the values that a resolver finds at a name."""
        zones = self.world.judges[inside].zones
        return sorted(each.value for each in resolve(zones, f"{name}.{DOMAIN}", type_).records)

    def end(self) -> None:
        """Stop the faults: each name must get its answer and come to rest. Then edit and delete all objects."""
        network, judge = self.world.network, self.world.judge
        network.accidents.clear()
        self.platform.install_kinds()
        if network.admission.is_down:
            self.time.wait(network.admission.back_at - judge.now + 1)
        self._finish_zone_deletion()
        self.pipeline.add_zones()
        self.time.wait(max(0, network.works_again_at - judge.now) + COMPARISON + 2 * GRACE)
        self._check_end()
        rests_since = judge.now
        self.world.processes["sources"].kill(1)
        self.time.wait(GRACE + 60)
        if (last_write := max(each.last_write for each in self.world.judges)) > rests_since:
            judge.broken("It ends", f"a restart of the sources led to a write at {last_write:.2f} s")
        self._change_all_addresses()
        self.teams.delete(*self.teams.apps)
        self.time.wait(GRACE + 120)
        self._check_end()

    def _finish_zone_deletion(self) -> None:
        """A Zone that is being deleted publishes nothing, and cannot be applied again before it is gone."""
        for _ in range(5):
            if self.pipeline.is_child_zone_deleting:
                self.pipeline.release_child_zone()
                self.pipeline.confirm()
                self.time.wait(2 * GRACE)

    def _change_all_addresses(self) -> None:
        """A name that gets no more updates looks right until its address changes."""
        for pipeline in self._pipelines:
            pipeline.apply(labelFilter=None, namespaces=None)
            pipeline.exclude()
        last = "last-both" if self.world.judge.view.is_split else "last"
        self.platform.gateway("east", last)
        for source in self.teams.apps:
            self.teams.apply(source, balancer=last, gateway="east", accepted=True, mistyped=False, refused=False)
        self.time.wait(GRACE + 180)
        self._check_end()

    def _check_end(self) -> None:
        """First let the records go that wait, or are held."""
        for _ in range(3):
            if any(judge.published.waiting for judge in self.world.judges):
                self.pipeline.confirm()
                self.time.wait(GRACE + 120)
        for judge in self.world.judges:
            judge.check_end()
