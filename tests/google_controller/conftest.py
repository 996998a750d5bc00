"""The emulator for the tests beside."""

from collections.abc import AsyncIterator
from functools import cache

import pytest
from cryptography.hazmat.primitives import serialization

from tests.google_controller.builders import Google, google

_load_key_once = cache(serialization.load_pem_private_key)


@pytest.fixture(autouse=True)
def known_keys(monkeypatch: pytest.MonkeyPatch) -> None:
    """Each login loads the emulator's one RSA key, and OpenSSL would test its primes each time."""
    monkeypatch.setattr(serialization, "load_pem_private_key", _load_key_once)


@pytest.fixture
async def emulated() -> AsyncIterator[Google]:
    async with google() as found:
        yield found
