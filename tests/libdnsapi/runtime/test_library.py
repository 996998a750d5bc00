"""What a new process imports of kubernetes_asyncio, when it does so, and what others get afterwards."""

import subprocess
import sys

import pytest

_CREATES_A_TRANSPORT = """
import asyncio, sys, types
from libdnsapi.runtime._library import import_library
from libdnsapi.runtime.metrics import Metrics
from libdnsapi.runtime.transport import Endpoint, Transport

async def create():
    credentials = types.SimpleNamespace(endpoint=Endpoint("http://127.0.0.1"))
    await Transport(credentials, user_agent="test", metrics=Metrics()).close()

asyncio.run(create())
assert import_library.cache_info().currsize, "the import would use up the time for the retries of the first request"
assert not {"dateutil", "multiprocessing", "urllib3"}.intersection(sys.modules)
"""
_USES_THE_WHOLE_LIBRARY = """
import asyncio, types, kubernetes_asyncio

async def read_a_model():
    async with kubernetes_asyncio.client.ApiClient() as client:
        answer = types.SimpleNamespace(data='{"metadata": {"creationTimestamp": "2026-01-02T03:04:05Z"}}')
        assert client.deserialize(answer, "V1Pod").metadata.creation_timestamp.year == 2026

asyncio.run(read_a_model())
"""


def run(program: str) -> None:
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=False, timeout=300)  # noqa: S603 — our own program
    assert (done.returncode, done.stderr) == (0, "")


@pytest.mark.slow
def test_a_transport_imports_little_and_the_whole_library_still_works_afterwards() -> None:
    run(_CREATES_A_TRANSPORT + _USES_THE_WHOLE_LIBRARY)


@pytest.mark.slow
def test_a_library_that_is_imported_already_is_used_and_stays_whole() -> None:
    shared = """
from libdnsapi.runtime._library import import_library
assert import_library().client is kubernetes_asyncio.client
"""
    run("import kubernetes_asyncio" + shared + _USES_THE_WHOLE_LIBRARY)
