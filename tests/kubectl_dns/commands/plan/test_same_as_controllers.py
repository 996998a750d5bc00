"""For random changes, each rule that `plan` copies predicts what core or the engine then does.

`test_same_as_core.py` does this for the ownership of names. To search further, set PLAN_SEED to the first seed.
"""

import json
import re
from collections.abc import Callable, Iterator, Sequence
from itertools import combinations
from pathlib import Path
from random import Random

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.plans import children, delegations, dnssec, groups, quotas
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.draft import PlanDraft, index_changes
from kubectl_dns.shared.plans.manifests import ManifestKey, Manifests
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.rules.zones.children import child_mismatch
from route53_controller.dialect import ROUTE53
from tests.apiserver.manifests import changed
from tests.golden.cluster import claim
from tests.kubectl_dns.commands.plan.live_cluster import key_of
from tests.kubectl_dns.commands.plan.manifests import A, publish
from tests.kubectl_dns.commands.plan.quotas import edit_zone, list_refused, plan
from tests.kubectl_dns.commands.plan.repository import SEED
from tests.kubectl_dns.dnssec_zones import DS, LAB, NS, child
from tests.kubectl_dns.many_teams import SharedCluster, make_records, share_zone
from tests.kubectl_dns.memory_cluster import MemoryCluster
from tests.simulation.actors import contents
from tests.simulation.dnssec.objects import key as signed_key
from tests.simulation.dnssec.provider import PLAIN
from tests.simulation.dnssec.simulation import DnssecSimulation
from tests.simulation.simulation import Simulation
from tests.simulation.world.terminal import Terminal
from tests.simulation.world.world import ZONE

SETTLED = 60
"""Seconds in which the controllers finish a pull request."""


def list_chances(number: int) -> Iterator[tuple[int, Random]]:
    for seed in range(SEED, SEED + number):
        yield seed, Random(seed)  # noqa: S311 — a seed


def run_step(step: Callable[[PlanDraft], None], draft: PlanDraft) -> list[PlannedChange]:
    step(draft)
    return draft.list_changes()


def merge(
    s: Simulation, cluster: SharedCluster, folder: Path, new: Sequence[Document], old: Sequence[Document]
) -> Document:
    """Plan a pull request, and then apply it. Return the plan."""
    planned = json.loads(plan(cluster, folder, list(new), list(old), "-o=json"))
    assert all(map(cluster.apply, new))
    staying = set(map(key_of, new))
    s.tenants.delete(*(str(key) for key in map(key_of, old) if key not in staying))
    s.time.wait(SETTLED)
    return planned


def select_noted(planned: Document, words: str) -> set[str]:
    return {change["object"]["name"] for change in planned["changes"] if words in " ".join(change["notes"])}


def list_with_status(s: Simulation, words: str) -> set[str]:
    api = s.world.api
    return {key.name for key in api.keys(RECORD_SETS) if words in str(api.read(RECORD_SETS, key).get("status"))}


@pytest.mark.slow
def test_quotas_refuse_what_core_refuses(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    reached = set()
    for seed, chance in list_chances(3):
        with share_zone(monkeypatch) as (s, cluster):
            cluster.apply(edit_zone(s, perNamespace=chance.randint(1, 3), total=chance.randint(2, 4)))
            old: list[Document] = []
            for _ in range(4):
                # Each team has its own names, and `-2` replaces the RecordSet of a name.
                new = []
                for name in chance.sample("abcxyz", chance.randint(2, 5)):
                    new += make_records(name + chance.choice(("", "", "-2")), "team-a" if name < "x" else "team-b")

                planned = merge(s, cluster, tmp_path, new, old)

                refused = select_noted(planned, "when there is room")
                waiting = select_noted(planned, quotas.WAITS)
                assert refused | waiting == list_refused(s), (seed, planned)
                s.owner.confirm()
                s.time.wait(400)  # the deleted records are gone
                assert refused == list_refused(s), (seed, planned)
                reached |= {word for word, names in (("refused", refused), ("waits", waiting)) if names}
                old = new
    assert reached == {"refused", "waits"}


@pytest.mark.slow
def test_a_hold_is_predicted_as_the_engine_begins_it(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    reached = set()
    for seed, chance in list_chances(4):
        with share_zone(monkeypatch) as (s, cluster):
            old = make_records(" ".join(f"n{number}" for number in range(chance.randint(6, 12))))
            assert all(map(cluster.apply, old))
            cluster.apply(edit_zone(s, disposable=True))
            disposable = make_records(" ".join(f"d{number}" for number in range(chance.randint(0, 4))))
            assert all(map(cluster.apply, disposable))
            old += disposable
            s.time.wait(SETTLED)
            held = 0
            while old and not held:
                new = chance.sample(old, max(len(old) - chance.randint(2, 5), 0))

                planned = merge(s, cluster, tmp_path, new, old)

                held = s.world.api.read(ZONES, ZONE)["status"].get("heldDeletions", {}).get("count", 0)
                predicted = re.findall(r"will hold (\d+)", str(planned))
                assert predicted == ([str(held)] if held else []), (seed, planned)
                reached.add(bool(held))
                s.time.wait(chance.choice((0, 400)))  # earlier deletions count, whether they still wait or not
                old = new
    assert reached == {True, False}


def make_record(name: str, type_: str, target: str = "") -> Document:
    body = {"cname": {"target": target}} if target else contents.body(type_, 300, contents.values(type_, 1, 1))
    return claim(f"{name.replace('*', 'any')}-{type_.lower()}", type_, namespace="dns", at=name, **body)


@pytest.mark.slow
def test_a_ds_waits_for_an_ns_as_in_the_engine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    reached = set()
    with share_zone(monkeypatch) as (s, cluster):
        for seed, chance in list_chances(8):
            name = f"lab{seed}"
            earlier = [make_record(name, "NS")] if chance.random() < 0.3 else []
            assert all(map(cluster.apply, earlier))
            new = [make_record(name, "DS"), make_record(chance.choice((name, f"other{seed}")), "NS")]
            chance.shuffle(new)

            planned = merge(s, cluster, tmp_path, new, [])

            waits = f"{name}-ds" in list_with_status(s, "Waiting for an NS record")
            assert bool(select_noted(planned, delegations.WAITS)) == waits, (seed, planned)
            reached.add(waits)
    assert reached == {True, False}


@pytest.mark.slow
def test_a_target_is_lost_when_the_engine_warns_of_it(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    reached = set()
    with share_zone(monkeypatch) as (s, cluster):
        for seed, chance in list_chances(8):
            pointer = make_record(f"shop{seed}", "CNAME", f"www.n{seed}.example.com")
            hosts = [make_record(f"www.n{seed}", "A"), make_record(f"www.n{seed}", "AAAA")]
            answers = chance.sample([*hosts, make_record(f"*.n{seed}", "A")], chance.randint(1, 3))
            assert all(map(cluster.apply, [*answers, pointer]))
            s.time.wait(SETTLED)
            staying = chance.sample(answers, chance.randrange(len(answers)))

            planned = merge(s, cluster, tmp_path, [pointer, *staying], [pointer, *answers])

            s.owner.confirm()
            s.time.wait(1200)  # the records are gone, and the zone was compared
            dangles = key_of(pointer).name in list_with_status(s, "DanglingTarget")
            assert bool(select_noted(planned, "still points to")) == dangles, (seed, planned)
            reached.add(dangles)
    assert reached == {True, False}


POLICIES: list[list[Document]] = [
    [{"weight": 0}, {"weight": 0}, {"weight": 5}],
    [{"failover": "Primary", "healthCheckID": "main"}, {"failover": "Secondary"}],
    [{"latencyRegion": "eu-west-1"}, {"latencyRegion": "us-east-1"}],
    [{"geolocation": {"continent": "EU"}}, {"geolocation": {"country": "US"}}],
    [{"multiValueAnswer": True}],
]


def test_a_group_gets_a_warning_when_route_53_refuses_it_or_has_only_standbys() -> None:
    reached = set()
    for seed, chance in list_chances(200):
        usual = chance.choice(POLICIES)
        specs = {}
        for name in ("blue", "green", "red")[: chance.randint(1, 3)]:
            options = chance.choice(usual if chance.random() < 0.9 else chance.choice(POLICIES))
            specs[name] = A | {"ttl": chance.choice((60, 300, 300, 300)), "setIdentifier": name, "options": options}
        place = {"zoneRef": {"name": "public"}, "name": "www", "type": "A"}
        changes = [
            PlannedChange(PlannedAction.CREATE, ManifestKey("RecordSet", "dns", name), after=spec | place)
            for name, spec in specs.items()
        ]
        draft = PlanDraft(index_changes(changes), PlanContext(Manifests(), Manifests()))

        first = run_step(groups.add_group_notes, draft)[0]

        members = [publish(spec, ROUTE53) for spec in specs.values()]
        clashes = any(ROUTE53.clash(*pair) for pair in combinations(members, 2))
        has_only_standbys = not clashes and bool(ROUTE53.only_standbys(members))
        assert (groups.WAITS in " ".join(first.notes), first.needs_care) == (clashes, clashes or has_only_standbys), (
            seed
        )
        reached.add((clashes, has_only_standbys))
    assert len(reached) == 3


def test_a_child_zone_is_refused_when_core_refuses_it(monkeypatch: pytest.MonkeyPatch) -> None:
    reached = set()
    for seed, chance in list_chances(40):
        zone = child(spec__domainName=chance.choice((LAB, LAB, "other.example.com", f"deep.{LAB}")))
        if chance.random() < 0.3:
            zone = changed(zone, status__visibility="Private")
        wanted = RecordSet.read(chance.choice((NS, DS)))
        change = PlannedChange(
            PlannedAction.CREATE, ManifestKey("RecordSet", *wanted.key), after=wanted.document["spec"]
        )
        context = PlanContext(Manifests(), Manifests(), MemoryCluster(monkeypatch, zone))
        domains = {wanted.zone_key: "example.com", key_of(zone): zone["spec"]["domainName"]}

        (judged,) = run_step(children.check_child_zones, PlanDraft({change.key: change}, context, domains=domains))

        mismatch = child_mismatch(Zone.read(zone), LAB, wanted.spec.type.body) or ""
        assert (judged.is_refused, "is private" in str(judged.notes)) == (bool(mismatch), "is private" in mismatch), (
            seed
        )
        reached.add(judged.is_refused)
    assert reached == {True, False}


def plan_edit(s: DnssecSimulation, name: str, body: Document) -> PlannedChange:
    """Plan another body for a RecordSet of the parent, and then apply it."""
    key = signed_key(name)
    stored = RecordSet.read(s.world.api.read(RECORD_SETS, key))
    before = stored.document["spec"]
    change = PlannedChange(PlannedAction.CHANGE, ManifestKey("RecordSet", *key), before, before | body, stored=stored)
    domains = {zone: s.world.api.read(ZONES, zone)["spec"]["domainName"] for zone in s.world.api.keys(ZONES)}
    context = PlanContext(Manifests(), Manifests(), Terminal(s.world))
    (noted,) = run_step(dnssec.add_dnssec_notes, PlanDraft({change.key: change}, context, domains=domains))
    s.world.run(s.world.api.replace(RECORD_SETS, key, stored.document | {"spec": change.after}))
    s.time.wait(300)
    return noted


@pytest.mark.slow
def test_an_ns_or_ds_waits_for_fitting_keys_as_in_the_engine() -> None:
    reached = set()
    with DnssecSimulation(PLAIN) as s:
        right = sorted(s.secure())
        s.green.create("Signed")
        s.time.wait(300)
        for seed, chance in list_chances(10):
            if chance.random() < 0.5:
                name, warning = "ns", dnssec.NS_WAITS
                body = {"ns": {"fromZone": {"name": chance.choice(("blue", "green"))}}}
            else:
                name, warning = "ds", dnssec.UNFIT
                wrong = f"{seed} 13 2 {chance.randbytes(32).hex()}"
                body = {"rdata": {"values": chance.choice((right, [wrong]))}}

            change = plan_edit(s, name, body)

            waits = s.said(name) == "DSMismatch"
            assert (warning in change.notes) == waits, (seed, change.notes, s.said(name))
            reached.add((name, waits))
            plan_edit(s, "ns", {"ns": {"fromZone": {"name": "blue"}}})
            plan_edit(s, "ds", {"rdata": {"fromZone": {"name": "blue"}}})
    assert len(reached) == 4
