"""A quiet team edits a record while a neighbour in its Zone misbehaves; a JSON line for each kind of neighbour.

The emulator has the profile `aws`, and the controllers have their defaults. If ExternalDNS is named, it gets the same
records and the same flood afterwards. Numbers are medians of the runs.
"""

import argparse
import time
from collections import defaultdict
from contextlib import closing
from functools import partial
from pathlib import Path

from benchmarks import rig
from benchmarks.arrivals import LIMIT, Arrivals
from benchmarks.machine import facts
from benchmarks.peer import OURS, THEIRS, peer_binary, start_peer
from benchmarks.runs import summary
from benchmarks.teams import shared_zone
from benchmarks.teams.neighbour import ROOM, SOME, Neighbour
from benchmarks.teams.shared_zone import APART, EACH, PEER, SHARED, TeamRecord
from benchmarks.trial import build_aws_settings, shorten
from e2e.claims import DNS
from e2e.emulators.route53.profiles import QUICK
from e2e.kube import Kube
from e2e.polling import eventually
from e2e.stack import installation
from e2e.stack.services import SERVICES
from e2e.stack.stack import Stack
from e2e.toolchain import daemons, externaldns
from e2e.toolchain.endings import make_orderly
from libdnsapi.api.meta import JsonObject

NEWCOMERS = shorten(5, trial=1)
TEAMS_AT_ONCE = 100
CALM_SECONDS = shorten(15.0, trial=0.5)
"""Long enough to refill the account's budgets."""


def add_teams(found: Stack, kube: Kube, teams: range) -> None:
    """Create ordinary teams, and wait until their records are Programmed."""
    for start in range(0, len(teams), TEAMS_AT_ONCE):
        some = teams[start : start + TEAMS_AT_ONCE]
        for team in some:
            shared_zone.add_namespace(kube, f"team-{team}")
        shared_zone.publish_records(found, shared_zone.list_records(some))
        rig.progress(f"teams: {some.stop:,}")
    for team in teams:
        shared_zone.await_statuses(kube, f"team-{team}")


def measure_newcomers(found: Stack, kube: Kube, prefix: str) -> JsonObject:
    """Return our services' CPU for a new namespace and its first record, until that is Programmed."""
    before = rig.usages(found)
    for number in range(NEWCOMERS):
        shared_zone.add_namespace(kube, namespace := f"{prefix}-{number}")
        kube.create(TeamRecord(namespace, 0).build_manifest())
        shared_zone.await_statuses(kube, namespace)
    after = rig.usages(found)
    seconds = sum(after[one.component].cpu_seconds - before[one.component].cpu_seconds for one in SERVICES)
    return {"cpu_ms": round(1000 * seconds / NEWCOMERS)}


def grow_zone(found: Stack, kube: Kube, teams: int, runs: int) -> None:
    """Create a tenth of the teams and then the rest. Print what a new team costs at both sizes."""
    shared_zone.add_zones(kube)
    for added in (range(teams // 10), range(teams // 10, teams)):
        add_teams(found, kube, added)
        time.sleep(CALM_SECONDS)
        rows = [measure_newcomers(found, kube, f"new-{added.stop}-{run}") for run in range(runs)]
        rig.emit({"bench": "teams", "figure": "a new team", "teams": added.stop, **summary(rows)})
    shared_zone.publish_records(found, shared_zone.list_records([shared_zone.QUIET_TEAM], APART))


def measure_neighbours(found: Stack, kube: Kube, flood: int, runs: int) -> None:
    """Print the quiet team's waits beside each act of a neighbour."""
    rig.with_defaults(found)
    Arrivals(found.emulator).of([TeamRecord(shared_zone.QUIET, 0).edit_ttl(kube)])
    rows = defaultdict(list)
    for run in range(runs):
        shared_zone.add_namespace(kube, namespace := f"loud-{run}")
        found.emulator.settings(**build_aws_settings())
        time.sleep(CALM_SECONDS)
        with closing(found.kube()) as own:
            for name, act in Neighbour(found, own, namespace, flood).list_acts().items():
                rows[name].append(shared_zone.time_edits(found, kube, (SHARED, APART), act))
                rig.progress(f"the neighbour {name}: {rows[name][-1]}")
        found.emulator.profile(QUICK)
        read = partial(kube.list, DNS, "RecordSet", namespace)
        eventually(read, lambda left: not left, within=LIMIT, pause=5, what="the end of its RecordSets")
    for name, measured in rows.items():
        rig.emit({"bench": "teams", "program": OURS, "neighbour": name, **summary(measured)})


def measure_peer(found: Stack, kube: Kube, binary: Path, options: argparse.Namespace) -> None:
    """Stop our services, and print the quiet team's waits beside a flood at ExternalDNS."""
    for service in SERVICES:
        daemons.stop_recorded(service.name, found.layout.pids)
    installation.definitions(kube, externaldns.definitions())
    found.emulator.profile(QUICK)
    records, arrivals = shared_zone.list_records(range(options.teams), PEER), Arrivals(found.emulator)
    shared_zone.create_records(found, records)
    start_peer(found, binary, ["--source=crd", f"--domain-filter={PEER}.example.com"])
    arrivals.of((record.host, 300) for record in records)
    rows = []
    for run in range(options.runs):
        found.emulator.settings(**build_aws_settings())
        shared_zone.add_namespace(kube, namespace := f"peer-{run}")
        time.sleep(CALM_SECONDS)
        neighbour = Neighbour(found, kube, namespace, options.flood, PEER)
        rows.append(shared_zone.time_edits(found, kube, (PEER,), neighbour.flood_zone))
        rig.progress(f"{THEIRS}: {rows[-1]}")
        if run + 1 < options.runs:
            found.emulator.profile(QUICK)
            neighbour.delete_namespace()
    rig.emit({"bench": "teams", "program": THEIRS, "neighbour": "floods", **summary(rows)})


def main() -> None:
    """Read the options and run."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--teams", type=int, default=1000, help="namespaces with ten records each")
    parser.add_argument("--flood", type=int, default=1000, help="the neighbour's records")
    parser.add_argument("--external-dns", type=peer_binary, help="the binary; without it, only dnsapi is measured")
    parser.add_argument("--runs", type=int, choices=range(1, 10), default=3)
    parser.add_argument("--minutes", type=float, default=90, help="after so many, all is ended")
    options = parser.parse_args()
    # The neighbour deletes more than its flood. If two runs delete half of the Zone, the guard holds them for good.
    within_guard = options.teams * EACH // 2 - SOME - ROOM
    if not 100 <= options.flood <= min(4 * options.teams, within_guard, 4000):
        parser.error(
            "--flood: from 100 to 4,000, and at most four for each team, or fewer below 124 teams. "
            "The Zone would stop a larger one. The smallest size is --teams 45 --flood 100"
        )
    make_orderly()
    rig.emit(facts())
    with rig.deadline(60 * options.minutes), rig.stack({}) as found, closing(found.kube()) as kube:
        grow_zone(found, kube, options.teams, options.runs)
        measure_neighbours(found, kube, options.flood, options.runs)
        if options.external_dns:
            measure_peer(found, kube, options.external_dns, options)


if __name__ == "__main__":
    main()
