"""Hosts and addresses of source objects, and their answers over time."""

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.simulation.sources.simulation import SourcesSimulation

WEB, NEXT, MOVED = "Ingress/team-a/web", "Ingress/team-a/next", "Ingress/team-b/web"
ANSWERS = {"one": ["192.0.2.1"], "two": ["192.0.2.2", "192.0.2.3"], "host": ["lb.example.net"]}
OLD, NEW = ["192.0.2.1"], ["192.0.2.2", "192.0.2.3"]


def after(s: SourcesSimulation, seconds: int) -> tuple[list[str], list[str]]:
    """Return the answer, which must never be empty meanwhile, and the namespaces of the RecordSets."""
    for _ in range(seconds):
        s.time.wait(1)
        assert s.answer("www")
    return s.answer("www"), [key.namespace for key in s.world.api.keys(RECORD_SETS)]
