"""The DNSSEC keys of a managed zone, and what they mean. Source: the discovery document, DnsKey. Pure."""

from collections.abc import Sequence

import msgspec

from libdnsapi.provider import Failure, ServiceError, Signing, Switch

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
    # A zone without an active key is failing. It must not count as unsigned, because its parent may have a DS.
    for type_ in ("keySigning", "zoneSigning"):
        if _has_only_inactive_keys(listed, type_):
            failure = f"Cloud DNS has no active key of the type {type_}. Remove the DS, and ask Google's support."
            return Signing(Switch.ON if state == "on" else Switch.MANUAL, failure=failure)

    used = [key for key in listed if key.is_active and key.type == "keySigning"]
    if not used or any(key.algorithm not in _ALGORITHMS for key in used):
        raise ServiceError(Failure.UNAVAILABLE, "Cloud DNS shows no active key-signing key that dnsapi can read")
    dnskeys = tuple(f"257 3 {_ALGORITHMS[key.algorithm]} {key.public_key}" for key in used)
    if state != "on":  # during a transfer, the parent also needs the DS of the other provider
        return Signing(Switch.MANUAL, dnskeys)
    return Signing(Switch.ON, dnskeys, _format_ds(used))


def _has_only_inactive_keys(listed: Sequence[ApiKey], type_: str) -> bool:
    keys = [key for key in listed if key.type == type_]
    return bool(keys) and not any(key.is_active for key in keys)


def _format_ds(keys: Sequence[ApiKey]) -> tuple[str, ...]:
    """Return the DS values of these keys, for the types of digest that dnsapi knows."""
    values = []
    for key in keys:
        for digest in key.digests:
            if digest.type in _DIGESTS:
                values.append(f"{key.key_tag} {_ALGORITHMS[key.algorithm]} {_DIGESTS[digest.type]} {digest.digest}")
    return tuple(values)
