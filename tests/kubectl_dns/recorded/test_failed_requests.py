"""Only a 403 is a missing right, and a command that waits outlasts an outage. Time passes only on a stopwatch."""

import shlex
import time
from collections.abc import Sequence
from pathlib import Path
from unittest import mock

import pytest

from kubectl_dns.client.cluster import Cluster
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.rights import Fault
from tests.kubectl_dns.recorded.server import OWNER, Recording, Server, Webhook
from tests.kubectl_dns.recorded.transcribing import connect_to, copy_inputs, transcribe_commands, transcribe_pages

CAUSE = "the storage is down"
RESTART = [(500, "connection refused"), (503, "starting"), (401, "Unauthorized"), (403, "no role"), (404, "no path")]
READERS = (
    "records --problems -n team-b",
    "records --problems -A -l a=b",
    "zones -A",
    "explain --no-dns shop.apps.example.com -n team-a",
    "check --no-dns",
    "plan -f ingresses.yaml",
    "wait ingress/shop -n team-a --timeout 5s",
    "wait ingress/shop -n team-a --timeout 5s --for gone",
    "wait shop.apps.example.com -n team-a --timeout 5s",
)
WAITERS = (
    "wait ingress/early -n team-a --timeout 20s",
    "wait ingress/shop -n team-a --for gone --timeout 20s",
    "wait team-a/lost --timeout 20s",
    "reconcile dns/example.com --wait",
    "keep dns/held.example --yes --timeout 20s",
    "migrate status old --timeout 30s",
    "activate dns/passive.example --dry-run --timeout 20s && activate dns/passive.example --confirm CODE --timeout 20s",
    "begun-restore && restore --yes --timeout 20s",
)


class Outage:
    """Fails the requests for some paths, with each of these answers for a second."""

    def __init__(self, text: str, answers: Sequence[tuple[int, str]], start: float | None = None) -> None:
        """Without `start`, the outage begins with the command's first pause."""
        self._text = text
        self._answers = answers
        self._start = start
        self.failures = 0

    def check(self, path: str) -> None:
        now = time.monotonic()
        if self._start is None and now > 0:
            self._start = now
        if self._start is not None and self._text in path and now - self._start < len(self._answers):
            self.failures += 1
            Fault(path, *self._answers[int(now - self._start)]).check(path)


@pytest.fixture
def server(recording: Recording, webhook: Webhook) -> Server:
    return Server(recording, OWNER, "dns", webhook)


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    return copy_inputs(tmp_path)


def run(server: Server, folder: Path, command: str) -> Ended:
    with connect_to(server, folder):
        return called(*shlex.split(command))


@pytest.mark.slow
@pytest.mark.parametrize("status", [500, *(pytest.param(code, marks=pytest.mark.repetition) for code in (401, 429))])
@pytest.mark.parametrize("command", READERS)
def test_a_kind_that_fails_shows_the_cause_and_gives_no_answer(
    server: Server, folder: Path, command: str, status: int
) -> None:
    server.faults = [Fault("/ingresses", status, CAUSE)]

    ended = run(server, folder, command)

    printed = " ".join((ended.out + ended.err).split())
    assert (ended.status, CAUSE in printed) == (2, True), printed
    assert "you may not" not in printed.lower()
    assert "No known" not in printed


@pytest.mark.parametrize("text", ["/clusterdnsproviders", "/apis/externaldns.k8s.io/v1alpha1"])
def test_another_read_that_fails_is_no_missing_right_or_kind(server: Server, folder: Path, text: str) -> None:
    server.faults = [Fault(text, 503, CAUSE)]

    ended = run(server, folder, "records --problems -n team-a")

    assert (ended.status, CAUSE in ended.err, "you may not" in ended.err) == (2, True, False)


@pytest.mark.parametrize("status", [401, 429, 503])
def test_a_dry_run_that_fails_is_no_refusal(server: Server, folder: Path, status: int) -> None:
    server.faults = [Fault("dryRun", status, CAUSE)]

    planned = run(server, folder, "plan -f changes.yaml")
    explained = run(server, folder, "explain --no-dns free.apps.example.com -n team-a")

    assert (planned.status, CAUSE in planned.err) == (2, True)
    assert (CAUSE in explained.err, "may not use" in explained.err) == (True, False)


def test_the_console_names_a_kind_that_fails(server: Server, folder: Path) -> None:
    server.faults = [Fault("/ingresses", 500, CAUSE)]

    page = transcribe_pages(server, "GET ", folder)

    assert f"Not checked, because the API server did not list Ingress: {CAUSE}" in page


@pytest.mark.parametrize("status", [429, 503])
@pytest.mark.parametrize("text", ["/", "/ingresses"])
@pytest.mark.parametrize("awaited", ["ingress/shop", "shop.apps.example.com"])
def test_a_busy_server_in_the_first_poll_is_asked_again(
    server: Server, folder: Path, awaited: str, text: str, status: int
) -> None:
    server.faults = [Outage(text, [(status, CAUSE)], start=0)]

    ended = run(server, folder, f"wait {awaited} -n team-a")

    assert (ended.status, ended.err.count(CAUSE)) == (0, 1)


@pytest.mark.parametrize("status", [401, 403, 500])
def test_a_server_that_never_answered_ends_a_wait_at_once(server: Server, folder: Path, status: int) -> None:
    server.faults = [Outage("/", [(status, CAUSE)], start=0)]

    ended = run(server, folder, "wait www -n team-a")

    assert (ended.status, "repeated" in ended.err) == (2, False)


def test_a_dead_kind_does_not_hold_up_an_object_of_another(server: Server, folder: Path) -> None:
    server.faults = [Fault("/dnsendpoints", 500, CAUSE)]

    assert run(server, folder, "wait ingress/shop -n team-a").status == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "start"),
    [
        (RESTART, None),
        pytest.param(RESTART[3:], None, marks=pytest.mark.repetition),
        pytest.param([(429, "busy"), (503, "starting")], 0, marks=pytest.mark.repetition),
    ],
)
@pytest.mark.parametrize("case", WAITERS)
def test_a_wait_ends_as_without_a_restart(
    recording: Recording,
    webhook: Webhook,
    folder: Path,
    case: str,
    answers: Sequence[tuple[int, str]],
    *,
    start: int | None,
) -> None:
    outage = Outage("/", answers, start)
    results = []
    for faults in ([], [outage]):
        server = Server(recording, OWNER, "dns", webhook)
        server.faults = faults
        # The recorded server takes the place of the method that would note the first answer.
        with mock.patch.object(Cluster, "has_answered", new=True):
            lines = transcribe_commands(server, case, folder).splitlines()
        results.append([line for line in lines if line.startswith(("|", "exit"))])

    assert outage.failures > 0
    assert results[1] == results[0]


def test_a_move_outlasts_a_restart_after_its_deletion(server: Server, folder: Path) -> None:
    outage = Outage("/", RESTART, start=0)
    play_controllers = server.settle

    def restart_after_deletion() -> None:
        play_controllers()
        if server.writes[-1].startswith("DELETE"):
            server.faults = [outage]

    server.settle = restart_after_deletion
    with mock.patch.object(Cluster, "has_answered", new=True):
        ended = run(server, folder, "move team-a/docs --to team-b")

    assert (ended.status, outage.failures) == (0, len(RESTART))
