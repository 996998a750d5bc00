"""The check before an installation matches the charts."""

from pathlib import Path

import pytest
import yaml

from kubectl_dns.commands.check.requirements import GROUPS, OLDEST
from kubectl_dns.generated.built_in import SHORT_NAMES

CHARTS = Path(__file__).parents[4] / "charts"


@pytest.mark.slow
def test_groups_and_short_names_are_those_of_the_definitions() -> None:
    found = [yaml.safe_load(file.read_text())["spec"] for file in (CHARTS / "dnsapi-crds/templates").glob("*.yaml")]

    assert {name for spec in found for name in spec["names"].get("shortNames", ())} == SHORT_NAMES
    assert all(spec["group"].endswith(GROUPS) for spec in found)


def test_the_oldest_kubernetes_is_that_of_the_chart() -> None:
    chart = yaml.safe_load((CHARTS / "dnsapi/Chart.yaml").read_text())

    assert ".".join(map(str, OLDEST)) in chart["kubeVersion"]
