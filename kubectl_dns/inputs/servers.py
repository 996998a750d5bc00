"""The address of a name server, as people type it."""

from kubectl_dns.terminal.errors import CommandError

DNS_PORT = 53
_HIGHEST_PORT = 65535


def split_port(server: str) -> tuple[str, int]:
    """Return host and port. An IPv6 address with a port must be in brackets. Raises CommandError."""
    is_bare_ipv6 = server.count(":") > 1 and "]:" not in server
    if is_bare_ipv6 or ":" not in server:
        return server.strip("[]"), DNS_PORT
    host, _, port = server.rpartition(":")
    if not (host and port.isdecimal() and 0 < int(port) <= _HIGHEST_PORT):
        raise CommandError(f"--name-server {server}: write HOST or HOST:PORT, such as 192.0.2.53:5353")
    return host.strip("[]"), int(port)
