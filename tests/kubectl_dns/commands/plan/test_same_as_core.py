"""For random pull requests, `plan` gives the verdicts and reasons that core gives after they are applied.

To search further, set PLAN_SEED to the first seed and PLAN_CLUSTERS to their number.
"""

import json
import os
import re
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from random import Random
from unittest import mock

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import ledgers, models
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.core_controller.zoneunit.objects import namespace
from tests.kubectl_dns.commands.plan.live_cluster import LiveCluster
from tests.kubectl_dns.commands.plan.repository import SEED, TEAMS, Repository
from tests.simulation.simulation import Simulation
from tests.simulation.world.records import full_name
from tests.simulation.world.world import ZONE

CLUSTERS = int(os.environ.get("PLAN_CLUSTERS", "16"))
PULL_REQUESTS = 10
KINDS = (("route53", 0.2), ("route53", 0.7), ("cloudflare", 0))
"""The providers, each with a share of routing members."""
SETTLED = 90
"""Seconds in which the controllers finish a pull request."""

Files = dict[ObjectKey, Document]
PLAN_SAYS = {
    "invalid": r"refused: spec\.\S+ .*(immutable|cannot be added)",
    "no permission": r"refused: .*take over records that differ",
    "not allowed": r"refused: .*allowedRecordSets",
    "conflict": r"refused: .*(belongs to|allocated to|conflicts with)",
    "would hide": r"refused: .*This CNAME would hide it",
    "waits for a deleted record": r"accepted: .*It waits for the",
    "reserved": r"accepted: .*is kept for namespace",
    "waits for a member": r"accepted: .*moves traffic in its group",
    "moves": r"accepted: .*moves here from \S+ without a gap",
    "accepted": r"accepted: ",
    "stays": r"deleted: .*stays (until|at least)",
    "goes": r"deleted: ",
}
"""The outcomes. The first pattern that matches a change's verdict and notes decides."""
CORE_SAYS = {
    "no permission": r"NotAllowedByZone: .*allow-adoption",
    "not allowed": r"NotAllowedByZone: ",
    "waits for a deleted record": r"RecordSetConflict: .*(the deleted RecordSet|That RecordSet was deleted)",
    "reserved": r"OwnerStateNotResolved: .*has kept this record|RecordSetConflict: .*, which is reserved",
    "conflict": r"RecordSetConflict: ",
    "waits for a member": r"OwnerStateNotResolved: .*moves traffic in its group",
    "accepted": r"Accepted: ",
}
OUTLIVED = {"deletionDueAt", "reserved"}
"""An item with one of these fields has outlived its RecordSet."""
WAITS = ("waits for a deleted record", "reserved")


def outcome(said: str, patterns: dict[str, str]) -> str:
    return next((name for name, pattern in patterns.items() if re.match(pattern, said)), said)


def planned(cluster: LiveCluster, folder: Path, new: Files, old: Files) -> dict[ObjectKey, str]:
    """Return the verdict and the notes of each change."""
    for name, files in {"new.yaml": new, "old.yaml": old}.items():
        (folder / name).write_text("---\n" + "\n---\n".join(map(json.dumps, files.values())))
    done = cluster.run("plan", "-f", folder / "new.yaml", "--old", folder / "old.yaml", "-n=dns", "-o=json")
    assert done.out, done.err
    found = {}
    for one in json.loads(done.out)["changes"]:
        verdict = "deleted" if (one["action"], one["verdict"]) == ("delete", "accepted") else one["verdict"]
        found[ObjectKey(**one["object"])] = f"{verdict}: {' '.join(one['notes'])}"
    return found


def items(s: Simulation) -> Files:
    """Return the ledger's items. `mark` is the provider's proof that one has a record."""
    api, kinds = s.world.api, (models.ZoneUnit, models.ZoneUnitSlice)
    stored = [kind.read(api.read(kind.resource, key)) for kind in kinds for key in api.keys(kind.resource)]
    (ledger,) = ledgers.group_objects(stored)
    return {
        row.item.key: row.item_document | {"mark": row.entry.provider and row.entry.provider.state}
        for row in ledger.rows()
    }


def decided(s: Simulation, key: ObjectKey, ledger: Files) -> str:
    """Return the reason and the message of an object's Accepted, or what has become of a deleted one's record."""
    stored = s.world.api.read(ZONES if key == ZONE else RECORD_SETS, key)
    if stored is None or "deletionTimestamp" in stored["metadata"]:
        return "stays" if ledger.get(key, {}).get("mark") else "goes"
    conditions = {condition["type"]: condition for condition in stored["status"]["conditions"]}
    accepted = conditions["Accepted"]
    assert accepted["observedGeneration"] == stored["metadata"]["generation"]
    said = f"{accepted['reason']}: {accepted['message']}"
    if accepted["reason"] == "RecordSetConflict" and "reserved" in ledger.get(named(said), ()):
        return f"{said}, which is reserved"  # between address types, the message does not say so
    return f"{said} Programmed={conditions.get('Programmed', {}).get('status')}"


def named(conflict: str) -> ObjectKey:
    return ObjectKey.parse(re.search(r"RecordSet ([\w-]+/\w+)", conflict)[1])


def agrees(key: ObjectKey, plan: dict[ObjectKey, str], core: dict[ObjectKey, str], ledger: Files) -> bool:
    """Compare the outcomes. If several records are in the way, core names any, and `plan` one that lasts."""
    said, found = outcome(plan[key], PLAN_SAYS), outcome(core[key], CORE_SAYS)
    if (said, found) == ("waits for a deleted record", "accepted"):
        return core[key].endswith("Programmed=False")  # the record is of its own namespace
    if (said, found) == ("would hide", "accepted"):
        return core[key].endswith("Programmed=False")  # the provider's controller holds it back
    if said == "moves":
        return found == "accepted"
    if said != "conflict":
        return said == found or (found in WAITS and bool(re.match(PLAN_SAYS[found], plan[key])))
    owner = named(plan[key])
    if (item := ledger.get(owner)) is None:
        lasts = outcome(core[owner], CORE_SAYS) in WAITS  # it is the next to get the name
    else:
        lasts = "replacedBy" in item or not item.keys() & OUTLIVED
    return lasts and found in {"conflict", *WAITS}


def compare(s: Simulation, cluster: LiveCluster, plan: dict[ObjectKey, str], new: Files, old: Files) -> Files:
    """Apply, prune, and check the plan. Return the manifests that the cluster has now."""
    before = items(s)
    pruned = [key for key in old if key not in new]
    if new[ZONE] != old[ZONE]:  # whether core publishes a newly allowed RecordSet before it is pruned is a race
        s.tenants.delete(*(str(key) for key in pruned if not before.get(key, {}).get("mark")))
    invalid = {key for key, one in new.items() if not cluster.apply(one)}
    s.tenants.delete(*map(str, pruned))
    with mock.patch.object(s.world.judge, "written", wraps=s.world.judge.written) as written:
        s.time.wait(SETTLED)
    ledger = items(s)
    specs = before | {key: one["spec"] for key, one in (old | new).items()}
    core = {key: decided(s, key, ledger) for key in specs}
    earlier = (key for key in pruned if OUTLIVED & before.get(key, {}).keys())
    core |= dict.fromkeys(earlier, "goes")  # a refused revert has no record: the item is that of the first deletion

    def described(key: ObjectKey) -> str:
        sign = " " if old.get(key) == new.get(key) else "+" if key not in old else "-" if key not in new else "~"
        spec = [specs[key][field] for field in ("type", "setIdentifier", "options", "adoption") if field in specs[key]]
        return (
            f"{sign} {key} {spec}{' had an item' * (key in before)}\n    plan: {plan.get(key)}\n    core: {core[key]}"
        )

    for key, said in plan.items():
        is_right = outcome(said, PLAN_SAYS) == "invalid" if key in invalid else agrees(key, plan, core, ledger)
        if move := re.search(r"moves here from (\S+) without a gap", said):
            either = {(full_name(specs[one]["name"]), specs[one]["type"]) for one in (key, ObjectKey.parse(move[1]))}
            zones = (call.args[0].after.values() for call in written.call_args_list)
            is_right &= all(any((one.key.name, one.key.type) in either for one in records) for records in zones)
        at_name = (other for other in specs if specs[other].get("name") == specs[key].get("name"))
        assert is_right, "\n".join([f"the plan is wrong about {key}", *map(described, at_name)])
    return {key: (old if key in invalid else new)[key] for key in new if key in old or key not in invalid}


def play(seed: int, folder: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    """Compare the pull requests of one cluster, and yield their outcomes."""
    random, (provider, members), is_protected = Random(seed), KINDS[seed % len(KINDS)], seed % 2  # noqa: S311 — a seed
    s = Simulation(provider, most_deletions=100)
    monkeypatch.setattr(s.world.judge, "check", lambda: None)  # the simulation's own stories judge the controllers
    with closing(s.time):
        cluster = LiveCluster(s.world, monkeypatch)
        for team in TEAMS:
            s.world.api.seed(*namespace(team, dns="yes", team=team))
        if is_protected:
            s.owner.protect("1h")
        s.time.wait(SETTLED)
        repository = Repository(random, s.world.api.read(ZONES, ZONE)["spec"], members=members)
        for number in range(PULL_REQUESTS):
            old = repository.files
            repository.change(s.claims)
            new, is_whole = repository.files, random.random() < 0.6
            shown = [key for key in new | old if is_whole or key == ZONE or new.get(key) != old.get(key)]
            plan = planned(cluster, folder, *({key: one[key] for key in shown if key in one} for one in (new, old)))
            if new[ZONE] != old[ZONE]:  # whole_zone/test_plan_of_rules.py compares the lines outside the files
                plan = {key: said for key, said in plan.items() if key in shown}
            assert plan.keys() == set(shown)
            try:
                repository.files = compare(s, cluster, plan, new, old)
            except AssertionError as error:
                error.add_note(f"PLAN_SEED={seed}, pull request {number}")
                raise
            yield from (outcome(said, PLAN_SAYS) for said in plan.values())
            if s.waiting and random.random() < 0.4:
                random.choice((s.owner.keep, s.owner.end_wait))()
                s.owner.confirm()
                s.time.wait(SETTLED)


@pytest.mark.sample(1)
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(len(KINDS)))
def test_a_plan_agrees_with_core_in_each_kind_of_zone(
    seed: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert list(play(seed, tmp_path, monkeypatch))


@pytest.mark.slow
@pytest.mark.nightly("It needs half a minute of CPU.")
def test_a_plan_gives_the_verdicts_and_reasons_of_core(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    reached = {one for seed in range(SEED, SEED + CLUSTERS) for one in play(seed, tmp_path, monkeypatch)}
    assert reached == PLAN_SAYS.keys()
