"""The `bench-` targets of `make`, each at the smallest size that takes all its steps."""

import shlex
import subprocess

from tools.generated import ROOT

SMALLEST = {
    "bench-certificates": "MODEL=all-at-once INSYNC=1 SLEEP=1 BENCH_ARGS='--renewals 2'",
    "bench-change": "BENCH_ARGS='--sizes 100 110'",
    "bench-cluster": "ZONES=4 RECORDS=16 BENCH_ARGS='--steps 2'",
    "bench-console": "N=200",
    "bench-failover": "SHAPE=4/2 RUNS=1",
    "bench-failover-flood": "RUNS=1 BENCH_ARGS='--routes 4 --flood 10'",
    "bench-files": "N=20",
    "bench-first-address": "RUNS=1 BENCH_ARGS='--routes 8'",
    "bench-followers": "BENCH_ARGS='--sizes 10 --edits 1'",
    "bench-grants": "BENCH_ARGS='--namespaces 2 --records 5'",
    "bench-history": "BENCH_ARGS='--changes 300'",
    "bench-import": "N=20",
    "bench-large-namespace": "BENCH_ARGS='--small 10 --large 1'",
    "bench-large-objects": "SHAPE=deep-json",
    "bench-namespaces": "RUNS=1 BENCH_ARGS='--namespaces 2'",
    "bench-pace": "N=8 BENCH_ARGS='--each 1'",
    "bench-peer": "N=8",
    "bench-plan": "BENCH_ARGS='--sizes 10 20 --runs 1'",
    "bench-plugin": "RUNS=1 BESIDE=HEAD BENCH_ARGS='--records 20 --distances 80 --commands help records'",
    "bench-preview": "RUNS=1 BENCH_ARGS='--teams 2'",
    "bench-protection": "BENCH_ARGS='--records 10 20 --runs 1'",
    "bench-rebuild": "NAMES=8 RUNS=1",
    "bench-rules": "RUNS=1 BENCH_ARGS='--teams 2'",
    "bench-servers": "SERVER=bind BENCH_ARGS='--records 8'",
    "bench-sources": "BENCH_ARGS='--routes 100 --sizes 60,70'",
    "bench-start": "RUNS=1 BESIDE=HEAD BENCH_ARGS='--records 30 --per-zone 10'",
    "bench-switch": "NAMES=4 RUNS=1",
    "bench-takeover": "BENCH_ARGS='--records 10 20 --runs 1'",
    "bench-teams": "RUNS=1 BENCH_ARGS='--teams 25 --flood 100'",
    "bench-unmanaged": "N=100 BENCH_ARGS='--runs 1'",
    "bench-webhook": "RUNS=1 BENCH_ARGS='--sizes 10 20'",
    "bench-zone": "N=30 BENCH_ARGS='--rounds 1'",
    "bench-zones": "ZONES=5",
}
"""The variables for a trial. No row names ExternalDNS, because the tests have no binary of it."""
FURTHER = [
    ("bench-failover", "PROVIDER=bind SHAPE=4/2 RUNS=2 BESIDE=HEAD"),
    ("bench-failover", "PROVIDER=cloudflare SHAPE=4/2 RUNS=1 BULK=ingresses"),
    ("bench-failover", "PROVIDER=bind SHAPE=4/1 RUNS=1 BULK=deletions"),
    ("bench-failover", "PROVIDER=bind SHAPE=4/1 RUNS=1 BULK=cnames"),
    ("bench-first-address", "PROVIDER=cloudflare RUNS=2 BENCH_ARGS='--routes 4'"),
]
"""Trials of further providers and bulks, which are repetitions."""


def list_commands(target: str, variables: str) -> list[list[str]]:
    """Return the module and the options of each command that `make` would run."""
    command = ["make", "--dry-run", "--no-print-directory", "--old-file=.venv/.synced", target]
    printed = subprocess.check_output([*command, *shlex.split(variables)], cwd=ROOT, text=True)  # noqa: S603 — the user's make
    return [shlex.split(line.partition(" -m ")[2]) for line in printed.splitlines()]
