"""In a copy of the repository, a new provider is one folder and one row. The generators do the rest."""

import json
import os
import shutil
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest
import yaml

from e2e.kube import Document
from tests.charts.conftest import ALERTS_ON, RenderError, rendered
from tests.charts.dummy_provider import FOLDER, ROW
from tests.charts.rights import rights
from tests.charts.values import arguments, named, of_kind
from tools.generated import ROOT

pytestmark = pytest.mark.nightly("All generators run in a copy of the project.")

GROUP = "dummy.dns.appthrust.io"
PROGRAMS = Path(sys.executable).parent
GENERATE = """
import pathlib, runpy
for file in sorted(pathlib.Path("tools").glob("*.py")):
    if "--check" in file.read_text() and file.stem not in {"__init__", "generated"}:
        try:
            runpy.run_path(str(file), run_name="__main__")
        except SystemExit as ended:
            assert not ended.code, file
"""
"""Runs the generators that the Makefile finds, in its order. One process saves most of the time."""
CHECKS = (
    "tests/tools/test_providers.py",
    "tests/docs/test_dockerfiles.py",
    "tests/webhook/test_routes.py",
    "tests/tools/test_values_reference.py::test_every_value_is_described",
    "tests/charts/test_rbac.py::test_a_providers_controller_has_the_rights_of_route_53s_on_its_own_kind[dummy]",
)
"""Quick tests that loop over the table."""


def run(copy: Path, *command: str | Path) -> str:
    """Run a command with the code of the copy, and return its output."""
    environment = {**os.environ, "PYTHONPATH": f"{copy}:{copy / 'providers'}"}
    done = subprocess.run(command, cwd=copy, env=environment, capture_output=True, text=True, check=False)  # noqa: S603 — our own
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def copy(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The repository with the dummy provider, after the generators have run."""
    folder = tmp_path_factory.mktemp("new-provider") / "repository"
    changing = (".local", ".*_cache", ".hypothesis", "*.pyc.*")  # other tests write these meanwhile
    unwanted = shutil.ignore_patterns(".git", ".venv", "site", "dist", "golden", *changing)
    shutil.copytree(ROOT, folder, ignore=unwanted)
    package = folder / "providers" / "dummy_controller"
    package.mkdir()
    for name, text in FOLDER.items():
        (package / name).write_text(text)
    table = folder / "libdnsapi" / "api" / "provider_table.py"
    head, start, rest = table.read_text().partition("\nBUILT_IN = (\n")
    table.write_text(head + start + rest.replace("\n)\n", f"\n{ROW})\n", 1))
    run(folder, sys.executable, "-c", GENERATE)
    return folder


@pytest.fixture(scope="module")
def documents(copy: Path, helm: Path) -> list[Document]:
    values = {"dummy": {"enabled": True, "settings": {"nap": "1m"}}, "uninstall": {"release": True}, **ALERTS_ON}
    return rendered(helm, copy.parent, values, chart=copy / "charts" / "dnsapi")


def test_one_run_of_the_generators_leaves_no_drift(copy: Path) -> None:
    assert run(copy, sys.executable, "-c", GENERATE, "--check") == ""


def test_lint_and_import_contracts_cover_it_and_pass(copy: Path) -> None:
    project = tomllib.loads((copy / "pyproject.toml").read_text())
    tool = project["tool"]

    assert project["project"]["scripts"]["dnsapi-dummy"] == "dummy_controller.__main__:run"
    assert "providers/dummy_controller" in tool["hatch"]["build"]["targets"]["wheel"]["packages"]
    assert "dummy_controller" in tool["mypy"]["packages"]
    assert "dummy_controller" in tool["importlinter"]["root_packages"]
    run(copy, PROGRAMS / "ruff", "check", "providers", "libdnsapi/api")
    assert " 0 broken" in run(copy, PROGRAMS / "lint-imports")


def test_the_tests_that_loop_over_the_table_pass(copy: Path) -> None:
    assert "[dummy] PASSED" in run(copy, sys.executable, "-m", "pytest", "-v", *CHECKS)


def test_the_chart_runs_it_with_its_options(copy: Path, documents: list[Document]) -> None:
    program = "from dummy_controller.settings import DummySettings; print(DummySettings(_cli_parse_args=True).nap)"

    assert run(copy, sys.executable, "-c", program, *arguments(documents, "dummy")) == "0:01:00\n"
    assert named(documents, "Provider", GROUP)["spec"]["display"] == {"name": "Dummy DNS"}
    assert "| `settings.nap` | `2m` | Time between two naps. |" in (copy / "docs/reference/values.md").read_text()


def test_the_chart_refuses_what_its_options_refuse(copy: Path, helm: Path) -> None:
    with pytest.raises(RenderError, match=r"dummy\.settings\.nap: 1s is too short"):
        rendered(
            helm, copy.parent, {"dummy": {"enabled": True, "settings": {"nap": "1s"}}}, chart=copy / "charts/dnsapi"
        )


def test_roles_and_the_webhook_know_it(documents: list[Document]) -> None:
    (webhooks,) = of_kind(documents, "ValidatingWebhookConfiguration")

    assert ("", "configmaps", "get") in rights(documents)["dummy"]
    assert "dummyidentities" in json.dumps(named(documents, "ClusterRole", "dnsapi-platform"))
    assert "dummyidentities" in json.dumps(named(documents, "ClusterRole", "dnsapi-release"))
    assert "system:serviceaccount:dns-system:dnsapi-dummy" in " ".join(arguments(documents, "webhook"))
    assert [one["name"] for one in webhooks["webhooks"] if one["name"].endswith(GROUP)] == [
        f"dummyidentity.validate.{GROUP}",
        f"dummyidentity.warn.{GROUP}",
    ]


def test_it_has_the_alerts_of_every_provider(documents: list[Document]) -> None:
    groups = {one["name"]: one["rules"] for one in named(documents, "PrometheusRule", "dnsapi")["spec"]["groups"]}

    assert [rule["alert"] for rule in groups["dnsapi.dummy"]] == [
        f"DnsapiDummy{name}" for name in ("Absent", "Throttled", "Denied", "Unavailable", "TokenExpires")
    ]


def test_the_program_prints_its_objects(copy: Path) -> None:
    provider = yaml.safe_load(run(copy, sys.executable, "-m", "dnsapi", "providers", "dummy"))
    definition = yaml.safe_load(run(copy, sys.executable, "-m", "dnsapi", "crds", "dummyidentities"))

    assert (provider["metadata"]["name"], definition["spec"]["group"]) == (GROUP, GROUP)
