"""CPU time and requests of the plugin's views of a whole cluster, with 100 and with 1,000 namespaces.

`python -m benchmarks.namespaces [--runs N]` prints JSON lines. The user is an administrator. The cluster is in memory,
so the CPU time includes the encoding of its answers. It does not include the imports.
"""

import argparse
import gc
import time

from benchmarks.machine import facts
from benchmarks.rig import emit
from benchmarks.runs import summary
from libdnsapi.api.meta import JsonObject
from tests.kubectl_dns.namespace_cluster import ManyNamespaces
from tests.kubectl_dns.namespace_views import CASES

MOST_GROWTH = 12
"""The goal: ten times the namespaces cost at most this many times the CPU."""


def measure(case: str, teams: int) -> JsonObject:
    """Return the figures of one run. The garbage collector is off, as it is in a command."""
    cluster = ManyNamespaces(teams)
    gc.collect()
    gc.disable()
    with cluster.serving():
        began = time.process_time()
        CASES[case]()
        spent = time.process_time() - began
    gc.enable()
    requests = cluster.requests
    pages = requests.pop("pages", 0)
    return {"cpu_seconds": round(spent, 3), "requests": requests.total(), "further_pages": pages}


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--namespaces", type=int, default=100, help="of the smaller cluster")
    options = parser.parse_args()
    few, many = options.namespaces, 10 * options.namespaces
    emit(facts())
    for case in CASES:
        measure(case, 1)  # imports all that the case needs
        seconds = {}
        for teams in (few, many):
            row = summary([measure(case, teams) for _ in range(options.runs)])
            emit({"bench": "namespaces", "case": case, "n": teams, **row})
            seconds[teams] = float(str(row["cpu_seconds"]))
        growth = round(seconds[many] / seconds[few], 1)
        emit({"bench": "namespaces", "case": case, "cpu_growth": growth, "goal": MOST_GROWTH})


if __name__ == "__main__":
    main()
