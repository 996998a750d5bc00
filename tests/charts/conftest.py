"""Rendering of the umbrella chart with the pinned helm."""

import json
import re
import subprocess
from collections.abc import Callable, Sequence
from functools import cache, partial
from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest

from e2e.kube import Document, load_documents
from e2e.toolchain.helm import find_helm
from libdnsapi.testing._copies import copied
from tests.charts.values import OPTIONAL, switched

CHART = Path(__file__).parents[2] / "charts" / "dnsapi"
Render = Callable[..., list[Document]]
ALERTS_ON: dict[str, Any] = {"global": {"prometheusRule": {"enabled": True}}}
_ANSWERS: dict[tuple[Path, str, str, str], subprocess.CompletedProcess[str]] = {}
"""Helm's answers by program, chart, release and values. Many tests render the same values."""
_parsed = cache(load_documents)
"""Other values leave most documents as they are."""


class RenderError(AssertionError):
    """Helm refused; the message is helm's."""


@pytest.fixture(scope="session")
def helm() -> Path:
    return find_helm()


def rendered(
    helm: Path,
    folder: Path,
    values: dict[str, Any] | None = None,
    release: str = "dnsapi",
    chart: Path = CHART,
    arguments: Sequence[str] = (),
) -> list[Document]:
    """Return what `helm template` makes of the values, in the namespace dns-system; RenderError where it refuses."""
    file = folder / "values.json"
    file.write_text(json.dumps(values or {}))
    command = [str(helm), "template", release, str(chart), "--namespace", "dns-system", "--values", str(file)]
    key = helm, "" if chart == CHART else _digest(chart), release, file.read_text()
    answers = {} if arguments else _ANSWERS  # arguments may name files that a test changes
    if key not in answers:
        answers[key] = subprocess.run([*command, *arguments], capture_output=True, text=True, check=False)  # noqa: S603 — our own command
    answer = answers[key]
    if answer.returncode != 0:
        raise RenderError(answer.stderr)
    return [document for text in re.split(r"(?m)^---\n", answer.stdout) for document in copied(_parsed(text))]


def _digest(chart: Path) -> str:
    """Identify a chart's folder or archive by its content, because tests copy and edit charts."""
    files = sorted(one for one in (chart, *chart.rglob("*")) if one.is_file())
    return sha256(repr([(one.relative_to(chart.parent), one.read_bytes()) for one in files]).encode()).hexdigest()


@pytest.fixture
def render(helm: Path, tmp_path: Path) -> Render:
    return partial(rendered, helm, tmp_path)


@pytest.fixture(scope="session")
def all_rules(helm: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A file of rules for Prometheus: all alerts, as the chart renders them with every component switched on."""
    folder = tmp_path_factory.mktemp("rules")
    on = {one: switched(one) for one in (*OPTIONAL, "acme")}
    return rules_file(rendered(helm, folder, {**ALERTS_ON, **on}), folder)


def rules_file(documents: list[Document], folder: Path) -> Path:
    """Write what the one PrometheusRule holds as a file of rules for Prometheus."""
    (rule,) = (one for one in documents if one["kind"] == "PrometheusRule")
    file = folder / "rules.json"
    file.write_text(json.dumps(rule["spec"]))
    return file
