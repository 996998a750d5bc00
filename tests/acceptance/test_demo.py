"""The demos and the local stack work by the commands that the manual names."""

import os
import signal
import subprocess
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest
import yaml

from e2e.browser.console import Client
from e2e.browser.scene import DOMAIN
from e2e.followers.site import HOSTS
from e2e.kube import load_documents
from e2e.polling import WITHIN_SECONDS
from e2e.repetitions import repeated
from e2e.stack import Stack, story
from e2e.stack.layout import ROOT
from e2e.stack.providers import route53
from e2e.toolchain import daemons
from libdnsapi.api.provider_table import BUILT_IN

INHERITED = {"MAKEFLAGS", "KEEP", "PROVIDER", "VALUES", "CERT_MANAGER"}
"""Variables of the make that runs the tests. They would change a demo."""


@pytest.fixture
def stacks(tmp_path: Path) -> Iterator[Path]:
    """Yield the folder that stands in for .local."""
    yield tmp_path
    make(tmp_path, "down")


def start_make(stacks: Path, *words: str) -> subprocess.Popen[str]:
    """Start make in a process group of its own, as a shell does."""
    command = ["make", *words, f"STACKS={stacks}"]
    environment = {name: value for name, value in os.environ.items() if name not in INHERITED}
    return subprocess.Popen(  # noqa: S603 — our own targets
        command,
        cwd=ROOT,
        env=environment,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        process_group=0,
        preexec_fn=heed_ctrl_c,  # noqa: PLW1509 — one system call, which takes no lock
    )


def heed_ctrl_c() -> None:
    """A script's background jobs ignore Ctrl-C, and so would all that such a run of the tests starts."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)


def make(stacks: Path, *words: str) -> str:
    with start_make(stacks, *words) as process:
        try:
            told, _ = process.communicate()
        finally:
            interrupt(process)
    assert process.returncode == 0, told
    return told


def interrupt(process: subprocess.Popen[str]) -> None:
    """Press Ctrl-C, unless make has ended."""
    if process.poll() is None:
        os.killpg(process.pid, signal.SIGINT)


def list_running(stacks: Path) -> list[str]:
    return [file.stem for file in stacks.rglob("*.pid") if daemons.running(file.stem, file.parent)]


@pytest.mark.parametrize("provider", repeated((row.name for row in BUILT_IN), first=["route53"]))
def test_the_demo_publishes_one_team_refuses_another_and_asks_dns(provider: str, stacks: Path) -> None:
    told = make(stacks, "demo") if provider == "route53" else make(stacks, "demo", f"PROVIDER={provider}")

    assert f"$ kubectl dns init {provider}.example --provider {provider}" in told
    assert "name is not allowed by the referenced Zone" in told
    assert f" www.shop.{provider}.example\n   192.0.2.80\n" in told
    assert list_running(stacks) == []


@pytest.mark.nightly("Each demo starts a stack.")
def test_a_stack_that_is_kept_serves_further_demos(stacks: Path) -> None:
    make(stacks, "demo", "PROVIDER=rfc2136", "KEEP=1")

    for provider in ("route53", "rfc2136", "route53"):
        assert "The stack is running" in make(stacks, "demo", f"PROVIDER={provider}")
    assert Stack.find(stacks) is not None


@pytest.mark.nightly("Each demo starts a stack.")
def test_a_stack_with_the_values_of_the_gitops_examples_publishes_an_ingress_and_goes_down(stacks: Path) -> None:
    # The tests of the charts show that Argo CD's example gives the same objects.
    *_, release = load_documents((ROOT / "examples/gitops/flux-helmrelease.yaml").read_text())
    values = stacks / "gitops.yaml"
    values.write_text(yaml.safe_dump(release["spec"]["values"]))

    make(stacks, "up", f"VALUES={values}")
    stack = Stack.open(stacks)
    with closing(stack.kube()) as kube:
        story.tell(kube, route53.start_with_zone(stack, kube, "gitops.example"), print)
    assert "sources" in make(stacks, "status")

    make(stacks, "down")
    assert list_running(stacks) == []


@pytest.mark.nightly("Each demo starts a stack.")
def test_the_demo_of_certificates_serves_one_team_and_refuses_the_other(stacks: Path) -> None:
    told = make(stacks, "demo-certificate")

    assert "Pebble issued the certificate" in told
    assert "team-b" in told.partition("Refused: ")[2]
    assert list_running(stacks) == []


@pytest.mark.nightly("Each demo starts a stack.")
def test_the_demo_of_a_failover_shows_every_name_before_and_after_the_stop(stacks: Path) -> None:
    told = make(stacks, "demo-failover")

    rows = [line.split() for line in told.splitlines()]
    assert [rows.count([f"{host}.corp.example", address]) for host, address in HOSTS.items()] == [2] * len(HOSTS)
    assert "Every name answered" in told
    assert list_running(stacks) == []


@pytest.mark.nightly("Each demo starts a stack.")
def test_the_demo_of_a_switch_misses_no_answer(stacks: Path) -> None:
    told = make(stacks, "demo-switch")

    assert "missed no answer" in told
    assert list_running(stacks) == []


@pytest.mark.nightly("Each demo starts a stack.")
def test_the_demo_of_the_console_prints_its_address_and_ends_with_ctrl_c(stacks: Path) -> None:
    with start_make(stacks, "demo-ui") as process:
        try:
            page = Client(read_address(process)).read("")
        finally:
            interrupt(process)
            process.communicate(timeout=WITHIN_SECONDS)

    assert DOMAIN in page
    assert list_running(stacks) == []


def read_address(process: subprocess.Popen[str]) -> str:
    """Wait until the demo asks for Ctrl-C, and return the console's address."""
    assert process.stdout is not None
    told = ""
    for line in process.stdout:
        told += line
        if line.startswith("Ctrl-C"):
            return told.partition("The address works once:")[2].split()[0]
    pytest.fail(told)
