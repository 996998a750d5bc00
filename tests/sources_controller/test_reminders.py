"""A fault that lasts keeps its Warning, although the API server deletes each Event after an hour."""

import asyncio
from collections import Counter
from collections.abc import Iterator
from datetime import datetime, timedelta
from itertools import pairwise

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.status.reason_table import WARNINGS, is_problem
from libdnsapi.runtime.errors import UnavailableError
from libdnsapi.runtime.events import EVENTS
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.settings import RuntimeSettings
from libdnsapi.testing.kubernetes import Fault
from sources_controller.assembly import add_sources
from tests.libdnsapi.sources.records.views import add_inside
from tests.simulation.world.clock import VirtualClock
from tests.sources_controller.world import INGRESSES, PREFIX, Document, World

pytestmark = pytest.mark.slow
HOUR = timedelta(hours=1)
HOURS = [3, pytest.param(24, marks=pytest.mark.repetition)]
HOST = "www.example.com"
LIVE = {"type": "Programmed", "status": "True", "reason": "Programmed"}
REFUSED = {"type": "Accepted", "status": "False", "reason": "NotAllowedByZone", "message": "No rule allows it"}


class Cluster(World):
    """The sources and their real recorder, in virtual time. The tests write the statuses of RecordSets."""

    def __init__(self) -> None:
        super().__init__(source=["ingress"])
        self.time = VirtualClock()
        self.use(self.time)
        self.zone("example.com")
        self.cluster_provider("main", "example-com")

    def start_sources(self) -> None:
        """Start the sources, or end them and start them without any memory."""
        if self._task is not None:
            self._task.cancel()
        runtime = RuntimeSettings(leader_elect=False, log_level="error")
        self.manager = Manager("dnsapi-sources", self.api, runtime, clock=self.time)
        self.manager.health.start = lambda: asyncio.sleep(0)  # the virtual event loop has no sockets
        add_sources(self.manager, self.settings)
        self._task = self.time.loop.create_task(self.manager.run())
        self.wait(seconds=1)

    def wait(self, **duration: float) -> None:
        self.time.loop.run_until_complete(self.time.sleep(timedelta(**duration)))

    def add_ingress(self, name: str, *hosts: str, address: str = "192.0.2.1", **annotations: str) -> None:
        annotated = {PREFIX + key: value for key, value in annotations.items()}
        metadata = {"name": name, "namespace": "apps", "annotations": annotated}
        status = {"loadBalancer": {"ingress": [{"ip": address}] if address else []}}
        self.put(INGRESSES, {"metadata": metadata, "spec": {"rules": [{"host": h} for h in hosts]}, "status": status})

    def report(self, condition: Document, *warnings: str, **status: object) -> None:
        """Give all RecordSets a status."""
        stamp = {"message": "So it is.", "observedGeneration": 1, "lastTransitionTime": "2026-01-01T00:00:00Z"}
        listed = [{"reason": reason, "message": "Do this."} for reason in warnings]
        for stored in self.record_sets():
            written = {"conditions": [stamp | condition], "warnings": listed or None, **status}
            self.api.seed(RECORD_SETS, stored | {"status": written})
        self.wait(seconds=1)

    def list_warnings(self, within: timedelta = HOUR) -> list[Document]:
        """Return the Warnings that the API server would still have."""
        events = (self.api.read(EVENTS, key) for key in self.api.keys(EVENTS))
        warnings = [event for event in events if event["type"] == "Warning"]
        return [event for event in warnings if self.time.now() - read_time(event) < within]

    def describe(self) -> set[tuple[str, str]]:
        return {(event["reason"], event["note"]) for event in self.list_warnings()}


def read_time(event: Document) -> datetime:
    return datetime.fromisoformat(event["eventTime"])


@pytest.fixture
def cluster() -> Iterator[Cluster]:
    made = Cluster()
    yield made
    made.time.close()


@pytest.fixture
def published(cluster: Cluster) -> Cluster:
    """An Ingress has its RecordSet."""
    cluster.add_ingress("web", HOST)
    cluster.start_sources()
    cluster.wait(seconds=2)
    return cluster


def test_a_warning_that_the_api_server_refused_comes_a_minute_after_the_refusals_end(published: Cluster) -> None:
    fault = Fault(UnavailableError(503, "ServiceUnavailable", "no"), verb="create", resource=EVENTS, times=10**6)
    published.api.fail(fault)
    published.report(REFUSED)
    published.wait(minutes=3)
    assert published.list_warnings() == []

    fault.times = 0
    published.wait(seconds=61)

    assert [event["reason"] for event in published.list_warnings()] == ["NotAllowedByZone"]


@pytest.mark.parametrize("hours", HOURS)
def test_a_refused_host_has_its_warning_all_day_and_none_after_the_refusal(published: Cluster, hours: int) -> None:
    published.report(REFUSED)
    published.wait(hours=hours)

    ((reason, note),) = published.describe()
    assert reason == "NotAllowedByZone"
    assert note.startswith(f"{HOST}: RecordSet ")
    assert note.endswith(
        "No rule allows it. Use another host, or ask the owner of Zone dns/example-com to add a rule for it to"
        " spec.allowedRecordSets."
    )
    times = sorted(map(read_time, published.list_warnings(timedelta(days=2))))
    assert all(HOUR / 2 < later - earlier < HOUR for earlier, later in pairwise(times))

    published.report(LIVE)
    published.wait(hours=1)
    assert published.describe() == set()


@pytest.mark.parametrize("reason", ["NotAllowedByZone", "RecordSetConflict"])
def test_new_sources_warn_of_a_record_set_that_was_refused_before(published: Cluster, reason: str) -> None:
    published.report(REFUSED | {"reason": reason})
    published.wait(seconds=30)

    published.start_sources()
    published.wait(seconds=20)

    assert [event["reason"] for event in published.list_warnings(timedelta(seconds=21))] == [reason]


@pytest.mark.parametrize("reason", sorted(set(filter(is_problem, WARNINGS)) - {"KeptWithoutAddress"}))
def test_a_warning_that_is_a_problem_replaces_the_event_that_the_record_is_live(
    published: Cluster, reason: str
) -> None:
    published.report(LIVE, reason)
    # A target may come with the same apply, and the RecordSets of a name are deleted one by one.
    published.wait(seconds=10 if reason in {"DanglingTarget", "Outdated"} else 0)
    assert "is live" not in published.notes()
    assert {reason for reason, _ in published.describe()} == {reason}

    published.wait(hours=2)
    ((found, note),) = published.describe()
    assert (found, note.startswith(f"{HOST}: "), note.endswith("Do this.")) == (reason, True, True)

    published.report(LIVE)
    assert "is live" in published.notes()


@pytest.mark.parametrize(("has_inside_view", "warned"), [(True, set()), (False, {"TargetOfAnotherObject"})])
def test_an_object_that_loses_one_view_to_another_is_warned_only_if_it_gets_no_view(
    cluster: Cluster, has_inside_view: bool, warned: set[str]
) -> None:
    if has_inside_view:
        add_inside(cluster)
    cluster.add_ingress("outside", HOST, address="192.0.2.1")
    cluster.add_ingress("inside", HOST, address="10.0.0.1")
    cluster.report_public("example-com")
    cluster.start_sources()
    cluster.wait(seconds=10)
    cluster.report(LIVE)
    cluster.wait(minutes=20)

    assert {reason for reason, _ in cluster.describe()} == warned


def test_a_warning_that_may_end_is_not_told_of_a_record_set_that_is_deleted_meanwhile(published: Cluster) -> None:
    published.report(LIVE, "Outdated")
    (stored,) = published.record_sets()
    deleted = {"deletionTimestamp": "2026-01-01T00:00:00Z", "finalizers": ["example.com/slow"]}
    published.api.seed(RECORD_SETS, stored | {"metadata": stored["metadata"] | deleted})
    published.wait(seconds=30)

    assert published.describe() == set()


@pytest.mark.parametrize(("visibility", "reasons"), [(None, set()), ("Private", {"BelongsToOtherZone"})])
def test_another_zone_hides_a_record_only_from_private_resolvers(
    published: Cluster, visibility: str | None, reasons: set[str]
) -> None:
    published.put(
        ZONES, {"metadata": {"name": "example-com", "namespace": "dns"}, "status": {"visibility": visibility}}
    )
    published.report(LIVE, "BelongsToOtherZone", "TTLAdjusted")
    published.wait(hours=2)

    assert {reason for reason, _ in published.describe()} == reasons


@pytest.mark.parametrize(("delegation", "reasons"), [("Served", set()), (None, {"HiddenByDelegation"})])
def test_a_hidden_record_is_no_fault_if_it_is_delegated_to_a_zone_that_has_the_name_too(
    cluster: Cluster, delegation: str | None, reasons: set[str]
) -> None:
    cluster.zone(HOST)
    cluster.cluster_provider("child", "www-example-com")
    cluster.add_ingress("web", HOST, **{"cluster-provider": "main,child"})
    cluster.start_sources()
    cluster.wait(seconds=5)
    cluster.report(LIVE)
    (in_parent,) = (stored for stored in cluster.record_sets() if stored["spec"]["name"] == "www")
    in_parent["status"]["warnings"] = [{"reason": "HiddenByDelegation", "message": "Do this."}]
    in_parent["status"]["delegation"] = delegation
    cluster.api.seed(RECORD_SETS, in_parent)
    cluster.wait(minutes=10)

    assert len(cluster.record_sets()) == 2
    assert {reason for reason, _ in cluster.describe()} == reasons


@pytest.mark.parametrize(
    ("condition", "needs_person", "step"),
    [
        ({"status": "Unknown", "reason": "ZoneNotResolved"}, None, "Send this message to the owner of Zone"),
        ({"status": "False", "reason": "ProviderChangeDeferred"}, True, "ask the owner of Zone"),
        ({"status": "False", "reason": "ProviderChangeDeferred"}, False, None),
        ({"status": "False", "reason": "WouldCreate"}, True, None),
    ],
)
def test_a_wait_becomes_a_warning_if_it_lasts_and_needs_a_person(
    published: Cluster, condition: Document, needs_person: bool | None, step: str | None
) -> None:
    waits_for = None if needs_person is None else {"cause": "Resume", "needsPerson": needs_person}
    published.report(LIVE | condition, waitsFor=waits_for)
    published.wait(minutes=4)
    assert published.describe() == set()

    published.wait(minutes=3)
    assert [step in note for _, note in published.describe()] == ([True] if step else [])


@pytest.mark.parametrize(("written", "reasons"), [("other", {"NoPipeline"}), ("*", set()), ("www", set())])
def test_a_name_without_a_pipeline_is_a_fault_unless_a_record_set_answers(
    cluster: Cluster, written: str, reasons: set[str]
) -> None:
    of_another_zone = {"type": "dns-api", "zones": {"refs": [{"namespace": "dns", "name": "example-org"}]}}
    cluster.put(CLUSTER_DNS_PROVIDERS, {"metadata": {"name": "main"}, "spec": of_another_zone})
    provider = {"name": "route53.dns.appthrust.io", "version": "v1alpha1"}
    spec = {"zoneRef": {"name": "example-com"}, "provider": provider, "name": written, "type": "A"}
    metadata = {"name": "own", "namespace": "dns"}
    cluster.put(RECORD_SETS, {"metadata": metadata, "spec": spec | {"a": {"addresses": ["192.0.2.1"]}}})
    cluster.add_ingress("web", HOST)
    cluster.start_sources()
    cluster.wait(minutes=10)

    assert {reason for reason, _ in cluster.describe()} == reasons


def test_the_refused_wildcard_of_a_certificate_is_not_repeated(cluster: Cluster) -> None:
    cluster.cluster_provider("main", "example-com", policy="upsert-only")
    cluster.add_ingress("web", HOST, "*.example.com")
    cluster.start_sources()
    cluster.wait(seconds=2)
    cluster.report(REFUSED)
    assert {note.partition(":")[0] for _, note in cluster.describe()} == {HOST, "*.example.com"}

    spec = {"rules": [{"host": HOST}], "tls": [{"hosts": ["*.example.com"]}]}
    cluster.put(INGRESSES, {"metadata": {"name": "web", "namespace": "apps"}, "spec": spec})
    cluster.wait(hours=1)
    assert len(cluster.record_sets()) == 2
    assert {note.partition(":")[0] for _, note in cluster.describe()} == {HOST}


def test_each_of_many_hosts_of_one_object_keeps_its_warning(cluster: Cluster) -> None:
    hosts = {f"h{number}.example.com" for number in range(20)}
    cluster.add_ingress("web", *hosts, address="")
    cluster.start_sources()
    cluster.wait(hours=4)

    assert {note.partition(" ")[0] for _, note in cluster.describe()} == hosts


def test_a_fault_of_a_whole_object_begins_with_some_of_its_hosts(cluster: Cluster) -> None:
    cluster.add_ingress("web", *(f"{label}.example.com" for label in "dcba"), ttl="soon")
    cluster.start_sources()

    ((_, note),) = cluster.describe()
    assert note.startswith("a.example.com, b.example.com, c.example.com and more hosts: ttl 'soon' is")
    assert note.endswith(". Write seconds, or `1m30s`.")


@pytest.mark.parametrize("hours", HOURS)
def test_a_healthy_cluster_writes_nothing_all_day(published: Cluster, hours: int) -> None:
    published.add_ingress("elsewhere", "www.example.org")
    published.report(LIVE)
    published.wait(minutes=1)
    before = published.api.writes()

    published.wait(hours=hours)

    assert published.api.writes() == before


def measure_edit(cluster: Cluster, number: int) -> tuple[float, float]:
    """Return the seconds until a new Ingress has its RecordSet, and until it has the Event that says so."""
    started = cluster.time.monotonic()
    writes = cluster.recordset_writes()
    cluster.add_ingress(f"healthy{number}", f"healthy{number}.example.com")
    while cluster.recordset_writes() == writes:
        cluster.wait(milliseconds=10)
    written = cluster.time.monotonic()
    while not any(key.name.startswith(f"healthy{number}.") for key in cluster.api.keys(EVENTS)):
        cluster.wait(milliseconds=10)
    return round(written - started, 2), round(cluster.time.monotonic() - started, 2)


@pytest.mark.parametrize("count", [100, pytest.param(2000, marks=pytest.mark.repetition)])
def test_many_faults_get_few_events_and_delay_no_other_team(cluster: Cluster, count: int) -> None:
    cluster.start_sources()
    cluster.wait(seconds=30)
    alone = measure_edit(cluster, 0)
    for number in range(count):
        cluster.add_ingress(f"faulty{number}", f"h{number}.example.com", target="https://cdn.example.net/")

    beside_faults = set()
    for number in range(1, 31):
        cluster.wait(minutes=3)
        beside_faults.add(measure_edit(cluster, number))

    assert beside_faults == {alone}
    times: dict[str, list[datetime]] = {}
    for event in sorted(cluster.list_warnings(2 * HOUR), key=read_time):
        assert "series" not in event
        times.setdefault(event["regarding"]["name"], []).append(read_time(event))
    assert len({event["regarding"]["name"] for event in cluster.list_warnings()}) == count
    gaps = [later - earlier for own in times.values() for earlier, later in pairwise(own)]
    assert HOUR / 2 < min(gaps) <= max(gaps) < HOUR
    per_minute = Counter(own[1].replace(second=0, microsecond=0) for own in times.values())
    assert max(per_minute.values()) < count / 4


def test_a_backlog_delays_a_warning_but_never_until_it_has_expired(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    def measure_gap() -> timedelta:
        cluster.start_sources()
        cluster.wait(minutes=59)
        first, second = sorted(map(read_time, cluster.list_warnings(timedelta(minutes=60))))[-2:]
        return second - first

    cluster.add_ingress("web", HOST, ttl="soon")
    usual = measure_gap()
    monkeypatch.setattr("sources_controller.records.bulks.Bulks.has_backlog", lambda _: True)

    assert usual + timedelta(minutes=4) < measure_gap() < HOUR
