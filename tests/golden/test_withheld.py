"""All controllers take over the cluster of `withheld.py`: its exceptions, its waiting records and its probes."""

from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path

import pytest

from e2e.suite.sources import balanced
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from tests.golden.cluster import claim
from tests.golden.everyday import LIVE, make_ingress
from tests.golden.scenes import LEDGER_KINDS, WITHHELD, related_scenes
from tests.golden.whole_cluster import Cluster, open_cluster
from tests.golden.withheld import ADDRESS, DEPENDENT, MIGRATED, PRIVATE, REFUSED, WAITS
from tests.sources_controller.world import INGRESSES

pytestmark = pytest.mark.slow

NEW = "192.0.2.2"
LONG_ENOUGH = timedelta(minutes=61)
"""Longer than each grace time, the time to a comparison, and the deletion delay."""


@pytest.fixture
def moment() -> str:
    return "switched"


@pytest.fixture
async def cluster(moment: str, tmp_path: Path) -> AsyncIterator[Cluster]:
    async with open_cluster(WITHHELD[moment], tmp_path, related_scenes(WITHHELD[moment])) as opened:
        yield opened


async def settle(cluster: Cluster) -> None:
    await cluster.work_after()
    await cluster.work_after()


async def change_addresses(cluster: Cluster, *ingresses: str) -> None:
    """Forget the calls so far, and give these Ingresses a new address."""
    for site in cluster.world.sites.values():
        site.sent.clear()
    for name in ingresses:
        cluster.sources.put(INGRESSES, {"metadata": {"namespace": "app", "name": name}, "status": balanced(NEW)})
    await settle(cluster)


@pytest.mark.parametrize("moment", ["preview", "switched"])
async def test_nothing_is_sent_and_nothing_is_lost(cluster: Cluster) -> None:
    kinds = (RECORD_SETS, ZONES, *LEDGER_KINDS, CLUSTER_DNS_PROVIDERS)
    specs, verdicts, marks = cluster.read_specs(*kinds), cluster.read_verdicts(), cluster.read_marks()

    await cluster.work_after()
    await cluster.work_after(LONG_ENOUGH)

    assert cluster.world.changes() == {}
    assert all(site.calls.calls["page"] >= 2 for site in cluster.world.sites.values())
    assert cluster.read_specs(*kinds) == specs
    assert cluster.read_verdicts() == verdicts
    assert cluster.read_marks() == marks


async def test_excepted_names_stay_refused_except_for_their_owner(cluster: Cluster) -> None:
    for name, host in (("www", "www.example.com"), ("second-vpn", f"vpn.{MIGRATED}")):
        cluster.sources.put(INGRESSES, make_ingress(name, host) | {"status": balanced(NEW)})
    record_set = claim("mail", namespace="other")
    record_set["spec"]["zoneRef"] = {"namespace": "dns", "name": "route53"}
    await cluster.world.api.create(RECORD_SETS, "other", record_set)
    await settle(cluster)

    refused = [key for key, (accepted, _) in cluster.read_verdicts().items() if accepted == REFUSED]
    names = sorted((key.namespace, cluster.world.record_set(key).spec.name) for key in refused)
    assert names == [("app", "mail"), ("app", "vpn"), ("other", "mail"), ("other", "www")]
    assert cluster.list_changes() == [("create", "www.example.com", "A", (NEW,))]


async def test_records_still_wait_for_dependent_names_until_the_owner_confirms(cluster: Cluster) -> None:
    target, below_host = (ObjectKey("app", f"route53-{name}") for name in DEPENDENT)
    (token,) = cluster.list_adoption_tokens(target)
    await cluster.work_after()
    await cluster.work_after(LONG_ENOUGH)
    assert [cluster.read_verdicts()[key][1] for key in (target, below_host)] == [WAITS, WAITS]

    confirmation = {"metadata": {"annotations": {"dns.appthrust.io/confirm-adoptions": token}}}
    await cluster.world.edit(ZONES, ObjectKey("dns", "route53"), confirmation)
    await settle(cluster)

    assert cluster.list_changes() == [("create", "mx.apps.example.com", "A", (ADDRESS,))]
    assert [cluster.read_verdicts()[key][1] for key in (target, below_host)] == [LIVE, WAITS]


@pytest.mark.parametrize("moment", ["preview"])
async def test_after_the_switch_only_the_marked_private_name_stays_public(cluster: Cluster) -> None:
    await cluster.world.edit(CLUSTER_DNS_PROVIDERS, ObjectKey("", "split"), {"spec": {"preview": None}})
    await settle(cluster)
    assert cluster.list_sent()["route53-public"] == ["secure"]

    await change_addresses(cluster, "payroll", "wiki", "crm")

    assert cluster.list_sent() == {"route53-public": ["payroll"], "route53-private": ["crm", "payroll", "wiki"]}


@pytest.mark.parametrize(
    ("moment", "public"),
    [("searching", ["hr", "payroll"]), ("ended", ["payroll"])],
    ids=["searching", "ended"],
)
async def test_unanswered_probes_change_no_public_record_and_keep_their_own(
    cluster: Cluster, public: list[str]
) -> None:
    marks = cluster.read_marks()

    await settle(cluster)
    await cluster.work_after(LONG_ENOUGH)

    assert cluster.list_sent() == {"route53-private": ["hr"]}  # the release had not yet sent it
    assert cluster.list_changes() == [("create", f"hr.{PRIVATE}", "A", (ADDRESS,))]
    assert cluster.read_marks().items() >= marks.items()

    await change_addresses(cluster, "payroll", "wiki", "crm", "hr")

    assert cluster.list_sent() == {"route53-public": public, "route53-private": ["crm", "hr", "payroll", "wiki"]}
