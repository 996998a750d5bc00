"""The judge's resolver."""

from itertools import chain

import pytest

from tests.simulation.judge.resolver import Question, Served, Service, ask, resolve, trace
from tests.simulation.world.records import Key, Record, by_id, full_name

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


def serve(*records: tuple[str, str, str], covers_empty_names: bool = False) -> Served:
    found = (Record(name + type_, Key(full_name(name), type_), 300, value) for name, type_, value in records)
    return Served((), by_id(found), covers_empty_names)


@pytest.mark.parametrize(
    ("name", "by_the_rfc", "at_cloudflare"),
    [("shop", [], ["top"]), ("www.shop", [], ["top"]), ("x.api.shop", [], []), ("x.eu", ["eu"], ["eu"])],
)
def test_providers_differ_in_which_names_end_a_wildcard(name: str, by_the_rfc: list, at_cloudflare: list) -> None:
    records = ("*", "A", "top"), ("api.shop", "A", "own"), ("*.eu", "A", "eu")
    for covers, expected in ((False, by_the_rfc), (True, at_cloudflare)):
        response = ask(serve(*records, covers_empty_names=covers), Question(full_name(name), "A"))
        assert [found.value for found in response] == expected


@pytest.mark.parametrize(
    ("type_", "value", "reached"),
    [
        ("MX", "10 hop.example.com", {"end.example.com", "192.0.2.1"}),
        ("NS", "ns.lab.example.com", {"ns.lab.example.com", "glue"}),
        ("CNAME", "www.lab.example.com", {"ns.lab.example.com"}),
        ("CNAME", "loop.example.com", {"loop.example.com"}),
        ("A", "alias hop.example.com Z False", set()),
        ("SRV", "1 1 5060 sip.example.net", set()),
    ],
)
def test_a_pointer_is_followed_to_its_final_answers(type_: str, value: str, reached: set[str]) -> None:
    zone = serve(
        ("hop", "CNAME", "end.example.com"),
        ("*", "A", "192.0.2.1"),
        ("loop", "CNAME", "loop.example.com"),
        ("lab", "NS", "ns.lab.example.com"),
        ("ns.lab", "A", "glue"),
        ("www.lab", "A", "hidden"),
    )
    responses = trace(zone, Record("", Key(full_name("start"), type_), 300, value))
    assert {found.value for found in chain(*responses.values())} == reached
