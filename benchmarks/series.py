"""A series on one stack. In each run, the floor, each version of dnsapi and ExternalDNS take turns with one bulk."""

import argparse
import shlex
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from dataclasses import replace
from functools import partial
from itertools import cycle
from pathlib import Path

from benchmarks import floor, routes
from benchmarks.arrivals import LIMIT, await_programmed
from benchmarks.beside import TODAY, runner_of
from benchmarks.bulks import Routes, Shape
from benchmarks.dns_providers import NAMES, Provider, Route53Provider, launch
from benchmarks.failover_run import OTHER, OTHER_DOMAIN, OTHER_HOSTS, Change, Program
from benchmarks.machine import describe_machine
from benchmarks.peer import OURS, THEIRS, is_peer_idle, launch_peer, peer_binary
from benchmarks.rig import emit, progress, stack, with_default_pace
from benchmarks.runs import summary
from e2e.bulk_objects import NAMESPACE, zone_of
from e2e.claims import DNS
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.releases import SOURCES, services_of, start_services, stop_services, with_services
from e2e.stack.bringup import await_service
from e2e.stack.layout import SYSTEM_NAMESPACE
from e2e.stack.services import ROUTE53, WEBHOOK, Runner, replaced
from e2e.stack.stack import Stack
from e2e.suite.manifests import namespace
from e2e.toolchain import daemons
from libdnsapi.api.meta import JsonObject


def add_options(parser: argparse.ArgumentParser) -> None:
    """Add the options of a series."""
    parser.add_argument("--provider", choices=NAMES, default=NAMES[0])
    parser.add_argument("--external-dns", type=peer_binary, help="the binary; without it, only dnsapi is measured")
    parser.add_argument("--tuning", type=shlex.split, help="other arguments for the tuned ExternalDNS, in one string")
    parser.add_argument("--beside", nargs="*", default=[], metavar="COMMIT", help="also measure these versions")
    parser.add_argument("--runs", type=int, choices=range(1, 10), default=3)
    parser.add_argument("--peer-runs", type=int, default=9, help="ExternalDNS takes part in at most so many runs")
    parser.add_argument("--minutes", type=float, default=90, help="after so many, all is ended")


class Rows:
    """The figures of all runs, by program and version."""

    def __init__(self, heading: JsonObject) -> None:
        """Start without figures. Each line begins with `heading`."""
        self._heading = heading
        self._runs: dict[tuple[str, str], list[JsonObject]] = {}
        self._floor_seconds = 0.0

    def add_floor(self, seconds: float) -> None:
        """Begin a run. Its other figures are compared with this floor."""
        self._floor_seconds = round(seconds, 3)
        self.add("floor", TODAY, {"seconds": self._floor_seconds})

    def add(self, program: str, version: str, figures: JsonObject) -> None:
        """Print the figures of one measurement at once, in case the benchmark is ended early."""
        if self._floor_seconds:
            ratio = round(float(str(figures["seconds"])) / self._floor_seconds, 2)
            figures = {"seconds": figures["seconds"], "ratio_to_floor": ratio} | figures
        runs = self._runs.setdefault((program, version), [])
        runs.append(figures)
        names: JsonObject = {"program": program, "version": version, "run": len(runs)}
        emit(self._heading | names | figures)

    def emit_medians(self) -> None:
        """Print the medians of each program and version, with their least and greatest values."""
        for (program, version), runs in self._runs.items():
            names: JsonObject = {"program": program, "version": version, "run": "median", "machine": describe_machine()}
            emit(self._heading | names | summary(runs))


class Series:
    """A stack with a bulk's objects. Between two turns, no service runs."""

    def __init__(self, found: Stack, kube: Kube, provider: Provider, bulk: Routes) -> None:
        """Use a stack whose services are installed for this provider."""
        self._found = found
        self._kube = kube
        self._provider = provider
        self._bulk = bulk
        self._addresses = cycle(f"192.0.2.{last}" for last in range(1, 255))
        self._address = None if bulk.verb == "create" else next(self._addresses)
        """What the objects have before a bulk."""

    def prepare(self) -> None:
        """Create the Zones and the other team's routes, and those of the bulk unless each turn deletes them."""
        kube = self._kube
        routes.install_gateway_api(kube)
        kube.apply_all([namespace(NAMESPACE), namespace(OTHER), routes.gateway(OTHER, OTHER)])
        for number, host in enumerate(OTHER_HOSTS.values()):
            routes.add_route(kube, f"r{number}", OTHER, host, OTHER)

        with self._run_ours(self._hurry()) as program:
            platform = self._provider.build_platform()
            zones = [_build_zone(domain, platform[-1]) for domain in self._provider.domains]
            kube.apply_all([*platform, *zones, routes.pipeline("dns-api")])
            await_programmed(kube, "Zone")
            other_address = self._move_other()
            if self._bulk.verb == "delete":
                program.settle({}, other_address)
            else:
                self._fill(program, other_address)

    def measure_floor(self) -> float:
        """Return the seconds of a plain client."""
        self._found.runner.start(WEBHOOK)
        await_service(self._found.runner, WEBHOOK)
        kubeconfig = self._found.layout.kubeconfig(SOURCES.name)
        if self._bulk.verb == "update":
            names = [found["metadata"]["name"] for found in self._kube.list(DNS, "RecordSet", NAMESPACE)]
            self._address = next(self._addresses)
            seconds = floor.time_updates(kubeconfig, names, self._address)
            self._bulk.change(self._address)  # or else the sources would undo these updates
            with self._run_ours(self._hurry()) as program:
                program.settle(self._bulk.expect_records(self._address), self._move_other())
            return seconds

        model = self._kube.list(DNS, "RecordSet", OTHER)[0]
        creations = floor.time_creations(kubeconfig, self._bulk.births, model)
        deletions = floor.time_deletions(kubeconfig, self._bulk.births)
        stop_services(self._found)
        return creations if self._bulk.verb == "create" else deletions

    def measure_ours(self, runner: Runner) -> JsonObject:
        """Measure a version of dnsapi that has just started, so that no earlier turn has used its budgets."""
        if self._bulk.verb == "delete":
            with self._run_ours(self._hurry()) as program:
                self._fill(program, self._move_other())

        # Once DNS has this edit, each controller is the leader.
        other_address, calls = self._move_other(), self._provider.count_calls()
        with self._run_ours(runner) as program:
            program.settle(self._bulk.expect_records(self._address), other_address)
            self._provider.await_budget(calls)
            address = self._choose_address()
            figures = self._measure(program, address)
            if self._bulk.verb == "create":
                self._take_back()
            elif self._bulk.verb == "update":
                self._address = address
        return figures

    def measure_theirs(self, name: str, binary: Path, tuning: Sequence[str]) -> JsonObject:
        """Measure ExternalDNS at a new provider of this name. Afterwards, the objects are as dnsapi left them."""
        if self._bulk.verb == "delete":
            self._bulk.create(self._address)
        other_address = self._move_other()
        folder = Path(tempfile.mkdtemp(dir=self._found.layout.directory)) / name
        with launch(name, folder, self._provider.domains) as provider:
            arguments, environment = provider.prepare_peer()
            sources = [f"--source={source}" for source in self._bulk.sources]
            metrics = launch_peer(self._found, binary, [*arguments, *sources, *tuning], environment)
            program = Program(self._found, self._kube, provider, [THEIRS], has_statuses=False)
            program.settle(self._bulk.expect_records(self._address), other_address)
            eventually(partial(is_peer_idle, metrics), pause=0.3, what="an idle ExternalDNS")
            figures = self._measure(program, self._choose_address())
            daemons.stop_recorded(THEIRS, self._found.layout.pids)
        if self._bulk.verb != "delete":
            self._bulk.change(self._address)
        return figures | {"tuning": list(tuning)}

    def _measure(self, program: Program, address: str | None) -> JsonObject:
        before, after = self._bulk.expect_records(self._address), self._bulk.expect_records(address)
        change = Change(partial(self._bulk.change, address), before, after, next(self._addresses))
        return program.measure(change, len(self._bulk.births))

    def _choose_address(self) -> str | None:
        return None if self._bulk.verb == "delete" else next(self._addresses)

    def _fill(self, program: Program, other_address: str) -> None:
        """Create the objects while dnsapi runs, so that each RecordSet enters the ledger when its object is born."""
        progress(f"{len(self._bulk.births):,} objects are born")
        self._bulk.create(self._address)
        program.settle(self._bulk.expect_records(self._address), other_address)

    def _take_back(self) -> None:
        """Leave the Gateway without an address, and wait until dnsapi has deleted the records."""
        progress("deleting the records")
        self._bulk.change(None)
        eventually(
            lambda: len(self._kube.list(DNS, "RecordSet", NAMESPACE)),
            lambda left: not left,
            within=LIMIT,
            pause=1,
            what="no RecordSets (so many are left)",
        )

    def _move_other(self) -> str:
        address = next(self._addresses)
        routes.set_address(self._kube, OTHER, address, OTHER)
        return address

    def _hurry(self) -> Runner:
        """Return today's services at a pace for preparations."""
        return replace(self._found.runner, extra={ROUTE53.name: ["--requests-per-second=1000"]})

    @contextmanager
    def _run_ours(self, runner: Runner) -> Iterator[Program]:
        version = replace(self._found, runner=runner)
        start_services(version)
        processes = [service.name for service in services_of(version)]
        yield Program(version, self._kube, self._provider, processes, has_statuses=True)
        stop_services(version)


def run_series(heading: JsonObject, kind: type[Routes], shape: Shape, options: argparse.Namespace) -> None:
    """Measure one kind of bulk, and print a line for each measurement and then the medians."""
    rows = Rows(heading | {"provider": options.provider, **shape._asdict()})
    domains = [OTHER_DOMAIN, *(f"z{number}.example.com" for number in range(shape.zones))]
    with stack({}) as bare, closing(bare.kube()) as kube, closing(bare.kube()) as own_kube, ExitStack() as launches:
        provider: Provider = Route53Provider(domains, bare.emulator)
        if options.provider != "route53":
            provider = launches.enter_context(launch(options.provider, bare.layout.directory / "provider", domains))
        found = _install(bare, provider, kind.sources)
        series = Series(found, kube, provider, kind(found, own_kube, shape))
        series.prepare()

        today = with_default_pace(found.runner) if provider.service is ROUTE53 else found.runner
        runners = {version: runner_of(today, version) for version in (TODAY, *options.beside)}
        tunings = {"defaults": [], "tuned": options.tuning or provider.tune_peer(updates=kind.verb == "update")}
        for run in range(options.runs):
            if kind.has_floor:
                rows.add_floor(series.measure_floor())
            for version, runner in runners.items():
                rows.add(OURS, version, series.measure_ours(runner))
            if options.external_dns and run < options.peer_runs:
                for name, tuning in tunings.items():
                    rows.add(THEIRS, name, series.measure_theirs(options.provider, options.external_dns, tuning))
    rows.emit_medians()


def _install(bare: Stack, provider: Provider, sources: Sequence[str]) -> Stack:
    """Return the stack with the sources, and with no other provider's controller. No service runs."""
    controller = provider.service
    values = {"enabled": True, "settings": {"secretNamespaces": [NAMESPACE]}}
    with closing(bare.kube()) as kube:
        kube.apply(namespace(NAMESPACE))
    found = with_services(bare, {controller: values, SOURCES: {}})
    bare.kill(WEBHOOK)  # which would drain for seconds
    stop_services(bare)

    arguments = dict(found.runner.chart_arguments)
    if controller is not ROUTE53:
        del arguments[ROUTE53.name]
    # The guard would hold a bulk of deletions for a person, and the webhook would drain at each turn.
    arguments[controller.name] = [
        *replaced(arguments[controller.name], {"--max-delete-count": "0"}),
        *provider.list_controller_arguments(),
    ]
    arguments[WEBHOOK.name] = replaced(arguments[WEBHOOK.name], {"--drain": "0s"})
    arguments[SOURCES.name] = [
        "--controllers=sources",
        f"--lease-namespace={SYSTEM_NAMESPACE}",
        "--gateway-address-grace=0s",  # so that a first address can be taken back
        *(f"--source={source}" for source in sources),
    ]
    return replace(found, runner=replace(found.runner, chart_arguments=arguments))


def _build_zone(domain: str, zone_class: Document) -> Document:
    """Return a Zone that both teams may use."""
    zone: Document = zone_of(domain.partition(".")[0], domain)
    teams = {
        "matchExpressions": [{"key": "kubernetes.io/metadata.name", "operator": "In", "values": [NAMESPACE, OTHER]}]
    }
    rule = {"namespaces": {"selector": teams}, "records": [{"name": {"pattern": ".+"}, "types": ["A", "CNAME"]}]}
    zone["spec"] |= {"provider": zone_class["spec"]["provider"], "allowedRecordSets": [rule]}
    return zone
