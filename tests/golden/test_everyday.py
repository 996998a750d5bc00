"""All controllers take over the cluster of `everyday.py`: the output of `init`, a quota, both roles and inventories."""

from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from e2e.repetitions import repeated
from e2e.suite.sources import balanced
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zoneinventory import ZONE_INVENTORIES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from tests.golden import everyday
from tests.golden.scenes import (
    EVERYDAY,
    EVERYDAY_AT_LEVEL_2,
    EVERYDAY_AT_LEVEL_3,
    GUARD,
    LAST_EVERYDAY,
    LEDGER_KINDS,
    WAITING,
)
from tests.golden.whole_cluster import Cluster, open_cluster
from tests.sources_controller.world import INGRESSES

pytestmark = pytest.mark.slow

TEAMS = everyday.Teams.name()
ACTIVE = everyday.Active.name()
PASSIVE = everyday.Passive.name()
THE_MX = {"cloudflare": ["example"]}
"""The one change after an upgrade from level 2: the MX that a DNSEndpoint asks for beside the CNAME of the apex."""
AFTER_LEVEL_2 = [scene for scene in EVERYDAY if scene != EVERYDAY_AT_LEVEL_2]
SENT_AT_FIRST = {scene: {} for scene in EVERYDAY} | {EVERYDAY_AT_LEVEL_2: THE_MX}

at_level_2 = pytest.mark.parametrize("scene", [EVERYDAY_AT_LEVEL_2])
at_level_3 = pytest.mark.parametrize("scene", [EVERYDAY_AT_LEVEL_3])


@pytest.fixture(params=repeated(EVERYDAY, first=[LAST_EVERYDAY]))
def scene(request: pytest.FixtureRequest) -> str:
    return request.param


@pytest.fixture
async def cluster(scene: str, tmp_path: Path) -> AsyncIterator[Cluster]:
    async with open_cluster(scene, tmp_path, everyday.SPECS) as opened:
        yield opened


@pytest.mark.parametrize("scene", repeated(AFTER_LEVEL_2, first=[LAST_EVERYDAY]))
async def test_stored_pipelines_publish_exactly_what_they_did_and_nothing_is_sent(cluster: Cluster) -> None:
    kinds = (RECORD_SETS, *LEDGER_KINDS, CLUSTER_DNS_PROVIDERS)
    specs = cluster.read_specs(*kinds)
    verdicts, marks = cluster.read_verdicts(), cluster.read_marks()
    assert everyday.PUBLISHED_AT_LEVEL_3.items() <= cluster.sources.records().items()

    await cluster.work_after()
    await cluster.work_after(timedelta(minutes=21))  # longer than each grace time, and than the time to a comparison

    assert cluster.world.changes() == {}
    assert all(site.calls.calls["page"] >= 2 for site in cluster.world.sites.values())
    assert cluster.read_specs(*kinds) == specs
    assert cluster.read_verdicts() == verdicts
    assert cluster.read_marks() == marks
    assert not [plural for _, plural in cluster.world.api.writes() if plural == ZONE_INVENTORIES.plural]


@at_level_2
async def test_a_pipeline_of_level_2_adds_only_the_mx_beside_the_cname(cluster: Cluster) -> None:
    records, marks = cluster.sources.records(), cluster.read_marks()
    assert everyday.PUBLISHED_AT_LEVEL_2.items() <= records.items()

    await cluster.work_after()
    await cluster.work_after(timedelta(minutes=21))

    assert cluster.world.changes() == {"cloudflare": ["submit"]}
    assert cluster.list_changes() == [("create", "example.org", "MX", ("10 mail.example.org",))]
    assert cluster.read_marks().items() > marks.items()
    assert cluster.sources.records() == records | {"app/@ MX": everyday.PUBLISHED_AT_LEVEL_3["app/@ MX"]}


@at_level_2
async def test_the_wildcard_of_a_certificate_still_follows_its_ingress(cluster: Cluster) -> None:
    await cluster.work_after()

    cluster.sources.put(
        INGRESSES, {"metadata": {"namespace": "app", "name": "secure"}, "status": balanced("192.0.2.2")}
    )
    await cluster.work_after()

    assert cluster.list_sent() == THE_MX | {"route53": ["*", "secure"]}
    assert cluster.sources.records()["app/* A"] == ["192.0.2.2"]


@at_level_2
async def test_a_stored_pipeline_publishes_no_wildcard_of_a_new_certificate(cluster: Cluster) -> None:
    await cluster.work_after()

    ingress = everyday.make_secure_ingress("eu.example.com")
    ingress["metadata"]["name"] = "europe"
    cluster.sources.put(INGRESSES, ingress | {"status": balanced("192.0.2.3")})
    await cluster.work_after()

    assert cluster.list_sent() == THE_MX | {"route53": ["secure"]}
    assert "app/*.eu A" not in cluster.sources.records()


@at_level_3
async def test_a_record_that_was_published_beside_a_strangers_still_takes_edits(cluster: Cluster) -> None:
    await cluster.work_after()

    key = ObjectKey("app", f"route53-{everyday.BESIDE_STRANGER}")
    await cluster.world.edit(RECORD_SETS, key, {"spec": {"aaaa": {"addresses": ["2001:db8::2"]}}})
    await cluster.work_after()

    assert cluster.list_sent() == {"route53": [everyday.BESIDE_STRANGER]}
    assert cluster.read_verdicts()[key] == ("True/Accepted", everyday.LIVE)


async def test_a_waiting_deletion_fills_the_quota_until_its_stored_deadline(cluster: Cluster, scene: str) -> None:
    await cluster.work_after(timedelta(hours=23))
    assert cluster.list_sent() == SENT_AT_FIRST[scene]

    await cluster.work_after(timedelta(hours=1))
    await cluster.work_after()

    assert cluster.list_sent() == SENT_AT_FIRST[scene] | {TEAMS: [WAITING, "queued"]}


async def test_records_that_the_release_marked_as_disposable_start_no_hold(cluster: Cluster, scene: str) -> None:
    site = cluster.world.sites[TEAMS]
    site.settings = replace(site.settings, **GUARD)
    site.start()
    await cluster.work_after()

    for name in ("queued", *everyday.PREVIEWS):
        await cluster.world.api.delete(RECORD_SETS, ObjectKey("app", f"{TEAMS}-{name}"))
    await cluster.work_after()
    await cluster.work_after(timedelta(hours=24))

    assert cluster.list_sent() == SENT_AT_FIRST[scene] | {TEAMS: [WAITING, *everyday.PREVIEWS]}


async def test_only_the_active_zone_publishes_an_edit(cluster: Cluster, scene: str) -> None:
    for site in (ACTIVE, PASSIVE):
        await cluster.world.edit(RECORD_SETS, ObjectKey("app", f"{site}-www"), {"spec": {"ttl": 120}})
    await cluster.work_after()

    assert cluster.list_sent() == SENT_AT_FIRST[scene] | {ACTIVE: ["www"]}
    assert cluster.world.zone_of(ACTIVE).status.active_passive.role == "Active"
    assert cluster.world.zone_of(PASSIVE).status.active_passive.role == "Passive"


async def test_a_stored_inventory_loses_a_record_that_is_adopted(cluster: Cluster, scene: str) -> None:
    def list_unmanaged() -> list[str]:
        pages = cluster.read_specs(ZONE_INVENTORIES).values()
        return [record["name"] for page in pages for record in page["recordSets"]]

    others = list_unmanaged()
    others.remove("legacy.example.com")
    spec = {
        "zoneRef": {"name": "route53"},
        "provider": {"name": "route53.dns.appthrust.io", "version": "v1alpha1"},
        "name": "legacy",
        "type": "A",
        "ttl": 300,
        "a": {"addresses": ["203.0.113.1"]},
        "adoption": {"enabled": True},
    }

    await cluster.world.api.create(RECORD_SETS, "dns", {"metadata": {"name": "legacy"}, "spec": spec})
    await cluster.work_after()

    assert list_unmanaged() == others
    assert cluster.list_sent() == SENT_AT_FIRST[scene]
