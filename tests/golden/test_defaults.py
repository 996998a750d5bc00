"""All controllers take over the cluster of `defaults.py`, whose owner has or has not taken the upgrade steps."""

from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from e2e.suite.sources import balanced
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from tests.golden import defaults
from tests.golden.scenes import LEDGER_KINDS, PREPARED, UNTOUCHED, related_scenes
from tests.golden.whole_cluster import Cluster, open_cluster
from tests.sources_controller.world import INGRESSES

pytestmark = pytest.mark.slow

NEW = "192.0.2.2"
LONG_ENOUGH = timedelta(minutes=21)
"""Longer than each grace time, and than the time to a comparison."""


@pytest.fixture
def scene() -> str:
    return UNTOUCHED


@pytest.fixture
async def cluster(scene: str, tmp_path: Path) -> AsyncIterator[Cluster]:
    async with open_cluster(scene, tmp_path, related_scenes(scene)) as opened:
        for site in opened.world.sites.values():
            site.settings = replace(site.settings, cluster_name=defaults.CLUSTER_NAME)
            site.start()
        yield opened


@pytest.fixture
async def upgraded(cluster: Cluster) -> Cluster:
    """The cluster after the calls that the upgrade itself causes."""
    await cluster.work_after()
    await cluster.work_after()
    for site in cluster.world.sites.values():
        site.name_changes.clear()
    return cluster


@pytest.mark.parametrize("scene", [PREPARED])
async def test_after_the_upgrade_steps_no_change_call_is_made(cluster: Cluster) -> None:
    kinds = (RECORD_SETS, ZONES, *LEDGER_KINDS, CLUSTER_DNS_PROVIDERS)
    specs, verdicts, marks = cluster.read_specs(*kinds), cluster.read_verdicts(), cluster.read_marks()

    await cluster.work_after()
    await cluster.work_after(LONG_ENOUGH)

    assert cluster.world.changes() == {}
    assert all(site.calls.calls["page"] >= 2 for site in cluster.world.sites.values())
    assert cluster.read_specs(*kinds) == specs
    assert cluster.read_verdicts() == verdicts
    assert cluster.read_marks() == marks


async def test_without_the_steps_only_the_announced_changes_are_made(cluster: Cluster) -> None:
    verdicts, marks = cluster.read_verdicts(), cluster.read_marks()

    await cluster.work_after()
    await cluster.work_after(LONG_ENOUGH)

    assert cluster.list_changes() == [
        ("create", "old_shop.example.com", "A", ("192.0.2.1",)),
        ("edit", "short.example.org", "A", ("192.0.2.1",)),
    ]
    assert cluster.world.changes() == {"route53": ["submit"], "cloudflare": ["submit"]}
    ((proxied,),) = (change.after for change in cluster.world.sites["cloudflare"].name_changes)
    assert proxied.extra.proxied
    assert cluster.read_verdicts().items() >= verdicts.items()
    assert cluster.read_marks().keys() >= marks.keys()


async def test_each_record_of_a_pipeline_still_follows_its_ingress(upgraded: Cluster) -> None:
    for name in ("secure", "migrated", "payroll"):
        upgraded.sources.put(INGRESSES, {"metadata": {"namespace": "app", "name": name}, "status": balanced(NEW)})
    await upgraded.work_after()

    wildcards_of_certificates = ["*.example.org", "*.migrated.example"]
    in_the_private_zone_and_its_public_parent = ["payroll.int.example.com"] * 2
    hosts = ["secure.example.org", "secure.migrated.example"]
    names = [*wildcards_of_certificates, *in_the_private_zone_and_its_public_parent, *hosts]
    assert upgraded.list_changes() == [("edit", name, "A", (NEW,)) for name in names]


TEAM_RECORDS = {
    ObjectKey("app", "route53-by-hand"): ("by-hand.example.com", "AAAA", ("2001:db8::1",)),
    ObjectKey("app", "route53-legacy"): ("legacy.example.com", "A", ("203.0.113.1",)),
    ObjectKey("app", "route53-shared"): ("shared.example.com", "A", ("192.0.2.1",)),
    ObjectKey("other", "route53-shared"): ("shared.example.com", "AAAA", ("2001:db8::1",)),
}
"""What the teams have in the Zone without protection."""


async def test_teams_still_edit_and_delete_what_they_have_in_a_zone_without_protection(upgraded: Cluster) -> None:
    for key in TEAM_RECORDS:
        await upgraded.world.edit(RECORD_SETS, key, {"spec": {"ttl": 60}})
    await upgraded.work_after()

    edits = [("edit", *record) for record in TEAM_RECORDS.values()]
    assert upgraded.list_changes() == edits

    for key in (*TEAM_RECORDS, ObjectKey("other", "route53-taken")):
        await upgraded.world.api.delete(RECORD_SETS, key)
    await upgraded.work_after()

    deletions = [("delete", *record) for record in TEAM_RECORDS.values()]
    assert upgraded.list_changes() == deletions + edits


async def test_a_stored_conflict_no_longer_shows_a_team_the_strangers_address(cluster: Cluster) -> None:
    def read_status() -> str:
        return str(cluster.world.api.read(RECORD_SETS, ObjectKey("other", "route53-taken"))["status"])

    assert "203.0.113.1" in read_status()

    await cluster.work_after()

    assert "203.0.113.1" not in read_status()
    assert "ProviderConflict" in read_status()


async def test_the_stored_page_of_receipts_is_still_kept_up(upgraded: Cluster) -> None:
    upgraded.sources.put(INGRESSES, {"metadata": {"namespace": "app", "name": "rebuilt"}, "status": balanced(NEW)})
    await upgraded.work_after()
    await upgraded.work_after(timedelta(minutes=2))

    page, host = upgraded.list_changes()
    assert host == ("edit", "www.rebuildable.example", "A", (NEW,))
    assert (page[0], page[1].startswith(defaults.RECEIPTS)) == ("edit", True)
