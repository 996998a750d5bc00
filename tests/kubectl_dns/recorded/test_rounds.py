"""Everyday commands wait for the network only a few times, and read nothing twice."""

from pathlib import Path

import pytest

from tests.kubectl_dns.recorded.server import HOMES, Recording, Server
from tests.kubectl_dns.recorded.transcribing import transcribe_commands, transcribe_pages

MOST_ROUNDS = {
    "records": 2,
    "records --problems": 2,
    "zones": 2,
    "explain --no-dns www.example.com": 2,
    "explain --no-dns rset/www": 2,
    "explain --no-dns shop.apps.example.com": 3,
    "explain --no-dns ingress/shop": 3,
    "wait www": 2,
    "wait www.example.com": 4,
    "wait shop.apps.example.com": 3,
    "wait ingress/shop": 2,
}


@pytest.mark.parametrize("user", HOMES)
@pytest.mark.parametrize("command", MOST_ROUNDS)
def test_a_command_needs_few_rounds_and_repeats_no_request(
    command: str, user: str, recording: Recording, tmp_path: Path
) -> None:
    server = Server(recording, user, "team-a")

    assert transcribe_commands(server, command, tmp_path).endswith("exit 0\n")
    assert server.rounds <= MOST_ROUNDS[command]
    assert len(server.paths) == len(set(server.paths))
    assert set(server.wasted).isdisjoint(server.paths)


@pytest.mark.parametrize("user", HOMES)
def test_the_first_page_of_the_console_needs_few_rounds(user: str, recording: Recording, tmp_path: Path) -> None:
    server = Server(recording, user, "team-a")

    assert transcribe_pages(server, "GET ", tmp_path).endswith("status 200\n")
    assert server.rounds <= 6
