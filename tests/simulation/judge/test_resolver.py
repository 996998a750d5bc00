"""The judge's resolver."""

import pytest

from tests.simulation.judge.resolver import Served, Service, resolve
from tests.simulation.world.records import Key, Record

NONE, STANDBY, FULL = Service


def record(name: str, type_: str = "A", value: str = "192.0.2.1", **routing: object) -> Record:
    return Record("", Key(f"{name}.test", type_, str(routing or "")), 300, value, tuple(routing.items()))


DELEGATION = record("sub", "NS", "ns.child")
CASES = {
    "a record answers": ([record("www.sub")], [], FULL),
    "another family does not": ([record("www.sub", "AAAA")], [], NONE),
    "an undelegated child is not asked": ([], [record("www.sub")], NONE),
    "a delegated child is": ([DELEGATION], [record("www.sub")], FULL),
    "a delegation hides the parent's record": ([DELEGATION, record("www.sub")], [], NONE),
    "other name servers are taken to work": ([record("sub", "NS", "ns.other")], [], FULL),
    "a wildcard covers several labels": ([record("*")], [], FULL),
    "a name of another type hides it": ([record("*"), record("www.sub", "TXT")], [], NONE),
    "so does an empty non-terminal": ([record("*"), record("api.sub")], [], NONE),
    "a CNAME leads to the parent": ([DELEGATION, record("lb")], [record("www.sub", "CNAME", "lb.test")], FULL),
    "a CNAME dangles": ([record("www.sub", "CNAME", "lb.test")], [], NONE),
    "a CNAME loops": ([record("www.sub", "CNAME", "www.sub.test")], [], NONE),
    "an alias leads outside": ([record("www.sub", value="alias lb.example.net Z1 True")], [], FULL),
    "an alias leads to a standby": ([record("www.sub", value="alias a.test Z"), record("a", weight=0)], [], STANDBY),
    "a weight wins over zero": ([record("www.sub", weight=0), record("www.sub", weight=1)], [], FULL),
    "a Secondary is alone": ([record("www.sub", failover="Secondary")], [], STANDBY),
    "the default location is missing": ([record("www.sub", geolocation="/DE/")], [], STANDBY),
}


@pytest.mark.parametrize(("parent", "child", "service"), CASES.values(), ids=CASES)
def test_a_name_is_resolved_from_the_topmost_zone(parent: list, child: list, service: Service) -> None:
    zones = {"sub.test": Served(("ns.child",), dict(enumerate(child))), "test": Served((), dict(enumerate(parent)))}
    assert resolve(zones, "www.sub.test", "A").service is service
