"""Managed pipelines at Cloudflare and on DNS servers."""

from typing import Any

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.externaldns.dnsprovider import DNS_PROVIDERS
from libdnsapi.api.externaldns.pipeline_types.rfc2136 import server_of
from libdnsapi.api.externaldns.pipeline_types.settings import PipelineType, Setting
from libdnsapi.api.externaldns.pipeline_types.table import DESCRIBED
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.providers.cloudflare.identity import CLOUDFLARE_IDENTITIES
from libdnsapi.api.providers.rfc2136.identity import RFC2136_IDENTITIES
from tests.libdnsapi.sources.pipelines.accounts.managed import apply, specs, started
from tests.sources_controller.world import World

__all__ = ["started"]

CLOUDFLARE = {"type": "cloudflare", "domainFilter": {"include": ["foo.example.org"]}}
SERVER = {"rfc2136-host": "ns1.example.org", "rfc2136-tsig-keyname": "key.", "rfc2136-zone": "Foo.example.org., b.test"}
RFC2136 = {"type": "rfc2136", "config": SERVER}


async def test_the_zones_of_a_cloudflare_token_are_adopted_and_published_into(started: World) -> None:
    await apply(started, CLOUDFLARE)
    (key,) = started.api.keys(CLOUDFLARE_IDENTITIES)
    identity = started.api.read(CLOUDFLARE_IDENTITIES, key)
    started.put(CLOUDFLARE_IDENTITIES, {**identity, "status": {"zones": [{"id": "a" * 32, "name": "foo.example.org"}]}})
    await started.settle()

    assert identity["spec"] == {
        "accessToken": {"secretRef": {"name": "mine", "key": "token"}},
        "zoneDiscovery": {"enabled": True, "domains": ["foo.example.org"]},
    }
    (zone_class,) = specs(started, ZONE_CLASSES)
    assert zone_class["parameters"] == {"zoneCreationPolicy": "Deny", "zoneDeletionPolicy": "Retain"}
    assert [zone["adoption"] for zone in specs(started, ZONES)] == [{"zoneID": "a" * 32}]
    assert started.records() == {"apps/www A": ["192.0.2.1"]}


async def test_an_account_that_the_pipeline_no_longer_names_leaves_its_identity(started: World) -> None:
    await apply(started, {**CLOUDFLARE, "config": {"cloudflare-account-id": "b" * 32}})
    assert specs(started, CLOUDFLARE_IDENTITIES)[0]["accountID"] == "b" * 32
    await apply(started, CLOUDFLARE)
    assert "accountID" not in specs(started, CLOUDFLARE_IDENTITIES)[0]


async def test_the_named_zones_of_a_dns_server_are_published_into_and_then_all_is_silent(started: World) -> None:
    await apply(started, RFC2136)

    tsig = {"keyName": "key", "algorithm": "hmac-sha256", "secretRef": {"name": "mine", "key": "secret"}}
    assert specs(started, RFC2136_IDENTITIES) == [{"server": "ns1.example.org", "tsig": tsig}]
    zones = {zone["domainName"]: "adoption" in zone for zone in specs(started, ZONES)}
    assert zones == {"foo.example.org": False, "b.test": False}
    assert started.records() == {"apps/www A": ["192.0.2.1"]}
    await started.settle(60)
    before = started.api.writes()
    await started.settle(700)
    assert started.api.writes() == before


@pytest.mark.parametrize("spec", [{**RFC2136, "config": {**SERVER, "rfc2136-zone": "b.test"}}, {"type": "rfc2136"}])
async def test_a_zone_that_is_no_longer_named_keeps_its_records(started: World, spec: dict[str, Any]) -> None:
    await apply(started, RFC2136)
    await apply(started, spec)
    await started.settle(700)

    assert started.records() == {"apps/www A": ["192.0.2.1"]}


async def test_another_type_gets_a_class_of_its_own(started: World) -> None:
    await apply(started, RFC2136)
    await apply(started, CLOUDFLARE)

    providers = {one["provider"]["name"] for one in specs(started, ZONE_CLASSES)}
    assert providers == {"cloudflare.dns.appthrust.io", "rfc2136.dns.appthrust.io"}
    assert started.records() == {"apps/www A": ["192.0.2.1"]}


async def test_missing_settings_are_named_and_nothing_is_made(started: World) -> None:
    await apply(started, {**RFC2136, "config": {"rfc2136-host": "ns1.example.org"}})

    (condition,) = started.api.read(DNS_PROVIDERS, ObjectKey("apps", "foo"))["status"]["conditions"]
    assert condition["reason"] == "InvalidSpec"
    assert condition["message"] == "without spec.zones, config needs rfc2136-tsig-keyname, rfc2136-zone"
    assert specs(started, RFC2136_IDENTITIES) == []


@pytest.mark.parametrize(
    ("host", "server"),
    [("ns.test.", "ns.test:5353"), ("2001:db8::1", "[2001:db8::1]:5353"), ("[2001:db8::1]", "[2001:db8::1]:5353")],
)
def test_host_and_port_become_a_server(host: str, server: str) -> None:
    assert server_of({"rfc2136-host": host, "rfc2136-port": "5353"}) == server


@pytest.fixture
def described(monkeypatch: pytest.MonkeyPatch) -> None:
    """Give the type cloudflare a required account, and a setting that chooses private zones."""
    settings = {"cloudflare-account-id": Setting(".+", "", is_required=True)}
    monkeypatch.setitem(DESCRIBED, "cloudflare", PipelineType(settings, visibility_key="visibility"))


@pytest.mark.usefixtures("described")
@pytest.mark.parametrize(("config", "suffix"), [({}, "-cloudflare"), ({"visibility": "private"}, "-private")])
async def test_an_identity_with_one_visibility_gets_one_class(
    started: World, config: dict[str, str], suffix: str
) -> None:
    await apply(started, {**CLOUDFLARE, "config": config})
    assert not started.api.keys(CLOUDFLARE_IDENTITIES)

    await apply(started, {**CLOUDFLARE, "config": {**config, "cloudflare-account-id": "b" * 32}})
    (key,) = started.api.keys(CLOUDFLARE_IDENTITIES)
    identity = started.api.read(CLOUDFLARE_IDENTITIES, key)
    started.put(CLOUDFLARE_IDENTITIES, {**identity, "status": {"zones": [{"id": "a" * 32, "name": "foo.example.org"}]}})
    await started.settle()

    assert key.name.endswith(suffix)
    assert [one for one in started.api.keys(ZONE_CLASSES) if one.namespace == "apps"] == [key]
    assert [zone["zoneClassRef"]["name"] for zone in specs(started, ZONES)] == [key.name]
    assert started.records() == {"apps/www A": ["192.0.2.1"]}
