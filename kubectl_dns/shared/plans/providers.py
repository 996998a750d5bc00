"""The compiled Providers of a plan: from the cluster, or else the built-in ones."""

from collections.abc import Callable
from contextlib import suppress

from kubectl_dns.client.cluster import Document
from kubectl_dns.generated.built_in import PROVIDERS
from kubectl_dns.generated.rule_trees import TREES
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.meta import is_object_name
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.versions import Contract, compile_contract


class ProviderContracts:
    """Compiles each Provider once, when it is needed."""

    def __init__(self, provider_of: Callable[[str], Document | None] = lambda _: None) -> None:
        """Store a function that returns a Provider object or None."""
        self._provider_of = provider_of
        self._contracts: dict[str, Contract | None] = {}

    def contract(self, name: str) -> Contract | None:
        """Return a compiled Provider, or None if it is unknown or too new for this program to read."""
        if name not in self._contracts:
            found = self._provider_of(name) if is_object_name(name) else None  # the name becomes part of a URL
            provider = _modelled(found) or _modelled(PROVIDERS.get(name))
            self._contracts[name] = compile_contract(provider, InterpretingEngine(TREES)) if provider else None
        return self._contracts[name]


def _modelled(document: Document | None) -> Provider | None:
    with suppress(ValueError):
        return None if document is None else Provider.model_validate(document)
    return None
