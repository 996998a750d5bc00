"""A certificate that the webhook creates itself. All replicas share it in a Secret, and `caBundle` makes it trusted.

- Only the Secret counts. A replica replaces it if it is missing, old or for other names. If two replicas write at once,
  one of them wins.
- The server certificate is renewed long before it expires, and the authority before a server certificate could outlive
  it. Both are also renewed if they are not valid yet, as after the correction of a date that was ahead.
- A new authority is added to every `caBundle`, next to the old one, before its certificate is used.
"""

import base64
import binascii
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

import orjson
from pydantic import JsonValue

from libdnsapi.api.meta import SECRETS, JsonObject, ObjectKey
from libdnsapi.runtime.clock import ProcessClock
from libdnsapi.runtime.errors import AlreadyExistsError, ConflictError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from webhook.documents import object_at
from webhook.tls.authority import LEAF_LIFE, Authority, bundle, issued, names_of, new_authority, new_leaf
from webhook.tls.pair import CertificateError, Pair
from webhook.tls.trust import TrustPublisher

RENEW_BEFORE = timedelta(days=30)
SETTLE = timedelta(seconds=5)
"""How long API servers get to load a new authority before its certificate is used."""
ATTEMPTS = 5


@dataclass(frozen=True, slots=True)
class Material:
    """The content of the Secret: the authority, all trusted authorities, and the server's certificate and key."""

    authority: Authority
    trusted: bytes
    pair: Pair


def renewed(stored: Material | None, names: Sequence[str], now: datetime, served_under: bytes = b"") -> Material:
    """Return the CA and server certificate to store in the Secret: renewed if necessary, or else unchanged.

    If the Secret was deleted, `served_under` is the authority of the certificate in use, in PEM. It stays trusted.
    """
    if stored is None or not _lasts(stored.authority, now, LEAF_LIFE + RENEW_BEFORE):
        authority = new_authority(now)
        trusted = bundle(authority.certificate, served_under if stored is None else stored.trusted, now)
        return Material(authority, trusted, new_leaf(authority, names, now))
    due = not _lasts(stored.pair, now, RENEW_BEFORE) or names_of(stored.pair.certificate) != frozenset(names)
    if not due and issued(stored.authority, stored.pair):
        return stored
    trusted = bundle(stored.authority.certificate, stored.trusted, now)
    return Material(stored.authority, trusted, new_leaf(stored.authority, names, now))


def _lasts(certificate: Authority | Pair, now: datetime, duration: timedelta) -> bool:
    """Return True if a certificate is valid now, and stays so for this duration."""
    return certificate.begins <= now and now + duration <= certificate.expires


class SelfMadeSource:
    """Reads, renews and publishes the shared certificate."""

    def __init__(
        self, client: Kubernetes, secret: ObjectKey, names: Sequence[str], trust: TrustPublisher, clock: ProcessClock
    ) -> None:
        """Store the shared Secret's key and the certificate's names. Nothing is read before `read`."""
        self._client = client
        self._secret = secret
        self._names = tuple(names)
        self._trust = trust
        self._clock = clock
        self._served_under: bytes = b""

    async def read(self) -> Pair:
        """Return the certificate to use, after all API servers had time to trust it. Raises DnsapiError."""
        material = await self._stored()
        await self._trust.publish(material.trusted)
        authority = material.authority.certificate
        if self._served_under and authority != self._served_under:
            await self._clock.sleep(SETTLE)
        self._served_under = authority
        return material.pair

    async def _stored(self) -> Material:
        for _ in range(ATTEMPTS):
            try:
                return await self._read_or_write()
            except AlreadyExistsError, ConflictError:
                continue
        raise CertificateError(f"Secret {self._secret} has too many concurrent writers")

    async def _read_or_write(self) -> Material:
        try:
            document: JsonObject = orjson.loads(await self._client.get(SECRETS, self._secret))
        except NotFoundError:
            made = renewed(None, self._names, self._clock.estimate_true_date(), self._served_under)
            await self._client.create(SECRETS, self._secret.namespace, _new_secret(self._secret, made))
            return made
        stored = _material(document)
        wanted = renewed(stored, self._names, self._clock.estimate_true_date(), self._served_under)
        if wanted != stored:
            await self._client.replace(SECRETS, self._secret, {**document, "data": _data(wanted)})
        return wanted


def _material(document: JsonObject) -> Material | None:
    """Read a Secret. None if it is incomplete or broken, so that a new one is created."""
    data = object_at(document, "data")
    parts = [_decoded(data.get(name)) for name in ("ca.crt", "ca.key", "tls.crt", "tls.key")]
    if not all(parts):
        return None
    trusted, authority_key, certificate, key = parts
    end = b"-----END CERTIFICATE-----\n"
    material = Material(Authority(trusted.partition(end)[0] + end, authority_key), trusted, Pair(certificate, key))
    return material if material.authority.is_sound and _is_readable(material.pair) else None


def _is_readable(pair: Pair) -> bool:
    try:
        return isinstance(pair.expires, datetime)
    except CertificateError, ValueError:
        return False


def _decoded(value: JsonValue) -> bytes:
    try:
        return base64.b64decode(value, validate=True) if isinstance(value, str) else b""
    except binascii.Error:
        return b""


def _new_secret(key: ObjectKey, material: Material) -> JsonObject:
    metadata: JsonObject = {"name": key.name, "namespace": key.namespace}
    return {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "type": "Opaque", "data": _data(material)}


def _data(material: Material) -> JsonObject:
    content = {
        "ca.crt": material.trusted,
        "ca.key": material.authority.key,
        "tls.crt": material.pair.certificate,
        "tls.key": material.pair.key,
    }
    return {name: base64.b64encode(value).decode() for name, value in content.items()}
