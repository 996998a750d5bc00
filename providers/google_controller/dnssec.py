"""The DNSSEC keys of a managed zone, and what they mean. Source: the discovery document, DnsKey. Pure."""

from collections.abc import Sequence

import msgspec

from libdnsapi.engine.dnssec import Signing, Switch
from libdnsapi.engine.errors import Failure, ServiceError

_ALGORITHMS = {"rsasha1": 5, "rsasha256": 8, "rsasha512": 10, "ecdsap256sha256": 13, "ecdsap384sha384": 14}
_DIGESTS = {"sha1": 1, "sha256": 2, "sha384": 4}


class _Digest(msgspec.Struct, frozen=True):
    type: str
    digest: str


class ApiKey(msgspec.Struct, frozen=True, rename="camel"):
    """One key. An inactive one is still published, but no longer signs."""

    type: str
    algorithm: str
    public_key: str
    key_tag: int = 0
    is_active: bool = False
    digests: tuple[_Digest, ...] = ()


def signing_of(state: str, listed: Sequence[ApiKey]) -> Signing:
    """Return the signing of a zone whose state is not `off`."""
    used = [key for key in listed if key.is_active and key.type == "keySigning"]
    for type_ in ("keySigning", "zoneSigning"):
        if {key.is_active for key in listed if key.type == type_} == {False}:
            failure = f"Cloud DNS has no active key of the type {type_}. Remove the DS, and ask Google's support."
            return Signing(Switch.ON if state == "on" else Switch.MANUAL, failure=failure)
    if not used or any(key.algorithm not in _ALGORITHMS for key in used):
        raise ServiceError(Failure.UNAVAILABLE, "Cloud DNS shows no active key-signing key that dnsapi can read")
    keys = tuple(f"257 3 {_ALGORITHMS[key.algorithm]} {key.public_key}" for key in used)
    if state != "on":  # during a transfer, the parent also needs the DS of the other provider
        return Signing(Switch.MANUAL, keys)
    digests = ((key, one) for key in used for one in key.digests if one.type in _DIGESTS)
    ds = (f"{key.key_tag} {_ALGORITHMS[key.algorithm]} {_DIGESTS[one.type]} {one.digest}" for key, one in digests)
    return Signing(Switch.ON, keys, tuple(ds))
