"""What `kubectl get` shows of our kinds at a glance."""

import os
import re
import shutil
import subprocess
from datetime import UTC, datetime, timedelta

import pytest

from e2e.kube import Kube
from tests.apiserver.definitions import install
from tests.apiserver.manifests import NAMESPACE, ZONE, changed

pytestmark = pytest.mark.apiserver


@pytest.fixture(scope="module", autouse=True)
def installed(kube: Kube) -> None:
    install(kube, namespaces=(NAMESPACE,))


def test_tables_show_the_conditions(kube: Kube) -> None:
    definition = kube.get("apiextensions.k8s.io/v1", "CustomResourceDefinition", "", "zones.dns.appthrust.io")
    names = definition["status"]["acceptedNames"]
    columns = {
        one["name"]: one.get("priority", 0) for one in definition["spec"]["versions"][0]["additionalPrinterColumns"]
    }

    assert names["categories"] == ["dns", "dns-platform"]
    assert names["shortNames"] == ["dnszone"]
    assert [name for name, priority in columns.items() if not priority] == [
        "Domain",
        "Class",
        "Accepted",
        "Programmed",
        "Reason",
        "Warning",
        "Age",
    ]


def test_a_table_shows_what_is_in_force_and_not_what_was_typed(kube: Kube) -> None:
    if shutil.which("kubectl") is None and "GITHUB_ACTIONS" not in os.environ:
        pytest.skip("kubectl is not installed")
    typed = {"dns.appthrust.io/paused": "yes"}
    stored = kube.create(changed(ZONE, metadata__name="paused", metadata__annotations=typed))
    name = stored["metadata"]["name"]
    before = wide(kube, name)
    since = f"{datetime.now(UTC) - timedelta(days=30):%Y-%m-%dT%H:%M:%SZ}"
    held = {"count": 42, "since": since, "token": "0123456789ab"}
    warning = {"reason": "DeletionsHeld", "message": "42 deletions wait for a confirmation."}
    status = {"heldDeletions": held, "warnings": [warning], "paused": {"since": since}}
    kube.request(
        "PUT", f"{kube.path(ZONE['apiVersion'], 'Zone', NAMESPACE, name)}/status", {**stored, "status": status}
    )
    after = wide(kube, name)

    assert (before["PAUSED"], before["WARNING"], before["HELD-DELETIONS"]) == ("", "", "")
    assert (after["WARNING"], after["HELD-DELETIONS"]) == ("DeletionsHeld", "42")
    assert after["PAUSED"].endswith("d")


def wide(kube: Kube, name: str) -> dict[str, str]:
    """Return what a wide table shows of a Zone, by column."""
    command = ["kubectl", "get", "zones.dns.appthrust.io", name, "--output", "wide"]
    answer = subprocess.run(  # noqa: S603 — our own words
        [*command, "--namespace", NAMESPACE, "--kubeconfig", str(kube.kubeconfig)],
        capture_output=True,
        text=True,
        check=True,
    )
    head, row = answer.stdout.splitlines()
    starts = [match.start() for match in re.finditer(r"\S+", head)]
    ends = [*starts[1:], None]
    return {head[start:end].strip(): row[start:end].strip() for start, end in zip(starts, ends, strict=True)}
