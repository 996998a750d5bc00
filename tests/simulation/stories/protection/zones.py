"""Protected Zones, deletions in them, and what their statuses and Events say."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from tests.simulation.helpers import WWW, answers, publish
from tests.simulation.judge.objects import condition
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.sources.hosts import WEB
from tests.simulation.world.world import ZONE

OLD, NEW = ["192.0.1.1"], ["192.0.2.1"]
BLUE, GREEN = f"{WWW}-blue", f"{WWW}-green"
DEFAULT_LIMIT = 100
OVERDUE = 400
SIX = [f"n{number}" for number in range(6)]
guarded = partial(Simulation, protected=True, most_deletions=DEFAULT_LIMIT)


def protected(provider: str = "rfc2136") -> Simulation:
    return Simulation(provider, protected=True, most_deletions=100)


def delete_www(s: Simulation) -> None:
    publish(s, "www")
    s.tenants.delete(WWW)
    s.time.wait(10)
    assert (s.claims, answers(s)) == ([], OLD)


@contextmanager
def published(policy: str = "sync") -> Iterator[SourcesSimulation]:
    s = SourcesSimulation("route53", pipeline="managed", policy=policy, protected=True)
    try:
        s.teams.apply(WEB)
        s.time.wait(90)
        yield s
    finally:
        s.time.close()


def warnings(s: Simulation) -> list[str]:
    return [each["reason"] for each in s.world.api.read(ZONES, ZONE)["status"].get("warnings", ())]


def ready(s: Simulation) -> str:
    (key,) = s.world.api.keys(CLUSTER_DNS_PROVIDERS)
    return condition(s.world.api.read(CLUSTER_DNS_PROVIDERS, key)["status"], "Ready")["reason"]


def count_held(s: Simulation) -> dict[str, int]:
    hold = s.world.judge.objects.zone["status"].get("heldDeletions", {"namespaces": []})
    return {one["name"]: one["count"] for one in hold["namespaces"]}
