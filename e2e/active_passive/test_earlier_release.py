# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""A cluster of 0.7.0, which knows no receipts, shares a zone with one that writes them."""

from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from e2e import releases
from e2e.active_passive.accounts import build_values
from e2e.active_passive.answers import PAUSE, await_answers, watch
from e2e.active_passive.clusters import BLUE, GREEN, Cluster, Pair, run_beside, write_kubeconfig
from e2e.active_passive.lab import ask_for_page
from e2e.active_passive.repository import GROUP
from e2e.active_passive.site import ADDRESSES, Site
from e2e.claims import DNS
from e2e.followers.site import key_of, with_spec
from e2e.polling import eventually
from e2e.stack import ROUTE53
from e2e.suite import manifests

EDITED = "203.0.113.4"


@pytest.fixture
def mixed(tmp_path: Path) -> Iterator[Pair]:
    """Yield a blue cluster of 0.7.0, and a green one of today."""
    with releases.stack_of(releases.SEVENTH, tmp_path) as stack:
        blue = Cluster(BLUE, stack)
        blue.restart(ROUTE53, BLUE)
        values = build_values(["route53"]) | {"global": {"clusterName": GREEN}}
        with closing(blue.kube), run_beside(blue, GREEN, values) as green:
            pair = Pair(blue, green)
            write_kubeconfig(pair)
            yield pair


@pytest.mark.repetition
def test_a_cluster_of_0_7_0_keeps_its_role_and_leaves_the_pages_alone(mixed: Pair) -> None:
    blue, green = mixed
    site = Site("mixed", mixed, ["route53"])
    (domain,), (www,) = site.domains, site.hosts
    for cluster, field in ((blue, GROUP), (green, GROUP | {"activation": "Automatic"})):
        zone = with_spec(domain.build_zone(), activePassive=field)
        namespaces = [manifests.namespace(site.name), manifests.namespace(site.team, manifests.TEAM_LABEL)]
        cluster.kube.apply_all([*namespaces, *domain.account.platform, zone])
        cluster.kube.apply_all([domain.build_mx(), domain.build_address("www", ADDRESSES[cluster.name])])
        site.await_role(cluster, blue)

    def restart_and_compare(active: Cluster) -> None:
        """After a restart, the old release decides by what it reads alone."""
        before = site.count_writes()
        blue.restart(ROUTE53, BLUE)
        site.compare(blue)
        site.await_role(blue, active)
        assert site.count_writes() == before

    with watch([www]) as seen:
        site.switch(green)
        page = eventually(lambda: ask_for_page(domain, GROUP["group"]), pause=PAUSE, what="a page of receipts")
        with green.suspend([ROUTE53]):  # it would repair the page
            restart_and_compare(green)

            site.switch(blue)
            blue.kube.apply(domain.build_address("www", EDITED))
            await_answers({www: EDITED})
            site.await_role(blue, blue)
            restart_and_compare(blue)
            assert ask_for_page(domain, GROUP["group"]) == page

        site.compare(green)
        site.await_role(green, blue)

    assert seen[www] == [ADDRESSES[BLUE], ADDRESSES[GREEN], ADDRESSES[BLUE], EDITED]
    assert ask_for_page(domain, GROUP["group"]) == page
    status = blue.kube.get(*key_of(domain.build_zone()))["status"]
    assert status.get("unmanagedRecordSets", 0) == 0
    assert "otherGroup" not in status["activePassive"]
    assert "_dnsapi-active" not in str(blue.kube.list(DNS, "ZoneInventory", site.name))
