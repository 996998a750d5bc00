"""Secrets with credentials. The caches cover only the configured namespaces, and only the keys that are needed.

Neither a repr nor a message ever shows a value.
"""

import base64
import binascii
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial

from pydantic import Field

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.meta import JsonObject, KubernetesObject, ObjectKey
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.runtime.informer import Informer

LONGEST_VALUE = 8192
"""Longer values (in characters of base64) are not cached if identities name their own keys."""
_KEPT_METADATA = ("name", "namespace", "uid", "resourceVersion", "deletionTimestamp")
_FILE_ENCODINGS = ("ascii", "utf-8", "utf-8-sig", "utf-16")


class CredentialSecret(KubernetesObject):
    """A Secret. Its repr does not show the values."""

    data: dict[str, str] = Field(default_factory=dict, repr=False)
    """Values in base64."""


_Decode = Callable[[CredentialSecret, str], str]


def secret_trim(keys: Sequence[str]) -> Callable[[JsonObject], None]:
    """Return a function that shortens a Secret before it is cached.

    It keeps only the values of these keys. Without keys, it drops only the long values.
    """

    def is_kept(key: str, value: object) -> bool:
        return key in keys if keys else len(str(value)) <= LONGEST_VALUE

    def trim(document: JsonObject) -> None:
        data, metadata = document.get("data"), document.get("metadata")
        values = data.items() if isinstance(data, dict) else ()
        document["data"] = {key: value for key, value in values if is_kept(key, value)}
        if isinstance(metadata, dict):
            document["metadata"] = {key: metadata[key] for key in _KEPT_METADATA if key in metadata}
        for name in set(document) - {"apiVersion", "kind", "metadata", "data"}:
            del document[name]

    return trim


@dataclass(frozen=True, slots=True)
class _LastGood:
    """The last usable values of an identity's Secret. The uid detects a later identity with the same name."""

    uid: str
    secret_name: str
    values: Mapping[str, str] = field(repr=False)


class IdentitySecrets:
    """The Secrets of identities. The last usable values are kept for the cleanup until the identity is gone."""

    def __init__(self, informers: Mapping[str, Informer[CredentialSecret]], provider: str) -> None:
        """Use one Secret cache for each configured namespace. `provider` is the provider's name in messages."""
        self._informers = informers
        self._provider = provider
        self._kept: dict[ObjectKey, _LastGood] = {}

    def readable(self, namespace: str) -> bool:
        """Return True if the settings allow reading Secrets in this namespace."""
        return namespace in self._informers

    def complete(self, namespace: str) -> bool:
        """Return True if the cache has all Secrets of this namespace."""
        informer = self._informers.get(namespace)
        return informer is not None and informer.synced.is_set()

    def secret(self, identity: Identity) -> CredentialSecret | None:
        """Return the Secret of an identity. None if it names none, or if the Secret is missing or not readable."""
        informer = self._informers.get(identity.metadata.namespace)
        if informer is None or not identity.secret_name:
            return None
        return informer.store.get(ObjectKey(identity.metadata.namespace, identity.secret_name))

    def read(
        self,
        identity: Identity,
        required: Sequence[str],
        optional: Sequence[str] = (),
        *,
        cleanup: bool = False,
        compact: bool = False,
    ) -> Mapping[str, str]:
        """Return the values of these keys without surrounding white space. A missing optional key gives "".

        Raises ServiceError CREDENTIALS_UNAVAILABLE, which names the missing part. With `cleanup`, the last usable
        values are returned if the Secret no longer exists. With `compact`, white space inside values is removed too.
        """
        return self._read(identity, required, optional, partial(_text, compact=compact), cleanup=cleanup)

    def read_file(self, identity: Identity, key: str, *, cleanup: bool = False) -> str:
        """Return the value of a key that is a text file with any number of lines. Otherwise the same as `read`."""
        return self._read(identity, (key,), (), _file, cleanup=cleanup)[key]

    def _read(
        self, identity: Identity, required: Sequence[str], optional: Sequence[str], decode: _Decode, *, cleanup: bool
    ) -> Mapping[str, str]:
        name, secret = identity.secret_name, self.secret(identity)
        if secret is not None:
            values = _values(secret, required, optional, decode)
            self._kept[identity.key] = _LastGood(identity.metadata.uid, name, values)
            return values
        last = self._kept.get(identity.key)
        if cleanup and last is not None and (last.uid, last.secret_name) == (identity.metadata.uid, name):
            return last.values
        raise _unavailable(self._missing(name, cleanup=cleanup))

    def release(self, identity: ObjectKey) -> None:
        """Forget a deleted identity."""
        self._kept.pop(identity, None)

    def _missing(self, name: str, *, cleanup: bool) -> str:
        if not cleanup:
            return f"the Secret {name} does not exist, or may not be read in this namespace"
        return (
            f"the Secret {name} is gone and cleanup at {self._provider} is still owed: create it again, or clean up by "
            "hand and then remove our finalizers"
        )


def _values(
    secret: CredentialSecret, required: Sequence[str], optional: Sequence[str], decode: _Decode
) -> Mapping[str, str]:
    found = {key: decode(secret, key) for key in (*required, *optional)}
    missing = [f'key "{key}"' for key in required if not found[key]]
    if missing:
        raise _unavailable(f"the Secret {secret.metadata.name} has no {' and no '.join(missing)}")
    return found


def _text(secret: CredentialSecret, key: str, *, compact: bool) -> str:
    try:
        text = base64.b64decode(secret.data.get(key, ""), validate=True).decode("ascii")
        text = "".join(text.split()) if compact else text.strip()
    except binascii.Error, UnicodeDecodeError:
        text = "\n"
    if text.isprintable():
        return text
    raise _unavailable(f"{key} of the Secret {secret.metadata.name} is no printable ASCII text")


def _file(secret: CredentialSecret, key: str) -> str:
    """Read UTF-8, or UTF-16 with a byte order mark, which PowerShell writes."""
    import chardet  # noqa: PLC0415 — a slow import, which only identities with a key file need

    try:
        content = base64.b64decode(secret.data.get(key, ""), validate=True)
        found = chardet.detect(content, include_encodings=_FILE_ENCODINGS, no_match_encoding=None)
        text = content.decode(found["encoding"] or "utf-8")
    except binascii.Error, UnicodeDecodeError:
        text = "\0"
    if "".join(text.split()).isprintable():
        return text.strip()
    raise _unavailable(f"{key} of the Secret {secret.metadata.name} is no text file")


def _unavailable(message: str) -> ServiceError:
    return ServiceError(Failure.CREDENTIALS_UNAVAILABLE, message)
