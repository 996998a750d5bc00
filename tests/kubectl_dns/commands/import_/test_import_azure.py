"""`import` of Azure's record sets, from the lists of az and from Terraform."""

import json
from pathlib import Path
from typing import Any

import pytest
import yaml

from e2e.emulators.azure.world import Zone
from kubectl_dns.commands.undo.manifests import looks_like
from kubectl_dns.shared.history.writes import shown_content
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.import_.files import ADDRESS, PRIVATE, PUBLIC
from tests.kubectl_dns.imported import imported, state

TEXT = 'say "a\\b"; ' + "x" * 260
MX, CAA = {"preference": 10, "exchange": "Mail.example.net."}, {"flags": 0, "tag": "issue", "value": "ca.example; a=b"}
SRV = {"priority": 1, "weight": 2, "port": 443, "target": "sip.example.net"}
RAW = [
    PUBLIC.store("WWW", "A", {"TTL": 60, "ARecords": [{"ipv4Address": "192.0.2.1"}]}),
    PUBLIC.store("*.a", "CNAME", {"TTL": 60, "CNAMERecord": {"cname": "lb.example.net"}}),
    PUBLIC.store("@", "A", {"TTL": 60, "targetResource": {"id": ADDRESS}}),
    PUBLIC.store("shop", "CNAME", {"TTL": 60, "targetResource": {"id": ADDRESS}}),
    PUBLIC.store("@", "TXT", {"TTL": 60, "TXTRecords": [{"value": [TEXT[:255], TEXT[255:]]}]}),
    PUBLIC.store("@", "MX", {"TTL": 60, "MXRecords": [MX]}),
    PUBLIC.store("@", "CAA", {"TTL": 60, "caaRecords": [CAA]}),
    PUBLIC.store("_sip._tcp", "SRV", {"TTL": 60, "SRVRecords": [SRV]}),
]
SPECS = {
    ("www", "A"): {"ttl": 60, "a": {"addresses": ["192.0.2.1"]}},
    ("*.a", "CNAME"): {"ttl": 60, "cname": {"target": "lb.example.net"}},
    ("@", "A"): {"options": {"alias": {"resourceID": ADDRESS}}},
    ("shop", "CNAME"): {"options": {"alias": {"resourceID": ADDRESS}}},
    ("@", "TXT"): {"ttl": 60, "txt": {"values": [TEXT]}},
    ("@", "MX"): {"ttl": 60, "mx": {"records": [{"preference": 10, "exchange": "mail.example.net"}]}},
    ("@", "CAA"): {"ttl": 60, "caa": {"records": [CAA]}},
    ("_sip._tcp", "SRV"): {"ttl": 60, "rdata": {"values": ["1 2 443 sip.example.net."]}},
}


def flat(entry: dict[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in (entry | entry["properties"]).items() if key != "properties"}


def resource(type_: str, name: str, zone: Zone = PUBLIC, **values: object) -> dict[str, Any]:
    kind = f"azurerm_{'private_' if zone.private else ''}dns_{type_.lower()}_record"
    own = {"id": f"{zone.id}/{type_}/{name}", "name": name, "zone_name": zone.name, "ttl": 60, "target_resource_id": ""}
    return {"type": kind, "address": f"{kind}.this", "values": own | values}


RESOURCES = [
    resource("A", "WWW", records=["192.0.2.1"]),
    resource("CNAME", "*.a", record="lb.example.net"),
    resource("A", "@", records=[], target_resource_id=ADDRESS),
    resource("CNAME", "shop", record="", target_resource_id=ADDRESS),
    resource("TXT", "@", record=[{"value": TEXT}]),
    resource("MX", "@", record=[MX | {"preference": "10"}]),
    resource("CAA", "@", record=[CAA]),
    resource("SRV", "_sip._tcp", record=[SRV]),
]
FILES = {
    "az": [*map(flat, RAW)],
    "az in YAML": yaml.safe_dump([*map(flat, RAW)]),
    "an older az": [{"aaaaRecords": None} | {key.lower(): value for key, value in flat(one).items()} for one in RAW],
    "az without ids": [flat(one) | {"id": None} for one in RAW],
    "the API": {"value": RAW},
    "Terraform": state(*RESOURCES),
}


@pytest.mark.parametrize("form", FILES)
def test_the_records_are_the_same_from_every_format(form: str, tmp_path: Path) -> None:
    done = imported(tmp_path, FILES[form], "--strict", name="records")

    assert (done.status, done.answer["domain"], done.specs) == (0, "example.com", SPECS)
    assert {one["spec"]["provider"]["name"] for one in done.manifests} == {"azure.dns.appthrust.io"}


def test_an_alias_is_left_out_at_another_provider(tmp_path: Path) -> None:
    assert imported(tmp_path, FILES["az"], "--provider=route53").left.keys() == {("@", "A"), ("shop", "CNAME")}


def test_a_plan_accepts_the_aliases_and_shows_their_target(tmp_path: Path) -> None:
    (tmp_path / "records.yaml").write_text(yaml.safe_dump_all(imported(tmp_path, FILES["az"]).manifests))
    done = called("plan", "--offline", "-f", tmp_path / "records.yaml")
    assert (done.status, done.out.count("alias to publicipaddresses/ingress")) == (0, 2), done.out + done.err


def test_the_history_shows_an_alias_and_undo_ignores_only_the_case_of_its_id() -> None:
    one, lower, moved = (
        {"options": {"alias": {"resourceID": id_}}}
        for id_ in (ADDRESS, ADDRESS.lower(), ADDRESS.replace("/resourceGroups/", "/resourceGroups/other-"))
    )
    assert shown_content("A", one) == "alias to publicipaddresses/ingress"
    assert (looks_like("A", one, lower), looks_like("A", one, moved)) == (True, False)


def test_a_resource_without_a_name_is_not_taken_for_the_apex(tmp_path: Path) -> None:
    nameless = RESOURCES[0] | {"values": RESOURCES[0]["values"] | {"name": None}}
    (tmp_path / "state.json").write_text(json.dumps(state(nameless)))
    assert "record 1 has an empty value" in called("import", tmp_path / "state.json", "--zone=dns/z").err


def test_what_can_never_be_ours_is_left_out(tmp_path: Path) -> None:
    address = {"ttl": 10, "aRecords": [{"ipv4Address": "10.0.0.4"}]}
    sets = {"db": address, "vm": address | {"isAutoRegistered": True}, "empty": {"ttl": 10, "aRecords": []}}
    done = imported(tmp_path, [flat(PRIVATE.store(name, "A", properties)) for name, properties in sets.items()])

    assert list(done.specs) == [("db", "A")]
    assert done.left == {("vm", "A"): "a virtual machine registers it", ("empty", "A"): "it has no value"}


def test_a_state_with_a_public_and_a_private_zone_of_one_name_needs_a_choice(tmp_path: Path) -> None:
    both = state(RESOURCES[0], resource("A", "www", PRIVATE, records=["10.0.0.4"]))
    done = imported(tmp_path, both, f"--zone-id={PRIVATE.id.lower()}")
    assert done.specs["www", "A"]["a"] == {"addresses": ["10.0.0.4"]}
    assert "choose one with --zone-id" in called("import", tmp_path / "example.com.yaml", "--zone=dns/z").err


@pytest.mark.parametrize(
    ("second", "words"),
    [
        (flat(PRIVATE.store("a", "A", {"ttl": 10})), "records of 2 zones"),
        (flat(RAW[0]) | {"ARecords": ["192.0.2.1"]}, "record 2 has records that are not objects"),
        (flat(RAW[0]) | {"ARecords": [{}]}, "record 2 has no"),
    ],
)
def test_a_wrong_list_is_refused_with_its_cause(second: dict[str, Any], words: str, tmp_path: Path) -> None:
    (tmp_path / "list.json").write_text(json.dumps([flat(RAW[1]), second]))
    done = called("import", tmp_path / "list.json", "--zone=dns/z")
    assert (done.out, words in done.err) == ("", True), done.err
