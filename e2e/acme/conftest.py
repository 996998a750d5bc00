"""Fixtures: the stack that `$DNSAPI_STACK` names, prepared for certificates, and a BIND beside it."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from e2e.acme import real
from e2e.acme.resolver import resolving
from e2e.acme.site import Site, prepared
from e2e.guard.fixtures import only_loopback  # noqa: F401 — a fixture; make starts the guard
from e2e.nameservers.bind import Bind
from e2e.nameservers.server import running
from e2e.stack import Stack

collect_ignore = ["test_solver.py"] if real.program() else []
"""These tests write Challenges and their status themselves, which the real controller would overwrite."""


@pytest.fixture(scope="session")
def bind(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Bind]:
    """Yield a BIND with three zones. No Zone exists for shop.test."""
    with running(Bind(tmp_path_factory.mktemp("bind"), zones=["corp.test", "shop.test", "pair.test"])) as server:
        yield server


@pytest.fixture(scope="session")
def site(bind: Bind) -> Iterator[Site]:
    """Yield the prepared stack. The CA sees the zones of BIND and of the Route 53 emulator."""
    if not (directory := os.environ.get("DNSAPI_STACK")):
        pytest.exit("DNSAPI_STACK is not set: run `make certificates`", returncode=4)
    stack = Stack.open(Path(directory))
    with resolving(stack.emulator.dns_port, bind.port) as port, prepared(stack, port) as found:
        yield found
