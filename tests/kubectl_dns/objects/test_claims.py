"""Zones and RecordSets as people see them."""

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.records.filters import points_to
from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.terminal.errors import CommandError
from tests.kubectl_dns.objects.claims import record_set


@pytest.mark.parametrize(
    ("spec", "values"),
    [
        ({"type": "A", "a": {"addresses": ["192.0.2.1", "192.0.2.2"]}}, ("192.0.2.1", "192.0.2.2")),
        ({"type": "CNAME", "cname": {"target": "www.example.com"}}, ("www.example.com",)),
        ({"type": "TXT", "txt": {"values": ['say "hi" \\']}}, ('"say \\"hi\\" \\\\"',)),
        ({"type": "MX", "mx": {"records": [{"preference": 10, "exchange": "m.example"}]}}, ("10 m.example",)),
        ({"type": "CAA", "caa": {"records": [{"flags": 0, "tag": "issue", "value": "ca"}]}}, ('0 issue "ca"',)),
        ({"type": "A", "options": {"alias": {"dnsName": "lb.example."}}}, ("ALIAS lb.example",)),
        ({"type": "SRV", "srv": {"records": []}}, ()),
    ],
)
def test_values_are_written_as_in_a_zone_file(spec: Document, values: tuple[str, ...]) -> None:
    assert claims.list_values(RecordSet.read({"spec": spec})) == values


def test_full_names_come_from_the_status_then_from_the_zone() -> None:
    domains = {("dns", "shop"): "shop.example"}
    found = [record_set("www"), record_set("@"), record_set("api", fqdn="api.told.example")]
    assert [one.name for one in claims.describe_records(found, domains)] == [
        "shop.example",
        "www.shop.example",
        "api.told.example",
    ]


def test_a_zone_that_may_not_be_read_has_the_domain_that_its_records_tell() -> None:
    told = [record_set("www.eu", fqdn="www.eu.shop.example"), record_set("@", fqdn="shop.example"), record_set("api")]

    assert claims.index_domains([], told[:1]) == claims.index_domains([], told[1:]) == {("dns", "shop"): "shop.example"}
    assert claims.index_domains([], told[2:]) == {}


def test_a_name_whose_zone_may_not_be_read_says_which_zone_it_is() -> None:
    assert claims.describe_record(record_set("www"), {}).name == "www.[dns/shop]"


@pytest.mark.parametrize(
    ("text", "matches"),
    [
        ("192.0.2.10", True),
        ("192.0.2.0/24", True),
        ("192.0.2.1/24", True),
        ("198.51.100.0/24", False),
        ("2001:db8::/32", False),
        ("lb.example", False),
    ],
)
def test_an_address_is_found_by_itself_and_by_its_network(text: str, matches: bool) -> None:
    one = claims.describe_record(record_set(a={"addresses": ["192.0.2.10"]}), {})
    assert points_to(text)(one) is matches


def test_a_target_is_found_without_regard_to_case_and_final_dot() -> None:
    mail = record_set(type="MX", mx={"records": [{"preference": 10, "exchange": "mx.example"}]})
    assert points_to("MX.example.")(claims.describe_record(mail, {}))


def test_what_is_no_address_no_network_and_no_name_is_refused() -> None:
    with pytest.raises(CommandError, match=r"--points-to 192\.0\.2\.0/33"):
        points_to("192.0.2.0/33")
