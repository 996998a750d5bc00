"""Steps that the stories about rebuilt clusters share. A cluster's records have its number as their series."""

from tests.simulation.active_passive.publications import SETTLED
from tests.simulation.active_passive.simulation import RebuildSimulation
from tests.simulation.actors.contents import key
from tests.simulation.world.records import at

FIRST, SECOND, THIRD, HAND_MADE = ["192.0.1.1"], ["192.0.2.1"], ["192.0.3.1"], ["192.0.9.1"]


def apply_git(s: RebuildSimulation, activation: str = "Automatic", *, zones: tuple[str, ...] = ("com",)) -> None:
    """Apply these Zones, each with one RecordSet: www in the first domain, and docs or wiki in the others."""
    for ending in zones:
        s.clusters.use(zone=ending)
        s.owner.apply(activation)
        name = {"com": "www", "org": "docs", "net": "wiki"}[ending]
        s.tenants.create("team-a", name, "A", series=s.clusters.number)
    s.clusters.use()


def settle(s: RebuildSimulation) -> None:
    """Wait until each record must have its receipt."""
    s.time.wait(SETTLED + 40)


def replace_cluster(s: RebuildSimulation, name: str = "lab") -> None:
    s.clusters.lose()
    s.clusters.build(name)


def rebuild_once(s: RebuildSimulation, activation: str = "Automatic") -> None:
    """The first cluster has this activation. The second has `Automatic`."""
    apply_git(s, activation)
    settle(s)
    replace_cluster(s)
    apply_git(s)
    s.time.wait(60)


def build_namesake(s: RebuildSimulation, *, zones: tuple[str, ...] = ("com",)) -> None:
    """The first cluster keeps running, and a second one with its name gets the same Zones. Stay in the first."""
    apply_git(s, zones=zones)
    settle(s)
    s.clusters.build()
    apply_git(s, zones=zones)
    s.clusters.use(1)


def answers(s: RebuildSimulation, name: str = "www", type_: str = "A", *, zone: str = "com") -> list[str]:
    return [record.value for record in at(s.zones[zone].records, key(name, type_))]
