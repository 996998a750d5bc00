"""The emulator for the tests beside."""

from collections.abc import AsyncIterator

import pytest

from tests.google_controller.builders import Google, google


@pytest.fixture
async def emulated() -> AsyncIterator[Google]:
    async with google() as found:
        yield found
