"""What helm prints after an installation warns of a provider that cannot work."""

import json
import subprocess
from pathlib import Path

import pytest

from tests.charts.conftest import CHART


def notes(helm: Path, chart: Path, values: str) -> str:
    command = [str(helm), "install", "dnsapi", str(chart), "--dry-run=client", "--output=json", f"--set={values}"]
    answer = subprocess.run(command, capture_output=True, text=True, check=True)  # noqa: S603 — our own command
    return str(json.loads(answer.stdout)["info"]["notes"])


def warnings(helm: Path, chart: Path, values: str) -> list[str]:
    """Return the first word of each warning, which is the value that it is about."""
    return [line.split()[1] for line in notes(helm, chart, values).splitlines() if line.startswith("WARNING: ")]


@pytest.mark.parametrize("registry", ["", "localhost:5000"])
def test_the_notes_name_init_for_the_enabled_provider_and_a_missing_registry(helm: Path, registry: str) -> None:
    text = notes(helm, CHART, f"route53.enabled=false,google.enabled=true,global.image.registry={registry}")

    assert [line.split()[5] for line in text.splitlines() if "kubectl dns init" in line] == ["google"]
    assert ("names no image registry" in text) == (not registry)


@pytest.mark.parametrize(("values", "has_sources"), [("core.enabled=true", True), ("sources.enabled=false", False)])
def test_the_notes_say_if_the_sources_are_off(helm: Path, values: str, has_sources: bool) -> None:
    text = notes(helm, CHART, values)

    assert ("set sources.enabled=true" in text) is not has_sources


@pytest.mark.parametrize(
    ("chart", "values", "named"),
    [
        ("", "route53.enabled=true", []),
        ("", "cloudflare.enabled=true,cloudflare.settings.secretNamespaces={dns}", []),
        (
            "",
            "route53.enabled=false,cloudflare.enabled=true,rfc2136.enabled=true",
            ["cloudflare.settings.secretNamespaces", "rfc2136.settings.secretNamespaces"],
        ),
        ("charts/cloudflare", "replicas=1", ["settings.secretNamespaces"]),
    ],
)
def test_a_provider_that_needs_secrets_and_may_read_none_causes_a_warning(
    helm: Path, chart: str, values: str, named: list[str]
) -> None:
    assert warnings(helm, CHART / chart, values) == named


INSTANCE = "bridge.instances.a.identityNamespaces={dns},bridge.instances.a.webhook.image.repository=r,"
INSTANCE += "bridge.instances.a.webhook.image.tag=v1"


@pytest.mark.parametrize(
    ("values", "named"),
    [
        ("bridge.enabled=true", ["bridge.instances"]),
        (INSTANCE, ["bridge.enabled"]),
        (f"bridge.enabled=true,{INSTANCE}", []),
    ],
)
def test_a_bridge_that_runs_nothing_causes_a_warning(helm: Path, values: str, named: list[str]) -> None:
    assert warnings(helm, CHART, values) == named


@pytest.mark.parametrize("region", ["", "eu-central-1"])
def test_the_notes_say_that_the_region_has_no_effect(helm: Path, region: str) -> None:
    text = notes(helm, CHART, f"route53.aws.region={region}")

    assert ("route53.aws.region has no effect" in text) == bool(region)


@pytest.mark.parametrize(("annotated", "expected"), [("a", []), ("b", ["route53.aws.roleARN"])])
def test_the_notes_warn_of_two_different_roles(helm: Path, annotated: str, expected: list[str]) -> None:
    role = "arn:aws:iam::123456789012:role"
    annotation = r"route53.serviceAccount.annotations.eks\.amazonaws\.com/role-arn"

    assert warnings(helm, CHART, f"route53.aws.roleARN={role}/a,{annotation}={role}/{annotated}") == expected
