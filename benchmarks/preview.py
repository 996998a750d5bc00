"""CPU time of the plan for `init`'s output in a cluster with 1,000 Ingresses, beside that of the list of problems.

`python -m benchmarks.preview [--runs N]` prints JSON lines. The list is measured before the manifests are applied, and
after the real controllers have published the records. The cluster is in memory, so the CPU time includes the encoding
of its answers. It does not include the imports.
"""

import argparse
import gc
import logging
import tempfile
import time
from contextlib import closing
from pathlib import Path

import pytest
import structlog

from benchmarks.machine import facts
from benchmarks.rig import emit
from benchmarks.runs import summary
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.pipeline_preview import INGRESSES_OF_A_TEAM, BeforeFirstApply

MOST_RATIO = 2
"""The goal: the plan costs at most this many times the CPU of the list of problems."""
PROBLEMS = ("records", "--problems", "--all-namespaces")


def measure(case: str, options: argparse.Namespace, *arguments: object) -> float:
    """Print the row of a command, and return its median. The garbage collector is off, as it is in a command."""
    called(*arguments)  # imports all that the command needs
    seconds = []
    for _ in range(options.runs):
        gc.collect()
        gc.disable()
        began = time.process_time()
        ended = called(*arguments)
        seconds.append(round(time.process_time() - began, 3))
        gc.enable()
        assert ended.status == 0, ended.err
    row = summary([{"cpu_seconds": spent} for spent in seconds])
    emit({"bench": "preview", "case": case, "n": options.teams * INGRESSES_OF_A_TEAM, **row})
    return float(str(row["cpu_seconds"]))


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=5)
    parser.add_argument("--teams", type=int, default=200, help=f"namespaces with {INGRESSES_OF_A_TEAM} Ingresses each")
    options = parser.parse_args()
    structlog.configure(wrapper_class=structlog.make_filtering_bound_logger(logging.ERROR))
    emit(facts())
    with pytest.MonkeyPatch.context() as monkeypatch, tempfile.TemporaryDirectory() as folder:
        running = BeforeFirstApply(monkeypatch, Path(folder), options.teams)
        with closing(running.clock):
            plan = measure("plan", options, "plan", "-f", running.manifests, "--namespace=default")
            before = measure("problems-before", options, *PROBLEMS)
            running.apply_manifests()
            after = measure("problems-after", options, *PROBLEMS)
    ratios = {"ratio_before": round(plan / before, 2), "ratio_after": round(plan / after, 2)}
    emit({"bench": "preview", "case": "plan", **ratios, "goal": MOST_RATIO})


if __name__ == "__main__":
    main()
