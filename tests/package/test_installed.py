"""From a wheel and from a git URL, outside of the checkout, the package does its job."""

import shlex
import sys
from pathlib import Path

import pytest

from e2e.browser import console
from libdnsapi import __version__
from libdnsapi.api.provider_table import BUILT_IN
from tests.package.empty_cluster import empty_cluster
from tests.package.installed import ROOT, Done, Environment, build, install, repository, run

pytestmark = pytest.mark.needs("git")

MODULES = {"dnsapi": "dnsapi", "dnsapi-core": "core_controller", "dnsapi-webhook": "webhook", "kubectl-dns": "dnsapi"}
MODULES |= {row.process: row.package for row in BUILT_IN}
CHARTS = ROOT / "charts"


@pytest.fixture(scope="module")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return build(tmp_path_factory.mktemp("package"))


@pytest.fixture(scope="module")
def from_wheel(wheel: Path, tmp_path_factory: pytest.TempPathFactory) -> Environment:
    """The wheel without extras."""
    return install(tmp_path_factory.mktemp("wheel") / "an environment", str(wheel))


@pytest.fixture(scope="module")
def from_git(wheel: Path, tmp_path_factory: pytest.TempPathFactory) -> Environment:
    """The package from git, with two extras."""
    return install(tmp_path_factory.mktemp("git") / "env", f"dnsapi[cli,route53] @ {repository(wheel)}")


@pytest.fixture(scope="module")
def cli_from_wheel(wheel: Path, tmp_path_factory: pytest.TempPathFactory) -> Environment:
    """The wheel with only the extra of the command line."""
    return install(tmp_path_factory.mktemp("cli") / "env", f"{wheel}[cli]")


@pytest.fixture(params=["from_wheel", "from_git"])
def installed(request: pytest.FixtureRequest) -> Environment:
    found: Environment = request.getfixturevalue(request.param)
    return found


def test_it_prints_the_definitions_and_providers_of_the_charts(installed: Environment) -> None:
    for command, files in {
        "crds": sorted((CHARTS / "dnsapi-crds/templates").glob("*.yaml")),
        "providers": [ROOT / row.folder / "provider.yaml" for row in sorted(BUILT_IN, key=lambda row: row.name)],
    }.items():
        printed = installed.run("dnsapi", command)
        expected = b"".join(b"---\n" + file.read_bytes() for file in files).decode()

        assert printed == Done(0, expected, "")


def test_every_command_says_its_version(installed: Environment) -> None:
    for command, module in MODULES.items():
        assert installed.run(command, "--version") == Done(0, f"dnsapi {__version__}\n", "")
        assert installed.run("python", "-m", module, "--version") == Done(0, f"dnsapi {__version__}\n", "")


def test_the_program_names_the_extra_that_brings_more_commands(from_wheel: Environment) -> None:
    assert "With the extra 'cli' there are more commands: " in from_wheel.run("dnsapi", "--help").out
    assert "Install the extra 'cli': " in from_wheel.run("kubectl-dns", "records").err


@pytest.mark.parametrize(
    ("extra", "command"),
    [
        ("core", ["dnsapi-core", "release", "--all-namespaces"]),
        ("route53", ["dnsapi-route53"]),
        ("webhook", ["dnsapi-webhook", "--self-signed"]),
    ],
)
def test_a_missing_extra_is_named_with_the_command_after_which_the_service_runs(
    from_wheel: Environment, extra: str, command: list[str]
) -> None:
    missing = from_wheel.run(*command)
    (line,) = missing.err.splitlines()
    problem, _, remedy = line.partition(f"Install the extra '{extra}': ")
    mended = run(from_wheel.folder, *shlex.split(remedy))
    started = from_wheel.run(*command, "--kubeconfig=absent")

    assert (missing.status, problem.startswith("error: the package ")) == (1, True)
    assert mended.status == 0, mended.err
    assert "kubeconfig absent does not exist" in started.out + started.err
    assert started.status == 1


def test_the_extras_that_are_asked_for_come_along(from_git: Environment) -> None:
    assert from_git.run("kubectl-dns", "records", "--help").out.startswith("Usage: kubectl dns records ")
    assert from_git.run("kubectl_complete-dns", "rec").out.startswith("records\t")
    assert "kubeconfig absent does not exist" in from_git.run("dnsapi-route53", "--kubeconfig=absent").err


@pytest.mark.parametrize("source", ["cli_from_wheel", "from_git"])
def test_the_console_serves_a_page_with_its_style_sheet(
    source: str, request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    program = request.getfixturevalue(source).commands / "kubectl-dns"
    monkeypatch.delenv("PYTHONPATH", raising=False)
    with empty_cluster(tmp_path) as kubeconfig, console.running(kubeconfig, "--no-dns", program=program) as running:
        client = console.Client(running.address)
        page = client.read("")

        assert "<h1>Start</h1>" in page
        for name in ("style.css", "script.js", "icon.svg"):
            assert f'"{name}"' in page
            assert client.read(name) == (ROOT / "kubectl_dns/commands/ui/static" / name).read_text()
    assert running.process.returncode == 0


def test_type_checkers_see_the_library(from_git: Environment, tmp_path: Path) -> None:
    python = str(from_git.commands / "python")
    program = "from libdnsapi.api.names import VERSION\nreveal_type(VERSION)"
    mypy = run(tmp_path, sys.executable, "-m", "mypy", "--config-file=", "--python-executable", python, "-c", program)

    assert 'Revealed type is "str"' in mypy.out
