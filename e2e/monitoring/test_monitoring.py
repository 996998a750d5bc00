"""One installation is healthy, has many incidents at once, and stops. A real Prometheus watches all of it."""

import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from itertools import count
from pathlib import Path
from threading import Event

import pytest

from e2e import releases
from e2e.claims import DNS, is_true
from e2e.monitoring import incidents, runbooks
from e2e.monitoring.dashboard import COUNTS, PANELS, Dashboard
from e2e.monitoring.incidents import MOST_DELETIONS, TEAM, Incident, Site, alert
from e2e.monitoring.pods import Pods
from e2e.monitoring.prometheus import Labels, Prometheus
from e2e.monitoring.stranger import MARK
from e2e.polling import eventually
from e2e.stack.layout import ROOT, SYSTEM_NAMESPACE
from e2e.stack.providers import azure, cloudflare, rfc2136
from e2e.stack.providers.processes import controller_name
from e2e.stack.services import CORE, ROUTE53, WEBHOOK
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.provider import REQUEST
from libdnsapi.api.provider_table import BUILT_IN

pytestmark = pytest.mark.nightly("Prometheus needs ten minutes for the incidents.")

PROVIDERS = {row.name for row in BUILT_IN}
LONGEST_SECONDS = 600.0
"""More than the rules' hour, and than a back-off after it."""
EDIT_SECONDS, INSYNC_SECONDS = 2, 3
"""The busy zone gets its next edit before Route 53 has confirmed the last one."""


def test_alerts_runbooks_and_panels_tell_the_truth(cluster: Cluster, pods: Pods, tmp_path: Path) -> None:
    """The steps share one stack, whose start takes longer than most of them."""
    prometheus = pods.prometheus
    cluster.apply(manifests.namespace(TEAM))
    names = ["busy", "drifting", *(begin.__name__.replace("_", "-") for begin in incidents.AT_ROUTE53)]
    sites = [Site(cluster, name, records=8) for name in names]
    for site in sites:
        cluster.programmed(site.zone, *site.records)
    busy, drifting, *troubled = sites
    eventually(prometheus.firing, lambda alerts: not alerts, what="silence after Prometheus has found the pods")
    began = time.time()

    _check_healthy_panels(cluster, prometheus)
    with _kept_busy(pods, busy):
        _roll_back_and_upgrade(pods, tmp_path)
        assert prometheus.firing(began) == []
        assert prometheus.rule_errors() == []

        _await_firing(prometheus, [incidents.drift(drifting)])
        running = [begin(site) for begin, site in zip(incidents.AT_ROUTE53, troubled, strict=True)]
        running.append(incidents.wrong_secret(cluster, "cloudflare", cloudflare.NAMESPACES[0]))
        running.append(incidents.wrong_secret(cluster, "azure", azure.NAMESPACE))
        running.append(incidents.wrong_secret(cluster, "rfc2136", rfc2136.NAMESPACE))
        _check_incidents(prometheus, running, began)
        assert Dashboard(prometheus, "route53", f"{TEAM}/denied-writes").counts()["Failing records"] == 1
        _repair(cluster, running, troubled)
        eventually(prometheus.firing, lambda alerts: not alerts, within=LONGEST_SECONDS, what="the end of all alerts")

    of_the_innocent = (MARK, busy.key, busy.identity, "google", "bridge")
    for fired in prometheus.firing(began):
        assert not any(word in str(fired).lower() for word in of_the_innocent), fired
    _check_stopped_controllers(cluster, pods)


@contextmanager
def _kept_busy(pods: Pods, site: Site) -> Iterator[None]:
    """Edit a record again and again during the block."""
    site.cluster.emulator.settings(insyncDelaySeconds=INSYNC_SECONDS)
    ended = Event()

    def edit() -> None:
        with closing(pods.stack.kube()) as kube:
            for number in count():
                kube.apply(site.record(f"host{number % len(site.records)}", f"198.51.100.{number % 251}"))
                if ended.wait(EDIT_SECONDS):
                    return

    with ThreadPoolExecutor(1) as pool:
        editing = pool.submit(edit)
        try:
            yield
        finally:
            ended.set()
        editing.result()


def _roll_back_and_upgrade(pods: Pods, folder: Path) -> None:
    """Replace the controllers by those of the last release and back, as a Deployment does: the new pod starts first."""
    releases.unpack([*releases.BY_VERSION.values()][-1], folder / "release")
    replaced = [CORE.name, ROUTE53.name]
    versions = (("released", folder / "release", releases.find_python()), ("today", ROOT, sys.executable))
    for version, source, python in versions:
        started = [f"core-{version}", f"route53-{version}"]
        pods.start(CORE, started[0], source, python=python)
        pods.start(ROUTE53, started[1], source, f"--max-delete-count={MOST_DELETIONS}", python=python)
        pods.stop(*replaced)
        for pod in started:
            _await_settled_leader(pods.prometheus, pod)
        replaced = started


def _await_settled_leader(prometheus: Prometheus, pod: str) -> None:
    """Wait until a pod has led for longer than the alerts about leaders wait."""
    leads = f'min_over_time(leader_election_master_status{{pod="{pod}"}}[15s]) == 1'
    eventually(lambda: prometheus.query(leads), what=f"the lease for {pod}")


def _await_firing(prometheus: Prometheus, alerts: list[Labels]) -> None:
    def find_silent() -> list[Labels]:
        firing = prometheus.firing()
        return [labels for labels in alerts if not any(labels.items() <= found.items() for found in firing)]

    eventually(find_silent, lambda silent: not silent, within=LONGEST_SECONDS, pause=1, what="all alerts")


def _check_incidents(prometheus: Prometheus, running: list[Incident], since: float) -> None:
    """Wait for the rules' hour, after which retries are further apart than a rule's window, and look back."""
    alerts: list[Labels] = []
    for incident in running:
        alerts += [labels for labels, _ in incident.alerts]
    _await_firing(prometheus, alerts)

    not_found = []
    for incident in running:
        for labels, cause in incident.alerts:
            zone = labels.get("zone", "").partition("/")[2]
            if cause and cause not in runbooks.follow(labels["alertname"], TEAM, zone, incident.host):
                not_found.append(labels)
    interrupted = [labels for labels in alerts if prometheus.count_gaps(labels, since)]
    assert (not_found, interrupted, prometheus.rule_errors()) == ([], [], [])


def _repair(cluster: Cluster, running: list[Incident], sites: list[Site]) -> None:
    cluster.emulator.disarm()
    for incident in running:
        if incident.repair is not None:
            incident.repair()
    for site in sites:
        site.annotate(REQUEST, "repaired")  # as `kubectl dns reconcile` does


def _check_healthy_panels(cluster: Cluster, prometheus: Prometheus) -> None:
    assert Dashboard(prometheus, "").choices("provider") == PROVIDERS
    zones = cluster.kube.list(DNS, "Zone")
    live = [record for record in cluster.kube.list(DNS, "RecordSet") if is_true(record, "Programmed")]
    live_records = 0.0
    for provider in PROVIDERS:
        dashboard = Dashboard(prometheus, provider)
        own = [zone["metadata"] for zone in zones if zone["spec"]["provider"]["name"].startswith(provider)]
        expected = dict.fromkeys(COUNTS, 0) | {"Working zones": len(own)}
        counts = eventually(dashboard.counts, lambda shown: shown["Changes on their way"] == 0)
        live_records += counts["Live records"]

        assert counts | {"Live records": 0} == expected, provider
        assert dashboard.choices("zone") == {f"{zone['namespace']}/{zone['name']}" for zone in own}
        assert dashboard.choices("identity")
        assert MARK not in str([dashboard.panels(), dashboard.choices("identity")])
        assert eventually(dashboard.panels, lambda shown: bool(shown["Calls"]), what=f"the calls of {provider}")
        assert Dashboard(prometheus, provider, "no/such-zone").counts() == {}
    assert live_records == len(live)

    for wrong in ("", "acme", "bridge-home", MARK):
        assert _find_data_of_provider(prometheus, wrong) == []


def _find_data_of_provider(prometheus: Prometheus, provider: str) -> list[str]:
    """Return the panels about a provider that show anything."""
    shown = Dashboard(prometheus, provider).panels()
    return [panel["title"] for panel in PANELS if "${provider}" in str(panel["targets"]) and shown[panel["title"]]]


def _check_stopped_controllers(cluster: Cluster, pods: Pods) -> None:
    prometheus = pods.prometheus
    began = time.time()
    others = [controller_name(provider) for provider in PROVIDERS]
    pods.stop("core-today", "route53-today", "sources", WEBHOOK.name, *others)
    absent = [alert(f"{name.title()}Absent") for name in (*PROVIDERS, "core", "sources", "webhook")]
    _await_firing(prometheus, absent)
    for provider in PROVIDERS:
        assert Dashboard(prometheus, provider).counts().keys() <= {"Changed by others"}
    assert Dashboard(prometheus, "").choices("provider") == PROVIDERS

    # A pod returns, but somebody else holds its lease.
    lease = ("coordination.k8s.io/v1", "Lease", SYSTEM_NAMESPACE, "dnsapi-route53")
    cluster.kube.merge_patch(*lease, {"spec": {"holderIdentity": "somebody", "leaseDurationSeconds": 3600}})
    pods.start(ROUTE53, "route53-again", ROOT)
    _await_firing(prometheus, [alert("NoLeader", name="dnsapi-route53")])
    assert Dashboard(prometheus, "route53").counts().keys() <= {"Changed by others"}

    cluster.kube.delete(*lease)
    absent.remove(alert("Route53Absent"))
    eventually(prometheus.firing, lambda alerts: len(alerts) == len(absent), what="the end of Route 53's alerts")
    assert [labels for labels in absent if prometheus.count_gaps(labels, began)] == []
