"""A cluster in a cloud is 80 ms away, so commands read each thing once, and independent things together."""

import shlex
from collections import Counter
from pathlib import Path

import pytest

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.recorded.server import HOMES, Recording, Server, Webhook
from tests.kubectl_dns.recorded.transcribing import connect_to

MOST_ROUNDS = {
    "history": {"owner": 4, "tenant": 5},
    "history www.example.com": {"owner": 2, "tenant": 4},
    "undo team-a/www": {"owner": 10, "tenant": 8},
    "plan -f changes.yaml": {"owner": 23, "tenant": 17},
    "export dns/example.com": {"owner": 5, "tenant": 5},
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
    assert ended.status == 0, ended.err
    assert [path for path, times in reads.items() if times > 1] == []
    assert server.rounds <= MOST_ROUNDS[command][user]
