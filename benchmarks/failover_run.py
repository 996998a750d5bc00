"""One measurement: a bulk begins, another team edits meanwhile, and whichever program runs brings both to DNS."""

import time
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from benchmarks import routes
from benchmarks.arrivals import LIMIT, await_programmed
from benchmarks.dns_providers import Provider
from benchmarks.rig import Usage, counts, usage
from benchmarks.traffic import FIGURES, traffic
from benchmarks.trial import shorten
from e2e.claims import DNS, is_true
from e2e.kube import Kube
from e2e.polling import DeadlineError, eventually
from e2e.request_counts import object_writes
from e2e.stack.stack import Stack
from libdnsapi.api.meta import JsonObject

OTHER = "other"
"""The name of another team's namespace and Gateway, and of a Zone that the bulk does not touch."""
OTHER_DOMAIN = "other.example.com"
OTHER_HOSTS = {"other_team": "other.z0.example.com", "other_zone": f"www.{OTHER_DOMAIN}"}
"""That team has one host in a zone of the bulk, and one in that other Zone."""
OTHER_EDIT_SECONDS = shorten(3.0, trial=0.5)
"""When its Gateway gets a new address, counted from the start of the bulk."""
POLL_SECONDS = 0.05
REST_SECONDS = shorten(1.0, trial=0.2)
REST_SHARE = 0.06
"""Processes rest if together they use less than this share of a core for `REST_SECONDS`."""
CONTROL_PLANE = ("kube-apiserver", "etcd")


def divide_cpu(seconds_by_process: Mapping[str, float]) -> JsonObject:
    """Return the CPU of the measured programs, that of the control plane, and the control plane's share of both."""
    total = sum(seconds_by_process.values())
    control_plane = sum(seconds_by_process[name] for name in CONTROL_PLANE)
    return {
        "programs_cpu_seconds": round(total - control_plane, 1),
        "control_plane_cpu_seconds": round(control_plane, 1),
        "control_plane_cpu_percent": round(100 * control_plane / total) if total else 0,
    }


def count_spec_writes(writes: Mapping[str, int]) -> int:
    """Return how many of these writes created a slice or changed its spec, which only core does."""
    return sum(writes.get(f"{verb} zoneunitslices", 0) for verb in ("POST", "PUT", "PATCH", "APPLY"))


@dataclass(frozen=True)
class Change:
    """The edit that begins a bulk, the team's records before and after it, and the other team's next address."""

    make: Callable[[], None]
    before: Mapping[str, str]
    after: Mapping[str, str]
    other_address: str

    def list_hosts(self) -> set[str]:
        """Return the hosts whose records change."""
        return {host for host in {*self.before, *self.after} if self.before.get(host) != self.after.get(host)}


@dataclass(frozen=True)
class Program:
    """dnsapi or ExternalDNS, as these processes that write to this provider."""

    found: Stack
    kube: Kube
    provider: Provider
    processes: Sequence[str]
    has_statuses: bool

    def settle(self, records: Mapping[str, str], other_address: str) -> None:
        """Wait until the provider has exactly these records and the other team's, and all work is done."""
        wanted = {**records, **dict.fromkeys(OTHER_HOSTS.values(), other_address)}

        def list_wrong_records() -> list[tuple[str, str]]:
            self._await_rest()  # first, because reading all records takes CPU from the program
            return sorted(wanted.items() ^ self.provider.read_records().items())

        eventually(list_wrong_records, lambda wrong: not wrong, within=LIMIT, what="the right records (these differ)")
        if self.has_statuses:
            busy = self._sum_cpu()
            await_programmed(self.kube, "RecordSet")
            if self._sum_cpu() - busy > REST_SHARE * REST_SECONDS:
                self._await_rest()

    def measure(self, change: Change, size: int) -> JsonObject:
        """Time a bulk of so many objects. Calls count until DNS has all; writes and CPU until the program rests."""
        self.provider.take_writes()
        writes, earlier, calls = object_writes(self.kube), traffic(self.kube), self.provider.count_calls()
        before = self._read_usages()
        with self.provider.enforce_limits():
            times, in_dns = self._follow(change)
            calls = self.provider.count_calls() - calls
        self.settle(change.after, change.other_address)
        # A record counts at its first write. If it needs another one, the time is too short.
        times["records_written_later"] = len({write.host for write in self.provider.take_writes()})

        after, written = self._read_usages(), object_writes(self.kube) - writes
        passed = traffic(self.kube) - earlier
        cpu = _subtract_cpu(after, before)
        return {
            **times,
            **self._describe_slices(written),
            **_describe_calls(calls),
            "writes_a_record": round(written.total() / size, 2),
            "writes_by_kind": counts(written),
            **{f"{name}_a_record": round(passed[name] / size, 1) for name in FIGURES.values()},
            **divide_cpu(cpu),
            "cpu_seconds_by_process": dict(cpu),
            "cpu_seconds_until_dns": dict(_subtract_cpu(in_dns, before)),
            "rss_mib": round(sum(after[name].rss_mib for name in self.processes)),
            "rss_of_files_mib": round(sum(after[name].files_mib for name in self.processes)),
            "control_plane_rss_mib": round(sum(after[name].rss_mib for name in CONTROL_PLANE)),
            "rss_mib_by_process": {name: round(after[name].rss_mib) for name in self.processes},
        }

    def _follow(self, change: Change) -> tuple[JsonObject, dict[str, Usage]]:
        """Make both edits and follow them. Return their times, and the usage when DNS had the whole bulk."""
        hosts, others = change.list_hosts(), set(OTHER_HOSTS.values())
        # At Route 53, a status would only show the time that the emulator takes to publish.
        awaits_status = others if self.has_statuses and self.provider.publishes_at_once else set()
        written: dict[str, float] = {}
        programmed: dict[str, float] = {}
        in_dns: dict[str, Usage] = {}
        edited = 0.0

        with ThreadPoolExecutor(1) as pool:
            started = time.time()
            making = pool.submit(change.make)
            while not (in_dns and others <= written.keys() and awaits_status <= programmed.keys()):
                time.sleep(POLL_SECONDS)
                if making.done():
                    making.result()  # which raises its error
                if time.time() - started > LIMIT:
                    raise DeadlineError(f"{len(hosts - written.keys())} records are missing after {LIMIT:g} s")
                if not edited and time.time() - started >= OTHER_EDIT_SECONDS:
                    edited = time.time()
                    routes.set_address(self.kube, OTHER, change.other_address, OTHER)
                written.update(self.provider.take_writes())
                if not in_dns and hosts <= written.keys():
                    in_dns = self._read_usages()
                if (awaits_status & written.keys()) - programmed.keys():
                    programmed = dict.fromkeys(self._list_programmed(change.other_address), time.time()) | programmed

        last = max(written[host] for host in hosts)
        times: JsonObject = {"seconds": round(last - started, 2), "other_edit_during_bulk": edited < last}
        for figure, host in OTHER_HOSTS.items():
            times[f"{figure}_seconds"] = round(written[host] - edited, 2)
            if host in programmed:
                times[f"{figure}_status_seconds"] = round(programmed[host] - edited, 2)
        return times, in_dns

    def _list_programmed(self, address: str) -> list[str]:
        """Return the other team's hosts whose status says that they have this address."""
        return [
            record_set["status"]["fqdn"].rstrip(".")
            for record_set in self.kube.list(DNS, "RecordSet", OTHER)
            if record_set["spec"]["a"]["addresses"] == [address] and is_true(record_set, "Programmed")
        ]

    def _describe_slices(self, written: Mapping[str, int]) -> JsonObject:
        if not self.has_statuses:
            return {}
        return {"slices": len(self.kube.list(DNS, "ZoneUnitSlice")), "slice_spec_writes": count_spec_writes(written)}

    def _await_rest(self) -> None:
        while True:
            before = self._sum_cpu()
            time.sleep(REST_SECONDS)
            if self._sum_cpu() - before < REST_SHARE * REST_SECONDS:
                return

    def _sum_cpu(self) -> float:
        return sum(usage(name, self.found.layout.pids).cpu_seconds for name in self.processes)

    def _read_usages(self) -> dict[str, Usage]:
        own = {name: usage(name, self.found.layout.pids) for name in self.processes}
        return own | {name: usage(name, self.found.layout.control_plane) for name in CONTROL_PLANE}


def _describe_calls(calls: Counter[str]) -> JsonObject:
    if not calls:
        return {}  # BIND counts none
    throttled = calls.pop("throttled", 0)
    return {"calls": calls.total(), "calls_by_kind": counts(calls), "throttled": throttled}


def _subtract_cpu(after: Mapping[str, Usage], before: Mapping[str, Usage]) -> dict[str, float]:
    return {name: round(after[name].cpu_seconds - before[name].cpu_seconds, 1) for name in after}
