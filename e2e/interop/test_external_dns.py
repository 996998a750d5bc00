# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""A real ExternalDNS writes the zone, dnsapi takes it over, and ExternalDNS gets it back."""

import pytest

from e2e.interop.external_dns import run_once
from e2e.suite.cluster import Cluster
from e2e.suite.sources_examples import Applied
from e2e.switch.installation import Installation
from e2e.switch.providers import PROVIDERS
from e2e.switch.queries import same_answers
from e2e.switch.reader import Reader
from e2e.switch.steps import PROGRAMMED, await_verdicts, leave, preview, previews, ttl_corrections, written_records
from e2e.switch.workloads import publish, publish_usual

pytest_plugins = ("e2e.suite.sources_process", "e2e.switch.fixtures")
pytestmark = pytest.mark.usefixtures("sources")

SOURCE = "--source=ingress"


@pytest.mark.parametrize("installation", PROVIDERS, indirect=True)
def test_external_dns_finds_its_records_as_it_left_them(
    cluster: Cluster, applied: Applied, team: str, installation: Installation, reader: Reader
) -> None:
    zone, kubeconfig = installation.zone, cluster.kube.kubeconfig
    usual = publish_usual(applied, team, installation)
    run_once(installation, kubeconfig, SOURCE)
    before, since = zone.records(), zone.writes()
    assert {key: one for key, one in before.items() if key[1] != "TXT"} == usual

    with same_answers(zone, usual):
        cluster.apply(*installation.manifests(SOURCE))
        preview(cluster, reader, previews(usual))
        reader.follow("Read the preview")
        assert zone.writes() == since
        reader.follow("Switch")
        await_verdicts(cluster, dict.fromkeys(usual, PROGRAMMED))
        leave(cluster, reader, "Go back")
        assert written_records(zone, since) == ttl_corrections(usual).keys()
        assert zone.records() == before | ttl_corrections(usual)

        since = zone.writes()
        assert "All records are already up to date" in run_once(installation, kubeconfig, SOURCE)
        assert zone.writes() == since

    # ExternalDNS changes and deletes only records that it owns.
    publish(applied, team, f"www.{zone.domain}", "192.0.2.99")
    run_once(installation, kubeconfig, SOURCE)
    assert zone.records()["www", "A"].value == "192.0.2.99"
    assert ("www", "AAAA") not in zone.records()
