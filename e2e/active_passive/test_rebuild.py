# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""With `activation: Automatic`, green takes the names of the lost blue, while every name is queried each second."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, ExitStack, contextmanager
from dataclasses import replace

import pytest

from e2e.active_passive.accounts import BIND, PROVIDERS, build_values, find_hosted_zone
from e2e.active_passive.answers import PAUSE, await_answers, watch
from e2e.active_passive.clusters import Cluster, Pair, controller_of, run_beside, run_pair
from e2e.active_passive.lab import Lab
from e2e.active_passive.repository import Domain
from e2e.active_passive.site import PASSIVE
from e2e.claims import DNS
from e2e.emulators.route53.faults import Fault, FaultKind
from e2e.polling import eventually
from e2e.stack import ROUTE53
from e2e.suite import manifests
from libdnsapi.api.status.active_passive import REPLACED_ANNOTATION

OLD, NEW, THIRD = "192.0.2.10", "198.51.100.20", "198.51.100.30"
FIXED, BY_HAND, RIVAL, EDITED = "203.0.113.1", "203.0.113.2", "203.0.113.3", "203.0.113.4"
OLD_IPV6, BALANCER, MAIL = "2001:db8::1", "balancer.example.net", "10 mail.example.net."
CONFLICT = "False/ProviderConflict"
ONE_NAME = {"global": {"clusterName": "lab"}}
CRASHES: dict[str, tuple[str, FaultKind]] = {
    "before-role": ("role", "timeout-before"),
    "after-role": ("role", "timeout-after-apply"),
    "before-takeover": ("takeover", "timeout-before"),
    "after-takeover": ("takeover", "timeout-after-apply"),
    "before-receipts": ("receipts", "timeout-before"),
    "after-receipts": ("receipts", "timeout-after-apply"),
}


def run_namesakes(folders: pytest.TempPathFactory) -> AbstractContextManager[Pair]:
    """Run two new clusters with one name. Once blue is replaced, no further Zone makes itself active there."""
    return run_pair(folders.mktemp("namesakes"), print, build_values(PROVIDERS) | ONE_NAME)


@pytest.fixture
def namesakes(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Pair]:
    with run_namesakes(tmp_path_factory) as running:
        yield running


@contextmanager
def expect_answers(lab: Lab, histories: Mapping[str, Sequence[str]]) -> Iterator[None]:
    """Fail unless each question, such as `www A`, gets exactly these answers in turn in each domain."""
    wanted = {}
    for title, answers in histories.items():
        host, type_ = title.split()
        for question in lab.list_questions(host.removeprefix("@"), type_):
            wanted[question] = list(answers)
    with watch(wanted) as seen:
        yield
    for domain in lab.domains:
        # Azure changes a type with two calls, and the name has no answer between them.
        answers = seen.get(domain.question("cdn"), [])
        if lab.providers[domain.name] == "azure" and answers[1:2] == [""]:
            del answers[1]
    assert seen == wanted


def run_in(cluster: Cluster, command: str) -> str:
    return replace(cluster.shell, kubeconfig=cluster.kube.kubeconfig).type(command).stdout


def await_pending(lab: Lab, cluster: Cluster, *, edits: int, deletions: int) -> None:
    """Wait until the ledgers of each domain have so many edited addresses and requested deletions."""

    def count_pending() -> tuple[int, int]:
        items = []
        for unit in cluster.kube.list(DNS, "ZoneUnit", lab.name):
            items += unit["spec"].get("recordSets", ())
        edited = sum(item.get("a") == {"addresses": [EDITED]} for item in items)
        return edited, sum(item.get("deletionRequested", False) for item in items)

    wanted = (edits * len(lab.domains), deletions * len(lab.domains))
    eventually(count_pending, wanted.__eq__, pause=PAUSE, what=f"{wanted} pending edits and deletions")


def publish_in_old_cluster(lab: Lab) -> None:
    blue = lab.pair.blue
    lab.apply(blue)
    lab.apply_mx(blue)
    for host in ("www", "cdn", "shop", "edited"):
        lab.expose(blue, host, OLD)
    lab.expose(blue, "same", FIXED)
    lab.expose(blue, "dual", OLD, OLD_IPV6)
    lab.await_role(blue, "Active")
    lab.await_receipts(own=8)
    for domain in lab.domains:
        domain.account.put_by_hand(domain.name, "nas", OLD)


def rebuild(lab: Lab) -> None:
    green = lab.pair.green
    for domain in lab.domains:
        domain.account.put_by_hand(domain.name, "edited", BY_HAND)
    lab.await_answer("edited", BY_HAND)

    lab.apply(green)
    lab.apply_mx(green)
    for host in ("www", "dual", "nas", "edited"):
        lab.expose(green, host, NEW)
    lab.expose(green, "same", FIXED)
    lab.expose(green, "cdn", BALANCER)

    for host in ("www", "dual", "same", "cdn"):
        lab.await_verdict(green, host)
    lab.await_verdict(green, "@", namespace=lab.name)
    for host in ("nas", "edited"):
        lab.await_verdict(green, host, CONFLICT)


def let_another_namespace_ask_first(lab: Lab) -> None:
    green, rival = lab.pair.green, f"{lab.name}-rival"
    green.kube.apply(manifests.namespace(rival))
    lab.expose(green, "shop", RIVAL, namespace=rival)
    lab.await_verdict(green, "shop", CONFLICT, rival)
    lab.expose(green, "shop", NEW)

    problems = run_in(green, "kubectl dns records --all-namespaces --problems")
    for domain in lab.domains:
        assert f"shop.{domain.name}" in problems
        assert domain.question("shop").ask() == OLD

    lab.withdraw(green, "shop", rival)
    lab.await_verdict(green, "shop")


def check_left_overs(lab: Lab) -> None:
    green = lab.pair.green
    lab.compare(green)
    lab.await_role(green, "Active", leftOver=1)
    rows = run_in(green, f"kubectl dns records --namespace {lab.name} --unmanaged").splitlines()
    for domain in lab.domains:
        marked = [row for row in rows if f".{domain.name} " in row and "left over" in row]
        assert [row.split()[:2] for row in marked] == [[f"dual.{domain.name}", "AAAA"]], rows
    assert not any("_dnsapi-active" in row for row in rows), rows


def add_zone_to_both(lab: Lab, added: Domain) -> None:
    """Git gets a Zone while the old cluster is lost. To that cluster, the Zone is as new as to the rebuilt one."""
    blue, green = lab.pair
    lab.apply(green, [added])
    green.kube.apply(added.build_address("www", NEW))
    await_answers({added.question("www"): NEW})
    lab.apply(blue, [added])
    blue.kube.apply(added.build_address("www", OLD))


@contextmanager
def expect_no_write_by_old_cluster(lab: Lab) -> Iterator[None]:
    """Fail unless it ends passive without a write. The new one is frozen, so that it adds and repairs nothing."""
    blue, green = lab.pair
    with lab.lose(green):
        before = lab.count_writes()
        assert all(before.values())
        yield
        lab.await_role(blue, "Passive")
        lab.await_verdict(blue, "www", PASSIVE)
        lab.compare(blue)
        lab.await_role(blue, "Passive")
        assert lab.count_writes() == before


def play_rebuild_and_return(lab: Lab, provider_of_added_zone: str) -> None:
    blue, green = lab.pair
    added = lab.init(provider_of_added_zone, f"added-{lab.name}.example")
    publish_in_old_cluster(lab)
    histories = {
        "www A": [OLD, NEW],
        "same A": [FIXED, ""],
        "cdn A": [OLD, f"{BALANCER}."],
        "dual A": [OLD, NEW],
        "dual AAAA": [OLD_IPV6],
        "shop A": [OLD, NEW],
        "nas A": [OLD],
        "edited A": [OLD, BY_HAND],
        "@ MX": [MAIL],
    }
    with expect_answers(lab, histories), ExitStack() as old_is_lost:
        old_is_lost.enter_context(lab.lose(blue))
        rebuild(lab)
        let_another_namespace_ask_first(lab)
        check_left_overs(lab)
        add_zone_to_both(lab, added)

        # At `same`, both clusters have equal content, so no condition of a write protects the record.
        lab.patch_zones(blue, {"spec": {"protection": None}})
        lab.apply_mx(blue, 20)
        lab.expose(blue, "www", EDITED)
        lab.withdraw(blue, "same")
        await_pending(lab, blue, edits=1, deletions=1)
        with expect_no_write_by_old_cluster(lab):
            old_is_lost.close()
            await_pending(lab, blue, edits=1, deletions=0)
        assert lab.read_turns() == {2}
        providers = blue.kube.list(DNS, "Provider")
        assert any(REPLACED_ANNOTATION in provider["metadata"].get("annotations", {}) for provider in providers)

        # The new cluster owns even the record that it has never written.
        lab.patch_zones(green, {"spec": {"protection": None}})
        lab.withdraw(green, "same")
        lab.await_answer("same", "")
    lab.await_role(green, "Active")


def test_a_rebuild_on_bind_needs_no_command_and_the_old_cluster_returns_passive(pair: Pair) -> None:
    """It borrows the clusters of the other files, so that `.ci/run` starts no further ones."""
    lab, controller = Lab("rebuilt-bind", pair, [BIND]), controller_of(BIND)
    pair.green.restart(controller, pair.blue.name)
    try:
        play_rebuild_and_return(lab, BIND)
    finally:
        pair.green.restart(controller, pair.green.name)


@pytest.mark.nightly("It starts two or three clusters.")
def test_a_rebuild_at_five_providers_needs_no_command_and_the_old_cluster_returns_passive(namesakes: Pair) -> None:
    play_rebuild_and_return(Lab("rebuilt-five", namesakes, PROVIDERS), "route53")


@pytest.mark.nightly("It starts two or three clusters.")
def test_an_old_cluster_that_gets_the_field_only_at_its_return_changes_nothing(namesakes: Pair) -> None:
    """The added Zone is at another provider, so its controller must wait for one that is still frozen."""
    blue, green = namesakes
    lab = Lab("rebuilt-late", namesakes, [BIND])
    added = lab.init("route53", "added-late.example")
    lab.apply(blue, activePassive=None, protection=None)
    lab.expose(blue, "www", OLD)
    lab.expose(blue, "same", FIXED)
    for host in ("www", "same"):
        lab.await_verdict(blue, host)

    with expect_answers(lab, {"www A": [OLD, NEW], "same A": [FIXED]}), ExitStack() as old_is_lost:
        old_is_lost.enter_context(blue.suspend([controller_of(BIND)]))
        lab.apply(green)
        lab.expose(green, "www", NEW)
        lab.expose(green, "same", FIXED)
        for host in ("www", "same"):
            lab.await_verdict(green, host, CONFLICT)  # without the field, the old cluster left no receipts
        done = green.shell.answering(f"kubectl dns take-over --namespace {lab.name} --context {green.name}", *"yyy")
        assert done.returncode == 0, done.stdout
        for host in ("www", "same"):
            lab.await_verdict(green, host)

        lab.apply(blue, protection=None)
        lab.expose(blue, "www", EDITED)
        lab.withdraw(blue, "same")
        await_pending(lab, blue, edits=1, deletions=1)
        add_zone_to_both(lab, added)
        eventually(lambda: blue.kube.get(DNS, "Zone", lab.name, added.name)["status"]["activePassive"])
        with expect_no_write_by_old_cluster(lab):
            old_is_lost.close()
    assert added.question("www").ask() == NEW
    assert " turn=1 " in added.question("_dnsapi-active-main", "TXT").ask()


@pytest.fixture(scope="module")
def published(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, Lab]]:
    """Yield labs at Route 53 whose old cluster has published `www` and `late`. They share the wait for receipts."""
    with run_namesakes(tmp_path_factory) as clusters:
        labs = {name: Lab(name, clusters, ["route53"]) for name in (*CRASHES, "twice")}
        for lab in labs.values():
            lab.apply(clusters.blue)
            for host in ("www", "late"):
                lab.expose(clusters.blue, host, OLD)
        for lab in labs.values():
            lab.await_receipts(own=2)
        yield labs


@pytest.mark.nightly("It starts two or three clusters.")
@pytest.mark.parametrize("crash", CRASHES)
def test_a_rebuild_goes_on_after_a_crash(published: dict[str, Lab], crash: str) -> None:
    """Route 53 holds a call, so that the controller dies exactly there."""
    lab, (step, kind) = published[crash], CRASHES[crash]
    blue, green = lab.pair
    emulator = green.stack.emulator
    zone_id, start = find_hosted_zone(emulator, lab.domains[0].name), emulator.journal()[-1].sequence
    call = ["role", "takeover", "receipts"].index(step) + 1
    emulator.arm(Fault(action="ChangeResourceRecordSets", kind=kind, nth=call, hosted_zone_id=zone_id))

    with expect_answers(lab, {"www A": [OLD, NEW], "late A": [OLD, NEW]}), lab.lose(blue):
        lab.apply(green)
        lab.expose(green, "www", NEW)
        eventually(lambda: kind in [entry.outcome for entry in emulator.journal(start)], what="the held call")
        green.stack.kill(ROUTE53)
        applied = [batch for batch in emulator.log() if batch.hosted_zone_id == zone_id][-1]
        green.add(ROUTE53)

        lab.await_verdict(green, "www")
        lab.await_receipts(own=1, inherited=1)
        lab.expose(green, "late", NEW)
        lab.await_verdict(green, "late")

    if kind == "timeout-after-apply":
        name = {"role": "_dnsapi-active-main.", "takeover": "www.", "receipts": "_dnsapi-active-_"}[step]
        assert applied.changes[0].record_set.name.startswith(name)
    assert lab.read_turns() == {2}
    lab.expose(green, "www", EDITED)  # only an owner can edit
    lab.await_answer("www", EDITED)


@pytest.mark.nightly("It starts two or three clusters.")
def test_a_third_cluster_gets_the_names_of_the_second_and_those_that_it_never_asked_for(
    published: dict[str, Lab],
) -> None:
    lab = published["twice"]
    blue, green = lab.pair

    with (
        run_beside(blue, "third", build_values(["route53"]) | ONE_NAME) as third,
        expect_answers(lab, {"www A": [OLD, NEW, THIRD], "late A": [OLD, THIRD]}),
    ):
        with lab.lose(blue):
            lab.apply(green)
            lab.expose(green, "www", NEW)
            lab.await_receipts(own=1, inherited=1)
            with lab.lose(green):
                lab.apply(third)
                for host in ("www", "late"):
                    lab.expose(third, host, THIRD)
                    lab.await_verdict(third, host)
                lab.expose(green, "late", NEW)

        for cluster in (blue, green):
            lab.compare(cluster)
            lab.await_role(cluster, "Passive")
        lab.await_verdict(green, "late", PASSIVE)
        lab.await_role(third, "Active")
    assert lab.read_turns() == {3}
