"""How soon a large, settled cluster publishes again: after a start, and after its leaders stop beside standbys.

`python -m benchmarks.start --beside COMMIT` also runs the controllers of that commit on the same stack. It prints JSON
lines. Unlike `benchmarks.cluster`, it does not wait until every zone was compared with the provider.
"""

import argparse
import asyncio
import time
from collections.abc import Sequence
from dataclasses import replace
from itertools import count

from benchmarks.beside import TODAY, runner_of
from benchmarks.cluster import SERVICES, Cluster
from benchmarks.etcd import etcd_of
from benchmarks.machine import facts
from benchmarks.rig import client_of, emit, stack, until, usages
from benchmarks.runs import summary
from benchmarks.trial import build_aws_settings
from e2e.bulk_objects import NAMESPACE
from e2e.emulators.route53.profiles import QUICK
from e2e.stack.services import Runner, Service
from e2e.toolchain import daemons
from e2e.toolchain.endings import make_orderly
from e2e.toolchain.ports import free_ports
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject, ObjectKey

LIMIT = 600.0
STANDBYS = tuple(replace(each, own_name=f"{each.name}-standby") for each in SERVICES)
_edits = count()


async def start(cluster: Cluster, runner: Runner) -> JsonObject:
    """Start the controllers, and edit a record as soon as their caches are full."""
    before, began = usages(cluster.found, ()), time.monotonic()
    await _run(runner, SERVICES)
    row: JsonObject = {"caches_seconds": round(time.monotonic() - began, 1)}
    for name, used in usages(cluster.found, SERVICES).items():
        row[f"{name}_cpu_seconds"] = round(used.cpu_seconds - (before[name].cpu_seconds if name in before else 0), 1)
        row[f"{name}_rss_mib"] = round(used.rss_mib)
    return row | {"first_edit_seconds": await _edit(cluster)}


async def take_over(cluster: Cluster, runner: Runner, *, crash: bool) -> JsonObject:
    """Start standbys, stop the leaders as a rollout does or kill them, and edit a record once they have ended."""
    health, arguments, variables = dict(runner.ports.health), dict(runner.chart_arguments), {}
    for leader, standby, port in zip(SERVICES, STANDBYS, free_ports(len(SERVICES)), strict=True):
        health[standby.name], arguments[standby.name] = port, arguments[leader.name]
        variables[standby.name] = runner.environment(leader)
    ports = replace(runner.ports, health=health)
    await _run(replace(runner, ports=ports, chart_arguments=arguments, variables=variables), STANDBYS)
    began = time.monotonic()
    _stop(runner, SERVICES, crash=crash)
    stopped = time.monotonic()
    await _edit(cluster)
    return {"stop_seconds": round(stopped - began, 1), "takeover_seconds": round(time.monotonic() - began, 1)}


async def _run(runner: Runner, services: Sequence[Service]) -> None:
    for service in services:
        runner.start(service)
    await until(lambda: all(map(runner.is_ready, services)), LIMIT, 0.2)


def _stop(runner: Runner, services: Sequence[Service], *, crash: bool = False) -> None:
    running = [found for each in services if (found := daemons.running(each.name, runner.layout.pids))]
    for each in running:
        (daemons.kill if crash else daemons.ask)(each)
    for each in running:
        if not daemons.ended(each, daemons.STOP_GRACE_SECONDS):
            daemons.kill(each)


async def _edit(cluster: Cluster) -> float:
    """Edit a record in a zone from the middle of the queue. Return the seconds until Route 53 has it."""
    emulator, number = cluster.found.emulator, next(_edits)
    zones = sorted(f"z{each}x" for each in range(1, cluster.zones))
    key = ObjectKey(NAMESPACE, f"{zones[(len(zones) // 2 + number) % len(zones)]}-r{number % cluster.per_zone}")
    last, began = max((batch.sequence for batch in emulator.log()), default=0), time.monotonic()
    await cluster.client.merge_patch(RECORD_SETS, key, {"spec": {"ttl": 500}})
    await until(lambda: bool(emulator.log(last)), LIMIT, 0.1)
    return round(time.monotonic() - began, 1)


async def measure(cluster: Cluster, options: argparse.Namespace) -> None:
    """Measure each version at each size, and the standbys at the last size."""
    today, template = cluster.found.runner, await cluster.first()
    runners = {version: runner_of(today, version) for version in (TODAY, *options.beside)}
    for records in options.records:
        cluster.found.emulator.profile(QUICK)
        await cluster.grow(template, records // cluster.per_zone)
        cluster.found.emulator.settings(**build_aws_settings())
        for version, runner in runners.items():
            rows = []
            for _ in range(options.runs):
                row = await start(cluster, runner)
                if records == options.records[-1]:
                    row |= await take_over(cluster, runner, crash=options.crash)
                rows.append(row)
                _stop(runner, (*SERVICES, *STANDBYS))
            cluster.row("start", version=version, **summary(rows))


async def run(options: argparse.Namespace) -> None:
    """Run everything on one stack."""
    emit(facts())
    with stack({"insyncDelaySeconds": 1.0}) as found:
        client = await client_of(found)
        try:
            async with etcd_of(found.layout.control_plane) as etcd:
                await measure(Cluster(found, client, etcd, options.per_zone), options)
        finally:
            _stop(found.runner, STANDBYS)
            await client.close()


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--records", type=int, nargs="+", default=[25_000, 100_000], help="sizes, the smallest first")
    parser.add_argument("--per-zone", type=int, default=500, help="the records of each zone")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--beside", nargs="*", default=[], metavar="COMMIT")
    parser.add_argument("--crash", action="store_true", help="kill the leaders, so that their Leases must expire")
    options = parser.parse_args()
    make_orderly()
    asyncio.run(run(options))


if __name__ == "__main__":
    main()
