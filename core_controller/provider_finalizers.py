"""Which finalizers belong to providers, and which kinds can have them. `release` removes only these and core's."""

import re
from collections.abc import Awaitable, Callable, Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

import orjson

from libdnsapi.api.meta import ResourceType
from libdnsapi.api.names import GROUP, VERSION
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.runtime.errors import NotFoundError
from libdnsapi.runtime.rest import RawObject
from libdnsapi.runtime.transport import HttpRequest, Transport

ENDINGS = ("/zoneunit-finalizer", "/in-use")
"""A provider's finalizers are its API group followed by one of these."""
BUILT_IN_KINDS = tuple(ResourceType(row.group, VERSION, row.identity_kind, row.identity_plural) for row in BUILT_IN)
Discovery = Callable[[str], Awaitable[list[ResourceType]]]
"""Returns the namespaced kinds of an API group."""
_GROUP = re.compile(r"[a-z0-9-]+(\.[a-z0-9-]+)*")


@dataclass(frozen=True, slots=True)
class KnownProviders:
    """The providers of a cluster."""

    prefixes: set[str] = field(default_factory=set)
    """The prefixes of the known providers' finalizers."""
    identities: dict[str, set[str]] = field(default_factory=dict)
    """The identity kinds of outside providers, by API group. An empty set stands for all kinds of the group."""

    @property
    def finalizers(self) -> frozenset[str]:
        """The finalizers of all known providers."""
        return frozenset(prefix + ending for prefix in self.prefixes for ending in ENDINGS)


def known_providers(providers: Iterable[RawObject], users: Iterable[RawObject]) -> KnownProviders:
    """Return the built-in providers, those with a Provider object, and those that `users` name in spec.provider.

    `users` are ZoneClasses and ZoneUnits. They still name a provider after its Provider object is uninstalled.
    """
    built_in = {row.group for row in BUILT_IN}
    known = KnownProviders(set(built_in))
    for provider in providers:
        known.prefixes.add(provider.key.name)
        for group, kind in _identity_kinds(orjson.loads(provider.raw)):
            known.prefixes.add(group)
            if group not in built_in:
                known.identities.setdefault(group, set()).add(kind)
    for user in users:
        name = _at(orjson.loads(user.raw), "spec", "provider", "name")
        if isinstance(name, str) and name != GROUP and name not in known.prefixes and _GROUP.fullmatch(name):
            known.prefixes.add(name)
            known.identities[name] = set()
    return known


def _identity_kinds(provider: object) -> Iterator[tuple[str, str]]:
    for version in _at(provider, "spec", "versions") or ():
        resource = _at(version, "identity", "resource")
        if resource and _GROUP.fullmatch(resource["group"]):
            yield resource["group"], resource["kind"]


def _at(value: object, *path: str) -> Any:  # noqa: ANN401 — plain JSON
    """Return a nested field or None. An object that does not fit its model must not stop a release."""
    for name in path:
        value = value.get(name) if isinstance(value, dict) else None
    return value


async def served_kinds(transport: Transport, group: str) -> list[ResourceType]:
    """Return the namespaced kinds of a group from API discovery, which needs no rights. A Provider has no plurals."""
    found: dict[str, ResourceType] = {}
    for version in (entry["version"] for entry in await _discovered(transport, f"/apis/{group}", "versions")):
        for resource in await _discovered(transport, f"/apis/{group}/{version}", "resources"):
            if resource["namespaced"] and "list" in resource["verbs"]:
                found.setdefault(resource["kind"], ResourceType(group, version, resource["kind"], resource["name"]))
    return list(found.values())


async def _discovered(transport: Transport, path: str, member: str) -> list[dict[str, Any]]:
    try:
        return list(orjson.loads(await transport.request(HttpRequest("GET", path)))[member])
    except NotFoundError:
        return []  # this group or version is not installed, so it has no objects
