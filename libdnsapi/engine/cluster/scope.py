"""Tells the identities of this process from those of other processes of the same provider."""

from collections.abc import Callable
from typing import Any, Protocol

from libdnsapi.api.dns.identity import Identity

Unserved = Callable[[Identity | None], str]
"""Returns why this process does not serve an identity, or "". The text follows the identity's name in a message."""


class Scoped(Protocol):
    """The part of an `IdentityAdapter` that all controllers need."""

    def serves(self, identity: Any) -> bool:  # noqa: ANN401 — the adapter's own kind of identity
        """Return False if the identity is for another process."""
        ...

    def served(self, other: Any) -> str:  # noqa: ANN401 — as above
        """Describe the identities that this controller serves, and how `other` differs from them."""
        ...


def serves_all(_: Identity | None) -> str:
    """Serve every identity."""
    return ""


def scope_of(adapter: Scoped) -> Unserved:
    """Return the adapter's scope."""

    def unserved(identity: Identity | None) -> str:
        if identity is None or adapter.serves(identity):
            return ""
        return f"is not served by the controller that the ZoneClass names. It serves only {adapter.served(identity)}"

    return unserved
