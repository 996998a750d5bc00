from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.kubectl_dns.recorded.server import Recording, Webhook, read_recording, run_webhook
from tests.kubectl_dns.recorded.transcribing import copy_inputs


@pytest.fixture(scope="module")
def recording() -> Recording:
    return read_recording()


@pytest.fixture(scope="module")
def webhook(recording: Recording) -> Iterator[Webhook]:
    with run_webhook(recording) as running:
        yield running


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    return copy_inputs(tmp_path)
