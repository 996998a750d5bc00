# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Green replaces blue with the real `kubectl dns activate`, while every name is queried each second."""

from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

import pytest

from e2e.acme import objects
from e2e.acme.site import prepared
from e2e.active_passive.accounts import BIND, PROVIDERS
from e2e.active_passive.answers import PAUSE, Question, await_answers, watch
from e2e.active_passive.clusters import Cluster, Pair, controller_of
from e2e.active_passive.repository import GROUP
from e2e.active_passive.site import ADDRESSES, PASSIVE, PROGRAMMED, Site, await_all, uninstall
from e2e.claims import DNS
from e2e.emulators.route53.faults import Fault, FaultKind
from e2e.followers.site import key_of, with_spec
from e2e.gitops.health import HEALTHY, by_argocd, by_flux
from e2e.pages import commands, pasted
from e2e.polling import eventually
from e2e.stack import ROUTE53
from libdnsapi.api.names import LIST_UNMANAGED_ANNOTATION

GUIDE = Path(__file__).parents[2] / "docs" / "how-to" / "replace-a-cluster.md"


def open_site(name: str, pair: Pair, providers: Sequence[str], *, with_children: bool = False) -> Site:
    site = Site(name, pair, providers, with_children=with_children)
    site.publish()
    site.join()
    return site


@contextmanager
def expect_turns(site: Site, *turns: Cluster) -> Iterator[None]:
    """Fail unless the hosts lead to these clusters in turn, and all other answers stay."""
    with watch([*site.hosts, *site.constants]) as seen:
        yield
    for question in site.hosts:
        assert seen[question] == [ADDRESSES[cluster.name] for cluster in turns], question
    for question in site.constants:
        assert len(seen[question]) == 1, (question, seen[question])
        assert seen[question] != [""], question


@contextmanager
def expect_no_write(site: Site) -> Iterator[None]:
    before = site.count_writes()
    assert all(before.values())
    yield
    assert site.count_writes() == before


def follow_guide(site: Site, lines: Sequence[str]) -> None:
    for cluster in site.pair:
        site.patch_zones(cluster, {"metadata": {"annotations": {LIST_UNMANAGED_ANNOTATION: "true"}}})
    for line in lines:
        cluster = next(cluster for cluster in site.pair if line.endswith(f"--context {cluster.name}"))
        command = line.replace("--namespace shop", f"--namespace {site.name}")
        # The equal rows, each name that differs, and the switch have a question.
        done = cluster.shell.answering(command, *"y" * (2 * len(site.hosts) + 2))
        assert done.returncode == 0, f"{line}\n{done.stdout}"
        if " activate " in line:
            site.await_role(cluster, cluster)
            await_answers(dict.fromkeys(site.hosts, ADDRESSES[cluster.name]))


def await_health(site: Site, cluster: Cluster) -> None:
    await_all(
        lambda: [*cluster.kube.list(DNS, "Zone", site.name), *site.list_records(cluster)],
        lambda found: by_flux(found) == by_argocd(found) == HEALTHY,
    )


@pytest.mark.parametrize(
    ("name", "providers"), [("bind", [BIND]), pytest.param("five", PROVIDERS, marks=pytest.mark.repetition)]
)
def test_joining_three_switches_and_an_uninstall_cost_no_answer(
    pair: Pair, name: str, providers: Sequence[str]
) -> None:
    blue, green = pair
    site = Site(name, pair, providers, with_children=True)
    site.publish()

    with expect_turns(site, blue, green, blue, green):
        with expect_no_write(site):
            site.join()
            for cluster in pair:
                site.compare(cluster)
                await_health(site, cluster)

        lines = [line for line in pasted(GUIDE) if line.startswith("kubectl dns ")]
        retirement = commands(GUIDE, "6. Retire the old cluster")
        follow_guide(site, [line for line in lines if line not in retirement])
        site.switch(green)  # nobody tells blue, so it still believes that it is active

        with expect_no_write(site):
            follow_guide(site, retirement)
            uninstall(blue)
            site.compare(green)
    site.await_role(green, green)


@pytest.mark.nightly("It starts two or three clusters.")
def test_a_controller_that_slept_through_the_switch_sends_none_of_its_edits_and_deletions(pair: Pair) -> None:
    blue, green = pair
    site = open_site("asleep", pair, PROVIDERS)
    for cluster in pair:  # with equal content, no condition of a write protects the record
        site.expose(cluster, "docs", "203.0.113.1")
    site.patch_zones(blue, {"spec": {"protection": None}})
    site.await_records(blue, PROGRAMMED)

    def count_pending() -> tuple[int, int]:
        items = [item for unit in blue.kube.list(DNS, "ZoneUnit", site.name) for item in unit["spec"]["recordSets"]]
        edits = sum(item["mx"]["records"][0]["preference"] == 20 for item in items if "mx" in item)
        return edits, sum(item.get("deletionRequested", False) for item in items)

    with expect_turns(site, blue, green), watch(domain.question("docs") for domain in site.domains) as docs:
        with blue.suspend([controller_of(provider) for provider in PROVIDERS]):
            for domain in site.domains:
                blue.kube.apply(domain.build_mx(20))
                blue.kube.delete(*objects.address(domain.build_ingress("docs")))
            site.switch(green)
            eventually(count_pending, lambda counts: counts == (5, 5), pause=PAUSE, what="pending changes")
            before = site.count_writes()
        eventually(count_pending, lambda counts: counts == (5, 0), pause=PAUSE, what="the end of the deletions")
        site.await_role(blue, green)

    assert site.count_writes() == before
    assert list(docs.values()) == [["203.0.113.1"]] * 5


@pytest.mark.nightly("It starts two or three clusters.")
def test_a_dual_stack_name_becomes_ipv4_only_and_a_cname_becomes_an_address(pair: Pair) -> None:
    """Azure is left out: it changes a type with two calls, and the name has no answer between them."""
    blue, green = pair
    old, new = ADDRESSES.values()
    site = open_site("types", pair, [provider for provider in PROVIDERS if provider != "azure"])
    site.expose(blue, "dual", old, "2001:db8::1")
    site.expose(blue, "cdn", "blue.example.net")
    site.await_records(blue, PROGRAMMED)
    for host in ("dual", "cdn"):
        site.expose(green, host, new)
    site.await_records(green, PASSIVE)
    wanted: dict[Question, list[str]] = {}
    for domain in site.domains:
        wanted[domain.question("dual")] = [old, new]
        wanted[domain.question("dual", "AAAA")] = ["2001:db8::1", ""]
        wanted[domain.question("cdn")] = ["blue.example.net.", new]

    with expect_turns(site, blue, green), watch(wanted) as seen:
        site.switch(green, "--replace-other-types")
        site.compare(blue)
        site.await_role(blue, green)

    assert seen == wanted


@pytest.mark.nightly("It starts two or three clusters.")
def test_a_commit_that_reaches_the_clusters_at_different_times_changes_its_record_once(pair: Pair) -> None:
    """Comparisons stand for the minutes in between, because nothing else happens in them."""
    blue, green = pair
    site = open_site("commit", pair, [BIND])
    (domain,), (mx,) = site.domains, site.constants
    serial = domain.account.count_writes()["serial"]

    with watch([mx, *site.hosts]) as seen:
        for cluster, preference, published in ((blue, 20, 20), (green, 20, 20), (green, 30, 20), (blue, 30, 30)):
            cluster.kube.apply(domain.build_mx(preference))
            site.await_role(cluster, blue)
            for comparing in (green, blue):
                site.compare(comparing)
            assert mx.ask() == f"{published} mail.example.net."

    assert list(seen.values()) == [[f"{number} mail.example.net." for number in (10, 20, 30)], [ADDRESSES[blue.name]]]
    assert domain.account.count_writes() == {"serial": serial + 2}


@pytest.mark.nightly("It starts two or three clusters.")
@pytest.mark.parametrize(
    ("step", "call", "kind"),
    [
        ("confirmed", 1, "timeout-before"),
        ("record-replaced", 1, "timeout-after-apply"),
        ("role-stored", 2, "timeout-before"),
        ("taken-over", 2, "timeout-after-apply"),
    ],
)
def test_an_activation_goes_on_after_a_crash(pair: Pair, step: str, call: int, kind: FaultKind) -> None:
    """Route 53 holds a call, so that the controller dies exactly there."""
    blue, green = pair
    site, emulator = open_site(step, pair, ["route53"]), green.stack.emulator
    (domain,), start = site.domains, emulator.journal()[-1].sequence
    command = green.preview_activation(f"{site.name}/{domain.name}")
    emulator.arm(Fault(action="ChangeResourceRecordSets", kind=kind, nth=call))

    with expect_turns(site, blue, green), ThreadPoolExecutor(1) as beside:
        activation = beside.submit(green.shell.run, command)
        eventually(lambda: kind in [entry.outcome for entry in emulator.journal(start)], what="the held call")
        green.stack.kill(ROUTE53)
        green.add(ROUTE53)
        activation.result()
        site.compare(blue)
        for cluster in pair:
            site.await_role(cluster, green)

    assert domain.question("_dnsapi-active-prod", "TXT").ask().endswith(' turn=2 name=green"')
    site.expose(green, "www", "198.51.100.21")  # only an owner can edit
    await_answers(dict.fromkeys(site.hosts, "198.51.100.21"))


@pytest.mark.nightly("It starts two or three clusters.")
def test_pebble_issues_a_certificate_to_the_passive_cluster(pair: Pair) -> None:
    """It comes last, because it leaves green with the solver in place of the sources."""
    (zone,), (certificate,) = objects.example("Zone"), objects.example("Certificate")
    repository = [*objects.example("Namespace", "Route53Identity", "ZoneClass"), with_spec(zone, activePassive=GROUP)]
    port = pair.green.stack.emulator.dns_port

    def read_role(cluster: Cluster) -> str:
        return str(cluster.kube.get(*key_of(zone))["status"]["activePassive"]["role"])

    pair.blue.kube.apply_all(repository, manager="git")
    eventually(lambda: read_role(pair.blue) == "Active", what="an active cluster")
    pair.green.kube.apply_all(repository, manager="git")

    with prepared(pair.green.stack, port) as site:
        site.cert_manager.request(certificate)
        site.await_issued(certificate)
        site.await_clean(certificate["spec"]["dnsNames"][0])

    assert [read_role(cluster) for cluster in pair] == ["Active", "Passive"]
