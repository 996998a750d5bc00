"""Which zones and names a pipeline serves by ids and regular expressions, and what it says of the others."""

from typing import Any

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import ClusterDNSProvider, short_hash
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.route53.identity import ROUTE53_IDENTITIES, HostedZoneDiscovery
from libdnsapi.api.source_metadata.names import PIPELINE_LABEL
from libdnsapi.sources.pipelines.building import pipeline_of
from libdnsapi.sources.pipelines.regex_filter import RegexFilter
from libdnsapi.sources.pipelines.zone_filter import admits_domain
from libdnsapi.sources.pipelines.zone_ids import ZoneIDFilter
from libdnsapi.testing.faults import Fault, refused
from tests.libdnsapi.sources.pipelines.accounts.managed import SPEC
from tests.libdnsapi.sources.pipelines.deployments import names, ready, warnings
from tests.libdnsapi.sources.pipelines.filters import PUBLIC, listed, pipeline, started
from tests.sources_controller.services import service
from tests.sources_controller.world import SERVICES, World


@pytest.mark.parametrize(
    ("include", "exclude", "name", "admitted"),
    [
        ("example", None, "a.example.com", True),
        ("^example", None, "a.example.com", False),
        (r"\.com$", r"^staging\.", "staging.example.com", False),
        (None, r"^staging\.", "a.staging.example.com", True),
        (r"^([\w-]+\.)*example\.com$", None, "*.example.com", False),
        ("^bücher", None, "xn--bcher-kva.example.com", True),
        ("^xn--", None, "xn--99999999999.example.com", True),
    ],
)
def test_an_expression_is_searched_in_the_name(
    include: str | None, exclude: str | None, name: str, admitted: bool
) -> None:
    assert RegexFilter(include, exclude).admits(name) is admitted


@pytest.mark.parametrize(
    ("entry", "document", "admitted"),
    [
        ("Z123", {"hostedZoneId": "Z123"}, True),
        ("/hostedzone/Z123", {"hostedZoneID": "Z123"}, True),
        ("23", {"hostedZoneId": "Z123"}, True),
        ("Z12", {"hostedZoneId": "Z123"}, False),
        ("abc", {"zoneID": "abc"}, True),
        ("abc", {"zone": {"id": "abc"}}, True),
        ("None", None, False),
    ],
)
def test_a_zone_passes_by_the_end_of_its_id(entry: str, document: JsonObject | None, admitted: bool) -> None:
    assert ZoneIDFilter((entry,)).admits(document) is admitted


@pytest.mark.parametrize(
    ("spec", "admitted"),
    [
        ({"type": "aws"}, False),
        ({"type": "aws", "zoneIDFilter": ["Z1"]}, False),
        ({"type": "aws", "config": {"aws-zone-match-parent": "true"}}, True),
        ({"type": "cloudflare"}, False),
        ({"type": "cloudflare", "zoneIDFilter": ["abc"]}, True),
        ({"type": "rfc2136"}, True),
    ],
)
def test_an_expression_must_match_the_zones_that_are_listed(spec: dict[str, Any], admitted: bool) -> None:
    body = {**spec, "domainFilter": {"regexInclude": "^www"}}
    source = ClusterDNSProvider.model_validate({"metadata": {"name": "x"}, "spec": body})

    assert admits_domain(source, pipeline_of(source, (), {}, "infra"), "example.com") is admitted


@pytest.mark.parametrize(
    ("spec", "zones", "published", "names_private"),
    [
        ({}, 2, {"com", "staging", "org"}, True),
        ({"config": {**SPEC["config"], "aws-zone-type": "public"}}, 2, {"com", "staging", "org"}, False),
        ({"zoneIDFilter": ["/hostedzone/ZCOM"]}, 1, {"com", "staging"}, False),
        ({"zoneIDFilter": ["ZINSIDE"]}, 0, set(), True),
        ({"domainFilter": {"include": ["example.org"]}}, 1, {"org"}, False),
        ({"domainFilter": {"regexInclude": r"\.com$", "regexExclude": "^staging"}}, 1, {"com"}, True),
        ({"domainFilter": {"regexInclude": r"^com\."}}, 0, set(), False),
    ],
)
async def test_a_managed_pipeline_uses_the_zones_that_match_and_names_the_private_ones(
    world: World, spec: dict[str, Any], zones: int, published: set[str], names_private: bool
) -> None:
    await started(world, **spec)
    await listed(world)

    assert len([key for key in world.api.keys(ZONES) if key.namespace == "infra"]) == zones
    assert names(world) == published
    assert ("get no updates: example.com (ZINSIDE)" in ready(world)["message"]) is names_private


@pytest.mark.parametrize(("setting", "published"), [("true", {"staging"}), ("false", set())])
async def test_a_zone_above_the_domains_is_used_only_on_request(
    world: World, setting: str, published: set[str]
) -> None:
    config = {**SPEC["config"], "aws-zone-match-parent": setting}
    await started(world, domainFilter={"include": ["staging.example.com"]})
    pipeline(world, config=config, domainFilter={"include": ["staging.example.com"]})
    await world.settle()
    (key,) = world.api.keys(ROUTE53_IDENTITIES)
    discovery = HostedZoneDiscovery.model_validate(world.api.read(ROUTE53_IDENTITIES, key)["spec"]["zoneDiscovery"])
    await listed(world, [zone for zone in PUBLIC if discovery.includes(zone["name"])])

    assert names(world) == published
    assert len([key for key in world.api.keys(ZONES) if key.namespace == "infra"]) == len(published)


@pytest.mark.parametrize("spec", [{"zoneIDFilter": ["ZORG"]}, {"domainFilter": {"regexExclude": r"^example\.com$"}}])
async def test_records_in_a_zone_that_is_left_out_later_stay_as_they_are(world: World, spec: dict[str, Any]) -> None:
    await started(world)
    await listed(world)

    pipeline(world, **spec)
    await world.settle()
    world.put(SERVICES, service({"hostname": "com.example.com,org.example.org"}, {"ip": "192.0.2.8"}))
    await world.settle()

    assert world.records() == {
        "apps/com A": ["192.0.2.7"],
        "apps/staging A": ["192.0.2.7"],
        "apps/org A": ["192.0.2.8"],
    }


@pytest.mark.parametrize(
    ("domains", "reason"), [({"include": ["example.com", "example.org"]}, "ZoneNotFound"), ({}, "NoPipeline")]
)
async def test_a_first_start_warns_only_about_names_whose_zone_the_provider_does_not_have(
    world: World, domains: dict[str, Any], reason: str
) -> None:
    await started(world, domainFilter=domains)
    await world.settle(12)
    assert warnings(world) == []

    await listed(world, PUBLIC[:1])
    await world.settle(12)
    assert warnings(world) == [reason]
    assert "org.example.org" in world.notes()


async def test_a_pipeline_that_shares_the_zones_of_a_starting_one_waits_with_it(world: World) -> None:
    zones = {"selector": {"matchLabels": {PIPELINE_LABEL: short_hash("ClusterDNSProvider/main")}}}
    domains = {"include": ["example.com", "example.org"]}
    world.cluster_provider("second", "", zones=zones, domainFilter=domains, sources=["service"])
    await started(world, domainFilter=domains, sources=["ingress"])
    await world.settle(12)
    await listed(world)

    assert names(world) == {"com", "staging", "org"}
    assert warnings(world) == []


async def test_a_pipeline_that_cannot_start_does_not_keep_its_warnings_back(world: World) -> None:
    world.api.fail(Fault(verb="create", resource=ROUTE53_IDENTITIES, error=refused(403, "Forbidden", "no"), times=100))
    await started(world, domainFilter={"include": ["example.com", "example.org"]})
    await world.settle(12)

    assert set(warnings(world)) == {"ZoneNotFound"}


async def test_a_zone_that_is_applied_just_after_its_pipeline_causes_no_warning(world: World) -> None:
    world.cluster_provider("main", "example-org", domainFilter={"include": ["example.org"]})
    world.put(SERVICES, service({"hostname": "org.example.org"}))
    await world.start()
    world.zone("example.org")
    await world.settle(12)

    assert names(world) == {"org"}
    assert warnings(world) == []
