"""What the fields of an identity mean."""

import re

import pytest
from pydantic import ValidationError

from libdnsapi.api.providers.rfc2136.identity import SERVER_PATTERN, Rfc2136Identity, address
from tests.rfc2136_controller import accounts

ADDRESSES = [
    ("ns1.example.net", "ns1.example.net", 53),
    ("NS1.example.net:5353", "ns1.example.net", 5353),
    ("192.0.2.1", "192.0.2.1", 53),
    ("[2001:db8::1]", "2001:db8::1", 53),
    ("[2001:db8::1]:65535", "2001:db8::1", 65535),
]


def identity(server: str = "NS1.example.net", key_name: str = "DNSAPI") -> Rfc2136Identity:
    tsig = {"keyName": key_name, "secretRef": {"name": "key", "key": "secret"}}
    document = {"metadata": {"namespace": "dns", "name": "bind"}, "spec": {"server": server, "tsig": tsig}}
    return Rfc2136Identity.model_validate(document)


@pytest.mark.parametrize(("text", "host", "port"), ADDRESSES, ids=[row[0] for row in ADDRESSES])
def test_an_address_is_a_host_with_an_optional_port(text: str, host: str, port: int) -> None:
    assert re.fullmatch(SERVER_PATTERN, text)
    assert address(text) == (host, port)


@pytest.mark.parametrize("text", ["ns1:0", "ns1:65536", "2001:db8::1", "ns1:", "https://ns1", "-ns1", "ns1 ", ""])
def test_other_texts_are_no_addresses(text: str) -> None:
    with pytest.raises(ValidationError, match="server"):
        identity(text)


def test_an_account_is_server_and_key_however_they_are_written() -> None:
    assert identity().account == identity("ns1.example.net:53", "dnsapi").account == "ns1.example.net:53/dnsapi"
    assert identity("[2001:DB8::1]").account == "[2001:db8::1]:53/dnsapi"
    assert identity().secret_name == "key"  # noqa: S105 — the name of an object


@pytest.mark.parametrize("secret", ["c2Vj cmV0", "c2Vj\ncmV0\n", " c2Vj\r\n\tcmV0"])
def test_white_space_in_a_secret_is_ignored_as_servers_ignore_it(secret: str) -> None:
    service = accounts.accounts(secret).service(accounts.identity("192.0.2.1"))
    assert service.server.key.secret == b"secret"


@pytest.mark.parametrize(("server", "key_name", "path"), [("ns1", "a..b", "keyName"), ("a..b", "dnsapi", "server")])
def test_a_stored_identity_with_a_bad_name_says_so(server: str, key_name: str, path: str) -> None:
    refusal = accounts.accounts().refusal(identity(server, key_name))
    assert refusal is not None
    assert path in refusal.message
