"""The forms of --name-server."""

import pytest

from kubectl_dns.inputs.servers import split_port
from kubectl_dns.terminal.errors import CommandError


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("ns.example.com", ("ns.example.com", 53)),
        ("127.0.0.1:5353", ("127.0.0.1", 5353)),
        ("2001:db8::53", ("2001:db8::53", 53)),
        ("[2001:db8::53]", ("2001:db8::53", 53)),
        ("[::1]:5353", ("::1", 5353)),
    ],
)
def test_a_port_is_optional(typed: str, meant: tuple[str, int]) -> None:
    assert split_port(typed) == meant


@pytest.mark.parametrize("typed", ["127.0.0.1:dns", "127.0.0.1:", "127.0.0.1:0", "[::1]:65536", ":53"])
def test_a_wrong_port_is_refused(typed: str) -> None:
    with pytest.raises(CommandError, match="write HOST or HOST:PORT"):
        split_port(typed)
