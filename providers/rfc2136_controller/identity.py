"""DNS servers and keys as identities: the engine's `IdentityAdapter`."""

import binascii
from base64 import b64decode
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

import dns.message
import dns.name
import dns.tsig
from dns.rcode import Rcode
from dns.rdatatype import RdataType

from libdnsapi.api.providers.rfc2136.identity import Rfc2136Identity, address
from libdnsapi.provider import (
    AdapterContext,
    CheckedCredentials,
    Failure,
    IdentityAdapter,
    IdentityStatus,
    ObjectKey,
    Reason,
    ServiceError,
    Verdict,
    ready,
    refused,
)
from rfc2136_controller.allowed import AllowedServers
from rfc2136_controller.exchange import KeyRefusedError, RefusedError, Server, ask
from rfc2136_controller.metrics import Rfc2136Metrics
from rfc2136_controller.network import ASK_FOR_IT, Network
from rfc2136_controller.service import Rfc2136Service, Watch
from rfc2136_controller.settings import Rfc2136Settings
from rfc2136_controller.transfers import ZoneCopy

ALGORITHM = "hmac-sha256"
ROOT = "."


@dataclass(slots=True)
class _Account:
    """The state for one server and key: the copies of its zones, by id."""

    name: str
    copies: dict[str, ZoneCopy] = field(default_factory=dict, repr=False)


class Accounts(IdentityAdapter[Rfc2136Identity]):
    """The services of all identities."""

    def __init__(self, settings: Rfc2136Settings, context: AdapterContext) -> None:
        """Start without services."""
        self._network = Network(AllowedServers.parse(settings.allowed_servers), settings.workers)
        self._limits = settings.transfer_limits
        self._context = context
        self._metrics = Rfc2136Metrics(context.registry)
        self._accounts: dict[ObjectKey, _Account] = {}

    def refusal(self, identity: Rfc2136Identity) -> Verdict | None:
        """Refuse bad names, and servers that are not allowed. The addresses of a name are checked when connecting."""
        if problems := [f"{path} {words}" for path, words in identity.spec.problems()]:
            return refused(Reason.DENIED_BY_POLICY, "; ".join(problems))
        for path, text in identity.spec.servers.items():
            if not self._network.allowed.may_allow(*address(text)):
                return refused(Reason.DENIED_BY_POLICY, f"The controller may not connect to {path}; {ASK_FOR_IT}")
        return None

    async def check(self, identity: Rfc2136Identity) -> CheckedCredentials:
        """Test the key with a signed query."""
        service = self.service(identity)
        domain = next((copy.domain for copy in service.copies.values()), ROOT)
        query = dns.message.make_query(domain, RdataType.SOA, flags=0)
        query.use_tsig(service.server.key)
        proven = True
        try:
            with self._metrics.request(str(identity.key), "Query"):
                await ask(service.server, query)
        except RefusedError as error:
            if not error.signed and error.rcode == Rcode.NOTAUTH:
                raise KeyRefusedError from None
            proven = error.signed
        message = ACCEPTED if proven else ANSWERS
        return CheckedCredentials(ready(message), IdentityStatus())

    def service(self, identity: Rfc2136Identity, *, cleanup: bool = False) -> Rfc2136Service:
        """Return the service for this identity. Raises ServiceError CREDENTIALS_UNAVAILABLE."""
        tsig = identity.spec.tsig
        (secret,) = self._context.secrets.read(identity, (tsig.secret_ref.key,), cleanup=cleanup, compact=True).values()
        key = dns.tsig.Key(dns.name.from_text(tsig.key_name), _octets(secret, identity), tsig.algorithm or ALGORITHM)
        server = Server(*address(identity.spec.server), key, self._network)
        source = Server(*address(identity.spec.transfer_from or identity.spec.server), key, self._network)
        account = self._accounts.get(identity.key)
        if account is None or account.name != identity.account:
            account = self._accounts[identity.key] = _Account(identity.account)
        return Rfc2136Service(
            account.name, server, source, self._context.permit, self._watched(identity), account.copies, self._limits
        )

    def _watched(self, identity: Rfc2136Identity) -> Watch:
        """Return a wrapper that counts an identity's requests, and triggers a check if the server refuses its key."""

        @contextmanager
        def watch(action: str) -> Iterator[None]:
            try:
                with self._metrics.request(str(identity.key), action):
                    yield
            except KeyRefusedError:
                self._context.doubt(identity.key)
                raise

        return watch

    def release(self, identity: ObjectKey) -> None:
        """Forget an identity that is gone."""
        self._accounts.pop(identity, None)
        self._metrics.forget_identity(str(identity))


ACCEPTED = "The DNS server accepts the TSIG key"
ANSWERS = "The DNS server answers; the first Zone will show whether it accepts the TSIG key"


def _octets(secret: str, identity: Rfc2136Identity) -> bytes:
    reference = identity.spec.tsig.secret_ref
    try:
        return b64decode(secret, validate=True)
    except binascii.Error:
        message = f"{reference.key} of the Secret {reference.name} is not written in base64, as TSIG keys are"
        raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, message) from None
