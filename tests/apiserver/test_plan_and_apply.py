"""For random pull requests, a plan's verdicts equal what the API server, the webhook and core do with them."""

import json
import os
import subprocess
import sys
from collections.abc import Iterable, Iterator
from functools import partial
from pathlib import Path

import pytest
import yaml

from dnsapi import manifests
from e2e.controlplane import ControlPlane
from e2e.kube import Document, Kube, KubeError
from e2e.polling import eventually
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.ledger.lifecycle import ItemState, delay_in, state_of, successor_of
from tests.apiserver import ledger_provider
from tests.apiserver.definitions import install
from tests.apiserver.manifests import API
from tests.apiserver.program import condition, needs_kubectl, tell
from tests.apiserver.pull_requests import OWNER, PROVIDERS, TEAMS, Author, Key, Repository, key_of, zone, zone_class
from tests.apiserver.webhooks import admission
from tests.kubectl_dns.calls import called

SEED = int(os.environ.get("PLAN_SEED", "1"))
PULL_REQUESTS = int(os.environ.get("PLAN_PULL_REQUESTS", "6"))
EDITS = 16
CORE = """
import runpy
from core_controller.zoneunit.pacing import limits
limits.AT_ONCE = 10_000
runpy.run_module("core_controller", run_name="__main__")
"""
"""Pull requests follow each other within seconds. Core would take them for a bulk, and delay statuses for minutes."""
Verdicts = dict[Key, str]


@pytest.fixture(scope="module")
def cluster(control_plane: ControlPlane, kube: Kube, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Kube]:
    """The webhook, core, and a Zone at each built-in provider."""
    needs_kubectl()
    folder = tmp_path_factory.mktemp("plans")
    install(kube, namespaces=(OWNER, *TEAMS))
    for file in manifests.providers().values():
        kube.apply(yaml.safe_load(file.read_text()))
    for provider in PROVIDERS:
        tell(kube, kube.apply(zone_class(provider)), conditions=[condition("Accepted", "True", "Accepted")])
        kube.apply(zone(provider))
    options = [f"--kubeconfig={control_plane.kubeconfig}", "--health-host=127.0.0.1", "--health-port=0"]
    command = [sys.executable, "-c", CORE, *options, "--no-leader-elect"]
    with (folder / "core.log").open("wb") as log, subprocess.Popen(command, stderr=log) as core:  # noqa: S603 — ours
        try:
            with admission(control_plane, kube, folder):
                eventually(partial(verdicts, kube), lambda found: "unknown" not in found.values(), what="the Zones")
                yield kube
        finally:
            core.kill()


def verdicts(kube: Kube) -> Verdicts:
    """Let the provider do a step, and return core's verdict on each object and on each record that waits."""
    ledger_provider.step(kube, OWNER)
    found = {key_of(one): verdict(one) for kind in ("Zone", "RecordSet") for one in kube.list(API, kind)}
    ledgers = (one for kind in ledger_provider.KINDS for one in kube.list(API, kind, OWNER))
    items = (RecordSetItem.model_validate(item) for one in ledgers for item in one["spec"].get("recordSets", ()))
    for item in filter(delay_in, items):
        waits = state_of(item) is ItemState.DELAYED and successor_of(item)
        found.setdefault(("RecordSet", *item.key), "waits" if waits else "unknown")
    return found


def verdict(stored: Document) -> str:
    found = {entry["type"]: entry for entry in stored.get("status", {}).get("conditions", ())}
    if "deletionTimestamp" in stored["metadata"]:
        return "waits" if "stays until" in found.get("Programmed", {}).get("message", "") else "unknown"
    accepted = found.get("Accepted", {})
    if accepted.get("observedGeneration") != stored["metadata"]["generation"]:
        return "unknown"
    if accepted["status"] == "False" or accepted["reason"] == "ZoneNotResolved":
        return "refused"
    return "accepted" if accepted["status"] == "True" else "unknown"


def settle(kube: Kube, expected: Verdicts, what: str) -> None:
    """Wait until core has answered for every object, and as expected for these."""

    def differing() -> dict[Key, object]:
        found = verdicts(kube)
        keys = {key for key, one in found.items() if one == "unknown"}
        keys |= {key for key, one in expected.items() if found.get(key, "gone") != one}
        return {key: (expected.get(key), found.get(key), (kube.find(API, *key) or {}).get("status")) for key in keys}

    eventually(differing, lambda found: not found, what=what)


def applied(kube: Kube, documents: Iterable[Document]) -> set[Key]:
    """Return the objects that the API server refuses."""
    refused = set()
    for document in documents:
        try:
            kube.apply(document)
        except KubeError:
            refused.add(key_of(document))
    return refused


def planned(folder: Path, new: Repository, old: Repository, *options: str) -> Verdicts:
    for name, repository in {"new": new, "old": old}.items():
        (folder / f"{name}.yaml").write_text(yaml.safe_dump_all(repository[key] for key in sorted(repository)))
    done = called("plan", "-f", folder / "new.yaml", "--old", folder / "old.yaml", "-ojson", *options)
    found = {}
    for one in json.loads(done.out)["changes"]:
        deleted = "waits" if "stays until" in "".join(one["notes"]) else "gone"
        key = one["kind"], one["object"]["namespace"], one["object"]["name"]
        found[key] = deleted if one["action"] == "delete" else one["verdict"]
    assert done.status == int("refused" in found.values())
    return found


@pytest.mark.nightly("It compares many plans with a real cluster.")
def test_a_plan_says_what_applying_does(cluster: Kube, kubeconfig: Path, tmp_path: Path) -> None:
    author, main = Author(SEED), {key_of(one): one for one in map(zone, PROVIDERS)}
    seen: list[str] = []
    for number in range(PULL_REQUESTS):
        new = author.propose(main, EDITS)
        touched = {key for key in new | main if new.get(key) != main.get(key)}
        # Of three plans, the second has only the touched files, and the third begins with refused objects.
        parts = [{key: one[key] for key in one if number % 3 != 1 or key in touched} for one in (new, main)]
        plan = planned(tmp_path, *parts, f"--kubeconfig={kubeconfig}")
        if number % 3 == 0:
            assert planned(tmp_path, new, main, "--offline") == plan

        invalid: set[Key] = set()
        for kind in ("Zone", "RecordSet"):
            invalid |= applied(cluster, (new[key] for key in sorted(touched & new.keys()) if key[0] == kind))
            settle(cluster, {}, "verdicts on all objects")
        # Refused ones go first. The API server can ignore a finalizer that core adds while it deletes the object.
        before = verdicts(cluster)
        for key in sorted(touched - new.keys(), key=lambda key: (before.get(key) != "refused", key)):
            cluster.delete(API, *key)

        assert {key: plan[key] for key in invalid} == dict.fromkeys(invalid, "refused")
        settle(cluster, {key: one for key, one in plan.items() if key not in invalid}, f"the plan of {tmp_path}")
        seen += plan.values()
        main = {key: (main if key in invalid else new)[key] for key in new if key not in invalid or key in main}
        main = main if number % 3 == 1 else tidied(cluster, main)

    assert {"accepted", "refused", "gone"} <= set(seen)


def tidied(kube: Kube, main: Repository) -> Repository:
    """Delete the refused RecordSets, until there are none."""
    while refused := [key for key, one in verdicts(kube).items() if one == "refused"]:
        for key in refused:
            kube.delete(API, *key)
        settle(kube, dict.fromkeys(refused, "gone"), "the deletion of refused RecordSets")
    settle(kube, {key: "gone" for key, one in verdicts(kube).items() if one == "waits"}, "the end of all deletions")
    return {key: main[key] for key in verdicts(kube)}
