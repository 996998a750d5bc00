"""The host `::` means both address families. These sockets are only bound, so nothing can connect to them."""

import socket

import pytest

from libdnsapi.runtime.errors import CannotListenError
from libdnsapi.runtime.listening import bind_socket


def test_the_port_is_taken_at_ipv4_too() -> None:
    with bind_socket("::", 0, "--address") as listener, socket.socket() as other:
        assert listener.family == (socket.AF_INET6 if socket.has_dualstack_ipv6() else socket.AF_INET)
        with pytest.raises(OSError, match="in use"):
            other.bind(("127.0.0.1", listener.getsockname()[1]))


def test_a_kernel_without_ipv6_serves_ipv4(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(socket, "has_dualstack_ipv6", lambda: False)

    with bind_socket("::", 0, "--address") as listener:
        assert listener.family == socket.AF_INET


def test_a_port_that_is_taken_at_ipv4_is_an_error() -> None:
    with socket.create_server(("127.0.0.1", 0)) as other:
        port = other.getsockname()[1]
        with pytest.raises(CannotListenError, match="see --address: address already in use"):
            bind_socket("::", port, "--address")
