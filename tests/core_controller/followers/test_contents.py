"""What a copy contains, for each pair of built-in providers."""

import json

import pytest

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import is_object_name
from libdnsapi.api.status.followers import ORIGINAL_ANNOTATION, copy_name
from tests.core_controller.followers.pairs import CNAME, PROXIED, alias, entry, pair

MEMBER = {"setIdentifier": "blue", "options": {"weight": 1}}
NOTED = {"ttl": None, "options": {"ttl": "Auto", "proxied": False, "comment": "shop", "tags": ["a"]}}
IN_AZURE = "/subscriptions/1/resourceGroups/g/providers/Microsoft.Network/dnsZones/example.com/A/app"


@pytest.mark.parametrize(
    ("leader", "follower", "fields", "expected"),
    [
        ("route53", "google", {"adoption": {"enabled": True}}, {"ttl": 600}),
        ("cloudflare", "route53", NOTED, {"ttl": 300}),
        ("cloudflare", "cloudflare", NOTED, NOTED),
        ("cloudflare", "cloudflare", PROXIED, PROXIED),
        ("route53", "route53", MEMBER, MEMBER | {"ttl": 600}),
        ("route53", "route53", alias(), alias()),
        ("route53", "route53", alias("App.example.com.", "ZLEADER"), alias("app.example.org.", "ZFOLLOWER")),
    ],
)
@pytest.mark.spec("CORE-FO-018")
def test_a_copy_keeps_what_its_provider_understands(leader: str, follower: str, fields: dict, expected: dict) -> None:
    zones, item = pair(leader, follower, domainName="example.org"), entry(**fields).item
    spec = zones.pair.copy_of(item)
    assert (spec.ttl, spec.options, spec.set_identifier) == tuple(
        map(expected.get, ("ttl", "options", "setIdentifier"))
    )
    assert (spec.a, spec.adoption, zones.pair.refusal(spec, zones.version)) == (item.a, None, None)


@pytest.mark.parametrize(
    ("leader", "follower", "fields", "cause"),
    [
        ("cloudflare", "route53", PROXIED, "proxied"),
        ("route53", "google", MEMBER, "routing group"),
        ("route53", "google", alias() | {"name": "@"}, "alias"),
        ("route53", "google", {"options": {"healthCheckID": "h"}}, "option healthCheckID"),
        ("azure", "azure", {"a": None, "options": {"alias": {"resourceID": IN_AZURE}}}, "alias"),
    ],
)
def test_what_is_not_copied_shows_no_address_or_account(leader: str, follower: str, fields: dict, cause: str) -> None:
    why = pair(leader, follower).pair.copy_of(entry(**fields).item)
    assert (why.cause, why.instead) == (cause, None)
    assert not any(secret in why.remedy("team") for secret in ("192.0.2.1", "subscriptions"))


def test_the_manifest_for_an_alias_is_a_valid_override() -> None:
    zones = pair()
    text = zones.pair.copy_of(entry(**alias()).item).remedy("dns")
    claim = RecordSet.model_validate(json.loads(text[text.index("{") :]))
    assert (claim.spec.cname.target, claim.zone_key, claim.has_copy_key) == (
        "lb.example.net",
        ("dns", "follower"),
        False,
    )
    assert zones.pair.refusal(claim.spec, zones.version) is None


@pytest.mark.parametrize(
    ("follower", "fields", "cause"),
    [
        ("azure", {"type": "SSHFP", "a": None, "rdata": {"values": ["1 1 00"]}}, "type not supported"),
        ("google", CNAME | {"name": "@"}, "apex"),
        ("cloudflare", {"ttl": 5}, "ttl"),
    ],
)
def test_the_followers_provider_can_refuse_a_copy(follower: str, fields: dict, cause: str) -> None:
    zones = pair("rfc2136", follower)
    assert cause in zones.pair.refusal(zones.pair.copy_of(entry(**fields).item), zones.version).cause


@pytest.mark.parametrize(
    ("follower", "tokens", "delegations"),
    [({}, True, True), ({"private": True}, False, True), ({"domainName": "example.org"}, False, False)],
)
@pytest.mark.spec("CORE-FO-014")
def test_tokens_and_delegations_go_only_where_they_count(follower: dict, tokens: bool, delegations: bool) -> None:
    items = entry(acmeTokens=True), entry(type="NS"), entry(type="DS"), entry()
    assert [pair(**follower).pair.needs(one.item) for one in items] == [tokens, delegations, delegations, True]


def test_the_names_of_copies_are_valid_distinct_and_stable() -> None:
    names = ["@", "apex", "*", "*.a", "_a", "a", "a.b", "a-b", "0/26", "a" * 63, "a" * 62]
    found = {copy_name("f", name, "A", member) for name in names for member in (None, "x")}
    assert (len(found), all(map(is_object_name, found))) == (2 * len(names), True)
    assert copy_name("f", "*.a", "TXT") == "copy-wildcard-a-txt-e3810d624199"


@pytest.mark.parametrize(
    ("namespace", "name", "original"),
    [
        ("dns", copy_name("follower", "www", "A"), "a/b"),
        ("team", copy_name("follower", "www", "A"), None),
        ("dns", "www", None),
    ],
)
def test_the_annotation_alone_makes_no_copy(namespace: str, name: str, original: str | None) -> None:
    metadata = {"namespace": namespace, "name": name, "annotations": {ORIGINAL_ANNOTATION: "a/b"}}
    document = {"metadata": metadata, "spec": pair().pair.copy_of(entry().item).to_json()}
    key = RecordSet.model_validate(document).original_key
    assert (key and str(key)) == original
