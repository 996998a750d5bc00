"""Free TCP ports on the loopback address, for programs that must be told one."""

import fcntl
import os
import socket
import tempfile
from pathlib import Path

# Below the ports that systems give to outgoing connections, and below those that stacks of earlier releases choose.
_PORTS = range(12000, 18000)


def free_ports(count: int) -> list[int]:
    """Return `count` different ports that were free a moment ago. The caller tries again if one was taken since.

    All processes of a user take their ports in turn, so that none gets the port of a service that is restarting.
    """
    counter = Path(tempfile.gettempdir()) / f"dnsapi-ports-{os.getuid()}"
    with os.fdopen(os.open(counter, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600), "r+b") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        start, found = int.from_bytes(file.read(2)), list[int]()
        for step in range(start, start + len(_PORTS)):
            if len(found) == count:
                file.seek(0)
                file.write((step % len(_PORTS)).to_bytes(2))
                return found
            if is_free(port := _PORTS[step % len(_PORTS)]):
                found.append(port)
    raise OSError(f"no {count} free TCP ports between {_PORTS[0]} and {_PORTS[-1]} on 127.0.0.1")


def is_free(port: int) -> bool:
    """Whether a listener could bind this port of 127.0.0.1 now."""
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True
