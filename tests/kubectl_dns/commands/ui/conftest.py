import tempfile
import threading
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from socketserver import BaseServer

import pytest

from kubectl_dns.commands.ui.server import Console
from kubectl_dns.commands.ui.session import Session
from tests.kubectl_dns.commands.ui.clients import Api, Client, Start
from tests.kubectl_dns.memory_cluster import MemoryCluster


@pytest.fixture
def start() -> Iterator[Start]:
    """Return a function that starts a console for a cluster in memory, and signs in."""

    def serve(server: BaseServer) -> None:
        stack.enter_context(server)
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        stack.callback(server.shutdown)

    def started(cluster: MemoryCluster, home: str = "team-a", **options: object) -> Client:
        socket = Path(stack.enter_context(tempfile.TemporaryDirectory())) / "api"
        serve(api := Api(socket, cluster))
        serve(console := Console(Session(socket, "test", "me", home, **options), 0))
        return Client(console, api)

    with ExitStack() as stack:
        yield started
