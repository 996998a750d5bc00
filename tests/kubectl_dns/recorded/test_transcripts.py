"""Every command and every page of the console says and writes what its transcript shows, on a recorded cluster.

In a transcript, `|` begins standard output or a page, `!` standard error, and `>` a write that is no dry run.
After an intended change, renew the transcripts, and read their diff:

    RENEW_TRANSCRIPTS=1 .venv/bin/pytest tests/kubectl_dns/recorded/test_transcripts.py
"""

import difflib
import os
from pathlib import Path

import pytest

from kubectl_dns.objects import record_set_reader
from kubectl_dns.start.program import COMMANDS, GROUPS
from tests.kubectl_dns.recorded.server import HOMES, Recording, Server, Webhook
from tests.kubectl_dns.recorded.transcribing import HERE, read_cases, transcribe_commands, transcribe_pages

COMMAND_CASES = read_cases("commands.txt")
PAGE_CASES = read_cases("pages.txt")
CASES = COMMAND_CASES | PAGE_CASES
MOST_LINES = 80


@pytest.mark.slow
@pytest.mark.parametrize("user", HOMES)
@pytest.mark.parametrize("name", CASES)
def test_the_transcript_is_unchanged(
    name: str, user: str, recording: Recording, webhook: Webhook, folder: Path
) -> None:
    transcribe = transcribe_pages if name in PAGE_CASES else transcribe_commands
    actual = "\n".join(transcribe(Server(recording, user, HOMES[user], webhook), case, folder) for case in CASES[name])

    file = HERE / "transcripts" / f"{name}.{user}.txt"
    if os.environ.get("RENEW_TRANSCRIPTS"):
        file.write_text(actual, "utf-8")
    expected = file.read_text("utf-8")
    if actual != expected:
        (folder / file.name).write_text(actual, "utf-8")
        lines = difflib.unified_diff(
            expected.splitlines(), actual.splitlines(), str(file), str(folder / file.name), lineterm=""
        )
        pytest.fail("\n".join(list(lines)[:MOST_LINES]), pytrace=False)


@pytest.mark.sample(3)
@pytest.mark.slow
@pytest.mark.parametrize("has_old_crds", [False, True], ids=["selecting", "old-crds"])
@pytest.mark.parametrize("user", HOMES)
@pytest.mark.parametrize("name", ["explain", "wait"])
def test_a_cluster_that_is_too_large_for_one_page_gives_the_same_transcript(  # noqa: PLR0913 — cases and fixtures
    *,
    name: str,
    user: str,
    has_old_crds: bool,
    recording: Recording,
    webhook: Webhook,
    folder: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(record_set_reader, "FIRST_PAGE", 1)
    transcripts = []
    for case in CASES[name]:
        server = Server(recording, user, HOMES[user], webhook)
        server.has_old_crds = has_old_crds
        transcripts.append(transcribe_commands(server, case, folder))

    assert "\n".join(transcripts) == (HERE / "transcripts" / f"{name}.{user}.txt").read_text("utf-8")


def test_every_command_has_a_transcript() -> None:
    assert set(COMMANDS) <= set(COMMAND_CASES)
    for group, commands in GROUPS.items():
        assert set(commands) <= {case.split()[1] for case in COMMAND_CASES[group]}
