"""Time and peak memory of every command of `kubectl dns`, beside the nearest command of kubectl.

`python -m benchmarks.plugin [--commands NAME...] [--beside COMMIT]` prints JSON lines: one for each command, size,
user, distance and version. `times_kubectl` is the ratio of the medians. The versions and kubectl take turns.
"""

import argparse
import asyncio
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from itertools import count, product
from pathlib import Path
from urllib.parse import urlsplit

from benchmarks.cluster import digested
from benchmarks.machine import facts
from benchmarks.plugin import scene
from benchmarks.plugin.cases import BOTH, CASES, Case
from benchmarks.plugin.programs import CommandFailedError, Shell, install
from benchmarks.rig import emit, progress, stack
from benchmarks.runs import summary
from e2e.releases import unpack
from e2e.stack.layout import ROOT
from e2e.stack.stack import Stack
from e2e.toolchain.endings import make_orderly
from e2e.toolchain.relay import Relay
from libdnsapi.api.meta import JsonObject

TODAY, KUBECTL = "today", "kubectl"
_runs = count()


class Bench:
    """The programs and kubeconfigs of one stack."""

    def __init__(self, versions: Mapping[str, Path], kubeconfigs: Mapping[tuple[str, int], Path], runs: int) -> None:
        """Take the folder of each version's programs, and the kubeconfig of each user and distance."""
        self._versions = versions
        self._kubeconfigs = kubeconfigs
        self._runs = runs
        self.has_failed = False

    def warm_up(self) -> None:
        """Let kubectl fill its caches of the server's kinds and schemas, which a user's kubectl has."""
        for kubeconfig in self._kubeconfigs.values():
            self._time(CASES["plan"], KUBECTL, kubeconfig)

    def compare(self, name: str, user: str, distance: int, **labels: int) -> None:
        """Print the rows of one command. If it fails, say so and let the others go on."""
        samples: dict[str, list[JsonObject]] = {version: [] for version in (KUBECTL, *self._versions)}
        try:
            for _, version in product(range(self._runs), samples):
                samples[version].append(self._time(CASES[name], version, self._kubeconfigs[user, distance]))
        except CommandFailedError as error:
            progress(f"error: {name}, {user}: {error}")
            self.has_failed = True
            return

        kubectl = summary(samples.pop(KUBECTL))
        head: JsonObject = {"bench": "plugin", "case": name, **labels}
        if CASES[name].users:
            head |= {"user": user, "distance_ms": distance}
        for version, rows in samples.items():
            ours = summary(rows)
            ratio = round(float(str(ours["ms"])) / float(str(kubectl["ms"])), 2)
            beside = {"times_kubectl": ratio, "kubectl_ms": kubectl["ms"], "kubectl_peak_mib": kubectl["peak_mib"]}
            emit(head | {"version": version} | beside | ours)

    def _time(self, case: Case, version: str, kubeconfig: Path) -> JsonObject:
        run = next(_runs)
        scene.write_inputs(kubeconfig.parent, run)
        shell = Shell(kubeconfig, self._versions[TODAY if version == KUBECTL else version])
        if case.before:
            shell.time_kubectl(case.before)
        if version == KUBECTL:
            return shell.time_kubectl(case.nearest.format(run=run))
        return shell.time_kubectl(case.ours.format(run=run))


@contextmanager
def reach(found: Stack, distance: int) -> Iterator[str]:
    """Yield an address of the API server to which a round trip takes so many milliseconds."""
    server = found.control_plane.server
    if not distance:
        yield server
        return
    with Relay("127.0.0.1", urlsplit(server).port or 443, round_trip_seconds=distance / 1000) as relay:
        yield f"https://127.0.0.1:{relay.port}"


def install_versions(commits: list[str], folder: Path) -> dict[str, Path]:
    """Return the folders with the programs of today and of each commit."""
    versions = {TODAY: install(ROOT, folder / TODAY)}
    for commit in commits:
        unpack(commit, folder / "sources" / commit)
        versions[commit] = install(folder / "sources" / commit, folder / commit)
    return versions


def measure(found: Stack, bench: Bench, options: argparse.Namespace) -> None:
    """Time the commands that need no cluster, and then the others at each size."""
    bench.warm_up()
    for name in options.commands:
        if not CASES[name].users:
            bench.compare(name, options.users[0], options.distances[0])

    for records in options.records:
        asyncio.run(scene.grow(found, records))
        asyncio.run(digested(found))
        progress(f"{records} records are live")
        for name, user, distance in product(options.commands, options.users, options.distances):
            if user in CASES[name].users:
                bench.compare(name, user, distance, n=records)


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--commands", nargs="+", choices=CASES, default=list(CASES), metavar="NAME")
    parser.add_argument("--records", type=int, nargs="+", default=[20, 10_000], help="from 20, the smallest first")
    parser.add_argument("--users", nargs="+", choices=BOTH, default=BOTH)
    parser.add_argument("--distances", type=int, nargs="+", default=[0, 80], help="round trips in milliseconds")
    parser.add_argument("--runs", type=int, default=1)
    parser.add_argument("--beside", nargs="*", default=[], metavar="COMMIT")
    options = parser.parse_args()
    make_orderly()
    emit(facts())
    with stack({}) as found, ExitStack() as relays:
        folder = found.layout.directory / "plugin"
        versions = install_versions(options.beside, folder)
        scene.set_up(found)
        kubeconfigs = {}
        for distance in options.distances:
            server = relays.enter_context(reach(found, distance))
            for user in options.users:
                path = folder / f"{user}-{distance}.kubeconfig"
                kubeconfigs[user, distance] = scene.write_kubeconfig(found, user, server, path)
        bench = Bench(versions, kubeconfigs, options.runs)
        measure(found, bench, options)
    if bench.has_failed:
        raise SystemExit("error: some commands failed, and have no rows")


if __name__ == "__main__":
    main()
