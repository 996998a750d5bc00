"""Which two record sets give the same answer."""

import pytest

from libdnsapi.contract.content import Spec, has_same_values, read_content, read_shown_content

A = {"type": "A", "ttl": 300, "a": {"addresses": ["192.0.2.1", "192.0.2.2"]}}
CNAME = {"type": "CNAME", "cname": {"target": "lb.example.net"}}
ALIAS = {"type": "A", "options": {"alias": {"dnsName": "lb.example.net.", "evaluateTargetHealth": True}}}
TXT = {"type": "TXT", "txt": {"values": ["token"]}}
CASES = {
    "another order and TTL": (A, A | {"ttl": 60, "a": {"addresses": ["192.0.2.2", "192.0.2.1"]}}, True),
    "only a part": (A, A | {"a": {"addresses": ["192.0.2.1"]}}, False),
    "another spelling of a name": (CNAME, CNAME | {"cname": {"target": "LB.example.net"}}, True),
    "another spelling of a text": (TXT, TXT | {"txt": {"values": ["Token"]}}, False),
    "the same alias": (ALIAS, ALIAS | {"options": {"alias": {"dnsName": "lb.example.net"}}}, True),
    "another alias": (ALIAS, ALIAS | {"options": {"alias": {"dnsName": "other.example.net"}}}, False),
    "an alias of another family": (ALIAS, ALIAS | {"type": "AAAA"}, False),
    "namesakes in two resource groups": (
        {"type": "A", "options": {"alias": {"resourceID": "/resourceGroups/shop/providers/net/publicIPAddresses/ip"}}},
        {"type": "A", "options": {"alias": {"resourceID": "/resourceGroups/blog/providers/net/publicIPAddresses/ip"}}},
        False,
    ),
    "a comment": (A, A | {"options": {"comment": "shop", "proxied": False}}, True),
    "only one is proxied": (A, A | {"options": {"proxied": True}}, False),
    "members of a group": (A | {"setIdentifier": "blue"}, A | {"setIdentifier": "blue"}, False),
    "no values": ({"type": "A"}, {"type": "A"}, False),
}


@pytest.mark.parametrize(("spec", "other", "is_same"), CASES.values(), ids=CASES)
def test_only_what_clients_get_counts(spec: Spec, other: Spec, *, is_same: bool) -> None:
    assert has_same_values(spec, other) is has_same_values(other, spec) is is_same


@pytest.mark.parametrize(("member", "is_alike"), [({}, True), ({"setIdentifier": "blue"}, False)])
def test_the_health_of_a_target_changes_answers_only_in_a_group(member: Spec, *, is_alike: bool) -> None:
    checked = read_content(ALIAS | member)
    unchecked = read_content({"type": "A", "options": {"alias": {"dnsName": "lb.example.net."}}} | member)

    assert checked != unchecked
    assert checked.answers_like(unchecked) is is_alike


@pytest.mark.parametrize(
    ("type_", "text", "is_same"),
    [
        ("CNAME", "LB.example.net", True),
        ("A", "ALIAS LB.example.net", True),
        ("CNAME", "other.example.net", False),
        ("NS", "lb.example.net", False),
        ("A", "192.0.2.1", False),
    ],
)
def test_a_cname_equals_an_alias_with_its_target(type_: str, text: str, *, is_same: bool) -> None:
    shown = read_shown_content(type_, [text])

    assert read_content(ALIAS).has_same_targets(shown) is shown.has_same_targets(read_content(ALIAS)) is is_same


@pytest.mark.parametrize("spec", [{"type": "MX", "mx": {"records": [{}]}}, {"type": "LATER", "rdata": {"values": [1]}}])
def test_a_body_that_cannot_be_read_has_the_values_of_no_other(spec: Spec) -> None:
    assert not has_same_values(spec, spec)
