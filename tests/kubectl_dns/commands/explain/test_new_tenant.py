"""The first commands of a team that knows a Zone only from its ZoneGrant."""

import pytest

from kubectl_dns.inputs import typed_names
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.admission import admit_all
from tests.kubectl_dns.connection.rights import Fault
from tests.kubectl_dns.memory_cluster import claim
from tests.kubectl_dns.teams import Tenant

ALLOWED = r"(.+\.)?team-a (A,TXT,SRV,TLSA)"
REFUSED = claim("www") | {"status": {}}
"""A Zone that refuses a RecordSet does not tell its full name."""


@pytest.fixture
def tenant(monkeypatch: pytest.MonkeyPatch) -> Tenant:
    cluster = Tenant(monkeypatch)
    cluster.grant("public")
    return cluster


def explain(*arguments: str) -> Ended:
    return called("explain", "--no-dns", "--namespace=team-a", *arguments)


@pytest.mark.usefixtures("tenant")
@pytest.mark.parametrize("options", [(), ("--zone=dns/public",), ("--zone=example.com",)])
def test_explain_finds_the_zone_of_a_grant(options: tuple[str, ...]) -> None:
    assert "Namespace team-a may use this name: Zone dns/public" in explain("www.team-a.example.com", *options).err


def test_a_public_and_a_private_grant_are_told_apart(tenant: Tenant) -> None:
    tenant.grant("inside", "Private")

    assert "private Zone dns/inside would accept" in explain("team-a.example.com").err
    assert "2 Zones have the domain" in explain("team-a.example.com", "--zone=example.com").err


@pytest.mark.parametrize("error", [0, 403, 500], ids=["no webhook", "a viewer", "a broken webhook"])
def test_the_grant_answers_if_a_dry_run_cannot(tenant: Tenant, error: int) -> None:
    tenant.admit = admit_all
    tenant.faults = [Fault("dryRun", error)] if error else []

    assert "The ZoneGrant of team-a allows A at this name" in explain("team-a.example.com").err
    for refused in (explain("team-b.example.com"), explain("team-a.example.com", "MX")):
        assert "may not use this name in Zone dns/public" in refused.err
        assert ALLOWED in refused.err


@pytest.mark.parametrize(
    ("name", "type_"), [("*", "A"), ("_acme-challenge", "TXT"), ("_sip._udp", "SRV"), ("_443._tcp.www", "TLSA")]
)
def test_a_name_without_a_type_is_tried_with_its_usual_one(tenant: Tenant, name: str, type_: str) -> None:
    tenant.admit = admit_all

    assert f"allows {type_} at this name" in explain(f"{name}.team-a.example.com").err


def test_a_refused_record_set_has_its_full_name(tenant: Tenant) -> None:
    tenant.objects["recordsets", "team-a", "www"] = REFUSED

    assert "may use this name" in explain("www.team-a.example.com").err
    assert "www.example.com" in explain("rset/www").out
    assert "www.example.com" in called("records", "--namespace=team-a", "--zone=example.com").out
    assert typed_names.record_set(tenant, "www.example.com", "team-a") == ("team-a", "www")
