"""What is wrong with a RecordSet by itself: the same for core and for admission."""

import pytest
from pydantic import ValidationError

from libdnsapi.api.dns.bodies import NSBody, RecordType
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.record_sets import own_problems
from libdnsapi.contract.versions import VersionContract, compile_contract


def version(*switches: JsonObject) -> VersionContract:
    """Return a version that takes A, MX and CNAME and switches validations off."""
    declared: JsonObject = {
        "name": "v1",
        "served": True,
        "storage": True,
        "recordSet": {"supportedTypes": ["A", "MX", "CNAME"], "disableValidations": list(switches)},
    }
    document: JsonObject = {"metadata": {"name": "p"}, "spec": {"display": {"name": "P"}, "versions": [declared]}}
    found = compile_contract(Provider.model_validate(document), InterpretingEngine()).version("v1")
    assert found is not None
    return found


def claim(**spec: object) -> RecordSet:
    plain = {
        "zoneRef": {"name": "z"},
        "provider": {"name": "p", "version": "v1"},
        "type": "A",
        "name": "www",
        "ttl": 300,
        "a": {"addresses": ["192.0.2.1"]},
    }
    wanted = {field: value for field, value in (plain | spec).items() if value is not None}
    return RecordSet.model_validate({"metadata": {"namespace": "team", "name": "r", "generation": 1}, "spec": wanted})


EXCHANGE = "spec.mx.records[0].exchange"
WITHOUT_TTL: JsonObject = {"name": "require-ttl", "when": "self.spec.name == 'alias'"}


@pytest.mark.spec("CORE-RT-015")
@pytest.mark.parametrize(
    ("found", "paths"),
    [
        (claim(), []),
        (claim(name="WWW"), ["spec.name"]),
        (claim(name="a..b", ttl=None), ["spec.name", "spec.ttl"]),
        (claim(type="TXT", a=None, txt={"values": ["x"]}), ["spec.type"]),
        (
            claim(type="MX", a=None, mx={"records": [{"preference": 1, "exchange": "."}]}),
            ["spec.mx.records[0].exchange"],
        ),
        (claim(type="CNAME", a=None, name="@", cname={"target": "a.b"}), ["spec.name"]),
        (claim(ttl=None), ["spec.ttl"]),
        (claim(ttl=None, name="alias"), []),
        (claim(txt={"values": ["x"]}), ["spec.txt"]),
    ],
)
def test_type_name_and_content_are_judged_by_the_version(found: RecordSet, paths: list[str]) -> None:
    problems = list(own_problems(found, version(WITHOUT_TTL)))
    assert [problem.path for problem in problems] == paths


def test_without_a_version_what_it_could_allow_is_allowed() -> None:
    assert not list(own_problems(claim(ttl=None, type="TXT", a=None, txt={"values": ["x"]}), None))
    assert [problem.path for problem in own_problems(claim(ttl=None, name="WWW"), None)] == ["spec.name"]


SERVERS = ["ns.example.net"]


@pytest.mark.parametrize(
    ("parent", "body", "paths"),
    [
        ("platform", {"nameServers": SERVERS}, []),
        ("platform", {"fromZone": {"name": "child"}}, []),
        ("platform", {"fromZone": {"namespace": "team", "name": "child"}}, []),
        ("team", {"fromZone": {"namespace": "other", "name": "child"}}, []),
        ("platform", {"fromZone": {"namespace": "other", "name": "child"}}, ["spec.ns.fromZone.namespace"]),
        ("platform", {"fromZone": {"namespace": "platform", "name": "child"}}, ["spec.ns.fromZone.namespace"]),
        ("team", {"fromZone": {"name": "z"}}, ["spec.ns.fromZone"]),
        ("platform", {"fromZone": {"name": "team/child"}}, ["spec.ns.fromZone"]),
        ("platform", {"fromZone": {"name": "child"}, "nameServers": SERVERS}, ["spec.ns"]),
        ("platform", {}, ["spec.ns"]),
    ],
)
def test_a_delegation_has_name_servers_or_a_child_that_it_may_name(parent: str, body: object, paths: list[str]) -> None:
    found = claim(type="NS", a=None, ns=body, zoneRef={"namespace": parent, "name": "z"})
    assert [problem.path for problem in own_problems(found, None)] == paths


def item(body: object) -> RecordSetItem:
    return RecordSetItem(record_set_namespace="team", record_set_name="r", name="a", type=RecordType.NS, ns=body)


def test_a_ledger_item_with_name_servers_keeps_its_stored_form() -> None:
    stored = item(NSBody(name_servers=SERVERS)).model_dump(mode="json", by_alias=True, exclude_none=True)
    assert stored["ns"] == {"nameServers": SERVERS}


@pytest.mark.parametrize("body", [{}, {"fromZone": {"name": "c"}}, {"fromZone": {"name": "c"}, "nameServers": SERVERS}])
def test_a_ledger_item_has_only_name_servers(body: object) -> None:
    with pytest.raises(ValidationError, match="must have nameServers and no fromZone"):
        item(body)
