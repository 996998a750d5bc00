"""The judge notices what a team does to other people's names when the product's rules are off, or wrong."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from unittest.mock import patch

import pytest

from libdnsapi.engine.zone.plan.names import dependent_names
from libdnsapi.rules.ownership.dependent_names import Harm, HarmKind
from tests.simulation.helpers import answers
from tests.simulation.judge.exceptions import USES, Excuse
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.simulation import Simulation

NOTICED = {
    "an NS above a stranger's host": ("eu", "NS", "db.eu.example.com, the own name of"),
    "an NS at another team's host": ("shop", "NS", "shop.example.com, the own name of"),
    "the host of an MX": ("mx.apps", "A", "the target of example.com MX"),
    "a text at the host of an MX": ("mx.apps", "TXT", "the target of example.com MX"),
    "the target of an alias": ("lb.apps", "A", "the target of cdn.example.com A"),
    "the end of a chain through another team's CNAME": ("end", "A", "the target of middle.example.com CNAME"),
    "a wildcard over a dangling target": ("any", "A", "the target of middle.example.com CNAME"),
    "a name two labels below a wildcard": ("api.blog.apps", "A", r"blog.apps.example.com, the host of \*.apps"),
}


@contextmanager
def zone_in_use(provider: str = "route53", *harms: Harm) -> Iterator[Simulation]:
    """The product finds these harms for every new record of a team. team-b has two records, and strangers the rest."""
    s = Simulation(provider)
    with closing(s.time):
        s.tenants.create("team-b", "shop", "A")
        s.tenants.point("team-b", "middle", "end")
        s.time.wait(30)
        s.stranger.write("put", "db.eu", "A")
        s.stranger.write("put", "any.apps", "A")
        s.stranger.point("apex", "MX", "mx.apps")
        s.stranger.point("portal", "CNAME", "middle")
        if provider in {"route53", "azure"}:
            s.stranger.point("cdn", "A", "lb.apps")
        compare(s)
        with patch.object(dependent_names, "find_harms", return_value=harms):
            yield s


def compare(s: Simulation) -> None:
    s.owner.ask_for_comparison()
    s.time.wait(30)


def publish(s: Simulation, name: str, type_: str = "A", namespace: str = "team-a") -> None:
    s.tenants.create(namespace, name, type_)
    s.time.wait(30)
    assert answers(s, name, type_)


@pytest.mark.parametrize(("name", "type_", "finding"), NOTICED.values(), ids=NOTICED)
def test_a_changed_answer_is_noticed(name: str, type_: str, finding: str) -> None:
    with zone_in_use() as s, pytest.raises(BrokenPromiseError, match=finding):
        publish(s, name, type_)


def test_a_changed_answer_is_noticed_where_each_read_lists_the_zone() -> None:
    with zone_in_use("azure") as s, pytest.raises(BrokenPromiseError, match=r"the target of cdn\.example\.com A"):
        publish(s, "lb.apps")


def test_what_a_team_can_change_is_no_finding() -> None:
    with zone_in_use() as s:
        publish(s, "blog.apps")
        publish(s, "end", namespace="team-b")
        publish(s, "lb.apps", namespace="dns")
        s.owner.allow(r"mx\.apps", r"(.+\.)?{namespace}\.apps")
        publish(s, "mx.apps")
        publish(s, "www.team-a.apps")


def test_a_name_without_records_ends_no_wildcard_at_cloudflare() -> None:
    with zone_in_use("cloudflare") as s:
        publish(s, "api.blog.apps")


def test_a_pointer_that_no_list_has_shown_is_an_exception() -> None:
    USES.clear()
    with zone_in_use() as s:
        s.stranger.point("lab", "NS", "ns1")
        publish(s, "ns1")
    assert USES[Excuse.OTHER_NAME_AFTER_LIST.name]


def test_a_wait_without_a_cause_is_noticed() -> None:
    with zone_in_use("route53", Harm(HarmKind.MOVES_TARGET, ())) as s:
        s.tenants.create("team-a", "blog.apps", "A")
        s.time.wait(30)
        with pytest.raises(BrokenPromiseError, match="would change no other name's answer"):
            s.time.wait(1200)


def test_a_wait_that_outlives_its_cause_is_noticed() -> None:
    with zone_in_use("route53", Harm(HarmKind.MOVES_TARGET, ())) as s:
        s.tenants.create("team-a", "mx.apps", "A")
        s.time.wait(1200)
        s.stranger.write("delete", "apex", "MX")
        s.time.wait(1)
        with pytest.raises(BrokenPromiseError, match="would change no other name's answer"):
            compare(s)


@pytest.mark.parametrize("namespace", ["dns", "team-b"])
@pytest.mark.parametrize(("name", "finding"), [("mx.apps", "the target of"), ("api.blog.apps", "the host of")])
def test_a_managed_record_is_protected_like_a_strangers(namespace: str, name: str, finding: str) -> None:
    s = Simulation("route53")
    with closing(s.time):
        s.tenants.create(namespace, "any.apps", "A")
        s.tenants.point(namespace, "portal", "mx.apps")
        s.time.wait(30)
        with (
            patch.object(dependent_names, "find_harms", return_value=()),
            pytest.raises(BrokenPromiseError, match=finding),
        ):
            publish(s, name)
