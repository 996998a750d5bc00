"""The sockets on which a process listens."""

import socket

from libdnsapi.runtime.errors import cannot_listen

BOTH_FAMILIES = "::"
"""As a host, this means every address of the pod, whether it has IPv4, IPv6 or both."""


def bind_socket(host: str, port: int, option: str) -> socket.socket:
    """Bind a TCP socket, with port 0 to a free port. Raises CannotListenError, which names the option."""
    try:
        return _bind(host, port)
    except OSError as error:
        raise cannot_listen(f"{host}:{port}", option, error) from None


def _bind(host: str, port: int) -> socket.socket:
    # A node's kernel can be started without IPv6.
    if host == BOTH_FAMILIES and not socket.has_dualstack_ipv6():
        host = ""
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    # asyncio turns off Nagle's algorithm only if the protocol is given as a number. With it, an answer takes 40 ms.
    listener = socket.socket(family, socket.SOCK_STREAM, socket.IPPROTO_TCP)
    try:
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        if host == BOTH_FAMILIES:
            listener.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
        listener.bind((host, port))
    except OSError:
        listener.close()
        raise
    return listener
