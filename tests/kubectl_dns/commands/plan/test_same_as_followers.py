"""For random records, `plan` says what core then copies into a follower, and which overrides core refuses."""

import json
from contextlib import closing
from pathlib import Path
from random import Random

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey, ResourceType
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.plan.repository import SEED
from tests.kubectl_dns.follower_zones import manifest
from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.judge.objects import is_copy

FOLLOWERS = ("rfc2136", "cloudflare", "google")
NAMES = ("www", "api", "shop", "mail")
SETTLED = 120


def list_manifests(s: PairSimulation, *resources: ResourceType) -> list[Document]:
    stored = [s.world.api.read(resource, key) for resource in resources for key in s.world.api.keys(resource)]
    return [manifest(document) for document in stored if document["kind"] == "Zone" or not is_copy(document)]


def plan(folder: Path, new: list[Document], old: list[Document]) -> dict[ObjectKey, Document]:
    for name, files in {"new.yaml": new, "old.yaml": old}.items():
        (folder / name).write_text("---\n" + "\n---\n".join(map(json.dumps, files)))
    done = called("plan", "--offline", "-f", folder / "new.yaml", "--old", folder / "old.yaml", "-o=json")
    return {ObjectKey(**change["object"]): change for change in json.loads(done.out)["changes"]}


def fill_leader(s: PairSimulation, chance: Random) -> None:
    for name in NAMES:
        for type_ in chance.sample(("A", "AAAA", "TXT"), chance.randint(1, 3)):
            if type_ != "TXT" and chance.random() < 0.5:
                s.put_alias(f"team-a/{name}-{type_.lower()}", series=chance.choice((1, 1, 2)))
            else:
                s.tenants.create("team-a", name, type_)
    s.time.wait(SETTLED)


def compare_pair(seed: int, folder: Path) -> set[str]:
    """Compare a new follower, and then an override at each name. Return what has occurred."""
    chance = Random(seed)  # noqa: S311 — a seed
    s = PairSimulation("route53", follower=FOLLOWERS[seed % len(FOLLOWERS)])
    with closing(s.time):
        fill_leader(s, chance)
        before = list_manifests(s, ZONES, RECORD_SETS)
        s.follower.follow()
        if chance.random() < 0.5:
            s.follower.copy_aliases()
        s.time.wait(SETTLED)
        following = list_manifests(s, ZONES, RECORD_SETS)

        gaps = plan(folder, following, before)[s.follower.world.key].get("notCopied", [])

        assert len(gaps) == s.follower.status.get("differing", 0), (seed, gaps, s.follower.status)
        reached = {"a gap"} if gaps else set()
        for name in NAMES:
            s.follower.override(chance.choice(("team-a", "team-b", "dns")), name, chance.choice(("A", "CNAME", "TXT")))
        s.time.wait(SETTLED)

        for key, change in plan(folder, list_manifests(s, ZONES, RECORD_SETS), following).items():
            if change["action"] == "create":
                conditions = s.world.api.read(RECORD_SETS, key)["status"]["conditions"]
                is_refused = any(one["type"] == "Accepted" and one["status"] == "False" for one in conditions)
                assert (change["verdict"] == "refused") == is_refused, (seed, key, change["notes"], conditions)
                reached.add(change["verdict"])
        return reached


@pytest.mark.slow
def test_a_plan_gives_the_gaps_and_the_verdicts_on_overrides_that_core_gives(tmp_path: Path) -> None:
    reached = set[str]().union(*(compare_pair(seed, tmp_path) for seed in range(SEED, SEED + 6)))
    assert reached == {"a gap", "accepted", "refused"}


@pytest.mark.slow
def test_a_plan_names_the_hosts_that_the_engine_finds_without_a_wildcard(tmp_path: Path) -> None:
    reached = set()
    for seed in range(SEED, SEED + 4):
        chance = Random(seed)  # noqa: S311 — a seed
        s = PairSimulation("route53", follower="cloudflare")
        with closing(s.time):
            names = chance.sample(("*", "*.shop", "shop", "api.shop", "a.api.shop", "www.lab"), chance.randint(2, 4))
            for number, name in enumerate(names):
                spec = s.tenants.spec("www", "A", {"ttl": 300, "a": {"addresses": ["192.0.2.1"]}})
                s.tenants.put(ObjectKey("dns", f"r{number}"), spec | {"name": name})
            before = list_manifests(s, ZONES, RECORD_SETS)
            s.follower.follow()
            s.time.wait(SETTLED)

            notes = plan(tmp_path, list_manifests(s, ZONES, RECORD_SETS), before)[s.follower.world.key]["notes"]

            hosts = sum("does not answer for" in note for note in notes)
            assert hosts == s.follower.status.get("differing", 0), (seed, names, s.follower.status)
            reached.add(bool(hosts))
    assert reached == {True, False}
