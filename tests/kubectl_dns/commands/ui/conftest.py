from collections.abc import Iterator

import pytest

from tests.kubectl_dns.commands.ui.clients import Start, run_consoles


@pytest.fixture
def start() -> Iterator[Start]:
    with run_consoles() as start_console:
        yield start_console
