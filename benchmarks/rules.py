"""CPU time of the plan for a Zone's changed rules, with 10,000 RecordSets and a rule for each of 1,000 teams.

`python -m benchmarks.rules [--runs N] [--teams N]` prints JSON lines. The cluster is in memory, so the CPU time
includes the encoding of its answers. The Zone has no ledger, so nothing is spent on reading one.
"""

import argparse
import gc
import json
import tempfile
import time
from collections.abc import Sequence
from pathlib import Path

import pytest

from benchmarks.machine import facts
from benchmarks.rig import emit
from benchmarks.runs import summary
from kubectl_dns.client.cluster import Document
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.memory_cluster import PUBLIC, SHARED_CLASS, MemoryCluster, claim

HOSTS_OF_A_TEAM = 10
"""The first rules allow all but the last."""
REFUSED = [{"type": "Accepted", "status": "False", "reason": "NotAllowedByZone", "observedGeneration": 1}]


def make_zone(allowed_hosts: Sequence[int]) -> Document:
    """Return the Zone with a rule for each team, which allows so many of its hosts."""
    rules = []
    for team, hosts in enumerate(allowed_hosts):
        records = [{"name": {"pattern": rf"h[0-{hosts - 1}]\.t{team}"}, "types": ["A"]}]
        rules.append({"namespaces": {"selector": {"matchLabels": {"team": f"t{team}"}}}, "records": records})
    return changed(PUBLIC, spec__allowedRecordSets=rules)


def make_team(name: str) -> list[Document]:
    """Return a namespace and its RecordSets."""
    objects = [{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": {"team": name}}}]
    for host in range(HOSTS_OF_A_TEAM):
        place = {"spec__name": f"h{host}.{name}", "status__fqdn": f"h{host}.{name}.example.com"}
        objects.append(claim(f"h{host}", metadata__namespace=name, **place))
    objects[-1] = changed(objects[-1], status__conditions=REFUSED)
    return objects


def measure(case: str, file: Path, options: argparse.Namespace) -> None:
    """Print the row of one plan. The garbage collector is off, as it is in a command."""
    seconds = []
    result = ""
    for _ in range(options.runs):
        gc.collect()
        gc.disable()
        began = time.process_time()
        ended = called("plan", "-f", file, "--namespace=default")
        seconds.append(round(time.process_time() - began, 3))
        gc.enable()
        assert ended.status == 0, ended
        result = ended.err.strip()
    row = summary([{"cpu_seconds": spent} for spent in seconds])
    emit({"bench": "rules", "case": case, "n": options.teams * HOSTS_OF_A_TEAM, "result": result, **row})


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--teams", type=int, default=1000, help=f"namespaces with {HOSTS_OF_A_TEAM} RecordSets each")
    options = parser.parse_args()
    today = [HOSTS_OF_A_TEAM - 1] * options.teams
    cases = {
        "unchanged": today,
        "one-wider": [HOSTS_OF_A_TEAM, *today[1:]],
        "all-wider": [HOSTS_OF_A_TEAM] * options.teams,
        "all-narrower": [1] * options.teams,
    }
    emit(facts())
    with pytest.MonkeyPatch.context() as monkeypatch, tempfile.TemporaryDirectory() as folder:
        cluster = MemoryCluster(monkeypatch, SHARED_CLASS, make_zone(today))
        for team in range(options.teams):
            cluster.add(*make_team(f"t{team}"))
        file = Path(folder, "zone.json")
        for case, allowed_hosts in cases.items():
            file.write_text(json.dumps(make_zone(allowed_hosts)))
            called("plan", "-f", file, "--namespace=default", "--offline")  # imports all that the command needs
            measure(case, file, options)


if __name__ == "__main__":
    main()
