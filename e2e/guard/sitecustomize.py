"""Keeps a Python process, its threads and its Python children from reaching any host but this one.

Python runs a module of this name at its start if the folder is in PYTHONPATH. It imports only the standard library.
A refusal is also written to a file, because libraries catch the error and try something else.
"""

import ipaddress
import os
import socket
import subprocess
import sys
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import wraps
from pathlib import Path
from typing import Any

VARIABLE = "DNSAPI_TEST_GUARD"
"""The file for refusals. A child that gets an empty value is not guarded."""
FOLDER = str(Path(__file__).parent)
RESOLVER = Path("/etc/resolv.conf")
DNS_PORT = 53
_INTERNET = (socket.AF_INET, socket.AF_INET6)


def is_local(host: str, port: object = None) -> bool:
    """Return True for this machine. Its resolver does not count, because that asks other hosts."""
    if port == DNS_PORT and RESOLVER.exists() and host in RESOLVER.read_text().split():
        return False
    if (address := _address(host)) is None:
        return host.lower() in {"", "localhost"}
    address = getattr(address, "ipv4_mapped", None) or address
    return address.is_loopback or address.is_unspecified


def needs_no_resolver(host: str) -> bool:
    """Return True if the addresses of this host are known without asking anybody."""
    host.encode("idna")  # A name that is too long fails as it does without the guard.
    return _address(host) is not None or is_local(host)


def guarded(environment: Mapping[str, str], log: str) -> dict[str, str]:
    """Return the environment of a child, with the guard."""
    paths = [path for path in environment.get("PYTHONPATH", "").split(os.pathsep) if path not in {"", FOLDER}]
    paths += [FOLDER] if environment.get(VARIABLE, log) else []
    return {VARIABLE: log, **environment, "PYTHONPATH": os.pathsep.join(paths)}


def install(log: str) -> None:
    """Guard this process from now on. Call it once."""
    os.environ.update(guarded(os.environ, log))

    def check(owner: object, name: str, allows: Callable[..., bool]) -> None:
        original = getattr(owner, name)

        @wraps(original)
        def checked(*arguments: Any, **named: Any) -> Any:  # noqa: ANN401 — those of the original
            if allows(*arguments, **named):
                return original(*arguments, **named)
            target = arguments[-1:] if owner is socket.socket else arguments[:1] or named.get("host")
            refusal = f"tests reach only loopback addresses: {name} {target} in {Path(sys.argv[0]).as_posix()}"
            with Path(log).open("a") as file:
                file.write(f"{refusal}\n")
            raise PermissionError(refusal)

        setattr(owner, name, checked)

    for name in ("connect", "connect_ex", "sendto"):
        check(socket.socket, name, lambda one, *arguments: _stays(one, arguments[-1]))
    check(socket.socket, "sendmsg", lambda one, *arguments: all(_stays(one, to) for to in arguments[3:] if to))
    check(socket.socket, "bind", lambda one, to: one.family not in _INTERNET or needs_no_resolver(_text(to[0])))
    for name in ("getaddrinfo", "gethostbyname", "gethostbyname_ex"):
        check(socket, name, lambda host, *_, **__: needs_no_resolver(_text(host)))
    check(socket, "gethostbyaddr", lambda host: is_local(_text(host)))
    check(socket, "getnameinfo", lambda to, flags: bool(flags & socket.NI_NUMERICHOST) or is_local(to[0]))
    _guard_children(log)


def _guard_children(log: str) -> None:
    """Most controllers in tests get an environment that is written by hand."""
    original: Callable[..., None] = subprocess.Popen.__init__

    @wraps(original)
    def start(*arguments: Any, env: Mapping[str, str] | None = None, **named: Any) -> None:  # noqa: ANN401 — Popen's
        original(*arguments, env=guarded(os.environ if env is None else env, log), **named)

    subprocess.Popen.__init__ = start  # type: ignore[method-assign, assignment]


def _stays(one: socket.socket, to: tuple[Any, ...]) -> bool:
    return one.family not in _INTERNET or is_local(_text(to[0]), to[1])


def _text(host: str | bytes | None) -> str:
    return host.decode(errors="replace") if isinstance(host, bytes) else host or ""


def _address(host: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    with suppress(ValueError):
        return ipaddress.ip_address(host)
    with suppress(OSError, ValueError):
        return ipaddress.ip_address(socket.inet_aton(host))  # short forms such as 127.1
    return None


if __name__ == "sitecustomize" and os.environ.get(VARIABLE):
    install(os.environ[VARIABLE])
