"""A cluster in a cloud is 80 ms away, so commands read each thing once, and independent things together."""

import json
import shlex
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from unittest import mock

import pytest

from libdnsapi.acme.challenge import SOLVER
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.recorded.server import HOMES, OWNER, Recording, Server, Webhook
from tests.kubectl_dns.recorded.transcribing import connect_to

MOST_ROUNDS = {
    "check --no-dns": {"owner": 5, "tenant": 3},
    "zones": {"owner": 4, "tenant": 1},
    "records --problems": {"owner": 1, "tenant": 2},
    "history": {"owner": 4, "tenant": 5},
    "history www.example.com": {"owner": 2, "tenant": 4},
    "undo team-a/www": {"owner": 10, "tenant": 8},
    "plan -f changes.yaml": {"owner": 22, "tenant": 17},
    "plan -f ingresses.yaml": {"owner": 21, "tenant": 22},
    "export dns/example.com": {"owner": 4, "tenant": 5},
}
"""Each dry run of a plan counts as a round here, although eight run at once."""


@pytest.mark.parametrize("user", HOMES)
@pytest.mark.parametrize("command", MOST_ROUNDS)
def test_a_command_reads_nothing_twice_and_seldom_waits(
    recording: Recording, webhook: Webhook, folder: Path, command: str, user: str
) -> None:
    server = Server(recording, user, HOMES[user], webhook)

    with connect_to(server, folder):
        ended = called(*shlex.split(command))

    reads = Counter(path for path in server.paths if "dryRun" not in path)
    assert ended.out, ended.err
    assert [path for path, times in reads.items() if times > 1] == []
    assert server.rounds <= MOST_ROUNDS[command][user]


@dataclass(frozen=True)
class Meanwhile:
    """Lets something happen when a request has this text in its path."""

    text: str
    happen: Callable[[], object]

    def check(self, path: str) -> None:
        if self.text in path:
            self.happen()


@pytest.fixture
def server(recording: Recording, webhook: Webhook) -> Server:
    return Server(recording, OWNER, HOMES[OWNER], webhook)


def check(server: Server, folder: Path, *options: str) -> dict[str, str]:
    """Return the result of each finding."""
    with connect_to(server, folder):
        ended = called("check", "--no-dns", "-o", "json", *options)
    return {finding["id"]: finding["result"] for finding in json.loads(ended.out)["findings"]}


def test_each_round_of_check_reads_everything_afresh(server: Server, folder: Path) -> None:
    leases = {key: server.objects.pop(key) for key in [*server.objects] if key[0] == "leases"}
    assert check(server, folder)["dnsapi-core"] == "fail"
    one_round = Counter(server.paths)
    server.paths.clear()
    server.faults = [Meanwhile("/pods", lambda: server.objects.update(leases))]

    assert check(server, folder, "--wait", "1m")["dnsapi-core"] == "ok"
    assert Counter(server.paths) == one_round + one_round


def test_a_lease_does_not_expire_while_check_waits_for_other_answers(
    server: Server, recording: Recording, folder: Path
) -> None:
    def pass_a_minute() -> None:
        server.now = lambda: recording.now + timedelta(minutes=1)

    server.served.append(SOLVER)
    server.faults = [Meanwhile("/ingresses", pass_a_minute)]

    assert check(server, folder)["dnsapi-acme"] == "ok"


def test_check_asks_for_the_leases_only_after_the_webhook_has_answered(server: Server, folder: Path) -> None:
    announced = []
    with mock.patch.object(server, "read_ahead", wraps=server.read_ahead) as read_ahead:
        server.faults = [Meanwhile("dryRun", lambda: announced.extend(map(str, read_ahead.call_args_list)))]
        check(server, folder)

    assert "/zones" in "".join(announced)
    assert "/leases" not in "".join(announced)
