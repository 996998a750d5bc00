"""Pebble as part of a stack, and an ACME account at it. Pebble listens and asks on the loopback address only."""

import json
import ssl
import threading
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

from acme import challenges, client, messages
from cryptography.hazmat.primitives.asymmetric import ec
from josepy import jwa, jwk
from requests import Response

from e2e.controlplane.authority import LOCAL_HOSTS, Authority
from e2e.kube import Document
from e2e.polling import WITHIN_SECONDS, eventually
from e2e.stack import Layout
from e2e.stack.bringup import await_daemon
from e2e.toolchain import daemons
from e2e.toolchain.ports import free_ports
from e2e.toolchain.programs import PEBBLE

_NAME = "pebble"
# No random delays or errors. Like a public CA, it does not validate a name again for the same account.
_ENVIRONMENT = {"PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "0", "PEBBLE_AUTHZREUSE": "100"}


@dataclass(frozen=True)
class Pebble:
    """Its directory URL, the CA file for that URL, and the port of the name server that it asks."""

    url: str
    authority: Path
    dns_port: int


def start(layout: Layout, dns_port: int) -> Pebble:
    """Start a new Pebble, which ends with the stack. Raises StackError, ProgramError."""
    daemons.stop_recorded(_NAME, layout.pids)
    folder = layout.directory / _NAME
    authority = Authority(folder, "dnsapi local Pebble")
    pair = authority.issue("server", _NAME, hosts=LOCAL_HOSTS)
    (port,) = free_ports(1)
    config = {"listenAddress": f"127.0.0.1:{port}", "certificate": str(pair.certificate), "privateKey": str(pair.key)}
    (folder / "config.json").write_text(json.dumps({"pebble": config}))
    command = [str(PEBBLE.find()), "-config", str(folder / "config.json"), "-dnsserver", f"127.0.0.1:{dns_port}"]
    daemons.start(_NAME, command, layout.pids, log=layout.log(_NAME), env=_ENVIRONMENT)
    await_daemon(layout, _NAME, lambda: _answers(port))
    return Pebble(f"https://127.0.0.1:{port}/dir", authority.pair.certificate, dns_port)


def _answers(port: int) -> bool:
    try:
        return bool(ssl.get_server_certificate(("127.0.0.1", port), timeout=5))
    except OSError:
        return False


class _Network(client.ClientNetwork):
    """Sends one request at a time, because threads would take each other's nonces."""

    _lock = threading.Lock()

    def post(self, *args: object, **kwargs: object) -> Response:
        with self._lock:
            return super().post(*args, **kwargs)


class Account:
    """An ACME account, through Certbot's client library. Threads may share it."""

    def __init__(self, pebble: Pebble) -> None:
        self._key = jwk.JWKEC(key=ec.generate_private_key(ec.SECP256R1()))
        network = _Network(self._key, alg=jwa.ES256, verify_ssl=str(pebble.authority))  # type: ignore[arg-type]
        network.session.trust_env = False  # no proxy
        self._client = client.ClientV2(client.ClientV2.get_directory(pebble.url, network), network)
        self._client.new_account(messages.NewRegistration.from_data(terms_of_service_agreed=True))

    def order(self, request: bytes) -> messages.OrderResource:
        """Order a certificate for a signing request in PEM."""
        return self._client.new_order(request)

    def challenge(self, authorization: messages.AuthorizationResource) -> Document:
        """Return the fields of a Challenge's spec that come from the CA."""
        found = _dns01(authorization)
        return {
            "url": found.uri,
            "authorizationURL": authorization.uri,
            "dnsName": authorization.body.identifier.value,
            "wildcard": bool(authorization.body.wildcard),
            "token": found.chall.encode("token"),
            "key": found.chall.validation(self._key),
        }

    def validate(self, authorization: messages.AuthorizationResource) -> str:
        """Let the CA look at DNS. Return "valid" or "invalid"."""
        found = _dns01(authorization)
        self._client.answer_challenge(found, found.chall.response(self._key))
        return eventually(
            lambda: str(self._client.poll(authorization)[0].body.status.name),
            lambda state: state in {"valid", "invalid"},
            what="the CA's verdict",
        )

    def finalize(self, order: messages.OrderResource) -> str:
        """Return the certificate chain in PEM."""
        deadline = datetime.now() + timedelta(seconds=WITHIN_SECONDS)  # noqa: DTZ005 — the library uses local time
        return str(self._client.finalize_order(order, deadline).fullchain_pem)

    def close(self) -> None:
        """Close the connection."""
        self._client.net.session.close()


def _dns01(authorization: messages.AuthorizationResource) -> messages.ChallengeBody:
    return next(one for one in authorization.body.challenges if isinstance(one.chall, challenges.DNS01))
