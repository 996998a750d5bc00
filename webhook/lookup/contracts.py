"""Compiled Provider contracts. Each version of a Provider object is compiled once.

A cache is always a little late. If a user installs a Provider and a ZoneClass together, the ZoneClass must not be
refused. So a Provider or version that is missing in the cache is read from the API server before a refusal.
"""

from collections.abc import Callable
from contextlib import suppress

from libdnsapi.api.dns.provider import PROVIDERS, Provider
from libdnsapi.api.meta import ObjectKey
from libdnsapi.contract.versions import Contract
from libdnsapi.runtime.absence import forget_if_gone
from libdnsapi.runtime.errors import KubernetesError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.store import Store

Compile = Callable[[Provider], Contract]


class Contracts:
    """The contracts by Provider name."""

    def __init__(self, client: Kubernetes, store: Store[Provider], compile_: Compile) -> None:
        """Store the source of Providers. Nothing is compiled yet."""
        self._client = client
        self._store = store
        self._compile = compile_
        self._compiled: dict[str, tuple[bytes | None, Contract]] = {}

    def cached(self, name: str) -> Contract | None:
        """Return the contract of the cached Provider, or None."""
        key = ObjectKey("", name)
        provider = self._store.fitting(key)
        if provider is None:
            self._compiled.pop(name, None)
            return None
        content = self._store.raw(key)  # not its resource version: after a restore of etcd, those are used again
        known = self._compiled.get(name)
        if known is None or known[0] != content:
            known = self._compiled[name] = (content, self._compile(provider))
        return known[1]

    async def current(self, name: str, version: str) -> Contract | None:
        """Return a compiled Provider. If the cached one does not serve this version, try to refresh it first."""
        contract = self.cached(name)
        found = None if contract is None else contract.version(version)
        if not name or (found is not None and found.served):
            return contract
        await self._refresh(ObjectKey("", name))
        return self.cached(name)

    async def _refresh(self, key: ObjectKey) -> None:
        """Update the cache with the live object. If the API server does not answer, the cached one stays."""
        with suppress(KubernetesError):
            try:
                self._store.observe(await self._client.get(PROVIDERS, key))
            except NotFoundError:
                await forget_if_gone(self._client, PROVIDERS, key, self._store)
