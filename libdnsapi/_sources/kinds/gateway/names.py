"""Computes the host names under which a route is published. Pure."""

from collections.abc import Iterable

from libdnsapi._sources.kinds.gateway.attachment import Attachment
from libdnsapi._sources.kinds.gateway.model import Listener
from libdnsapi.dns._hostnames import canonical, intersection


def names_by_attachment(
    route_names: tuple[str, ...], attached: Iterable[Attachment]
) -> list[tuple[Attachment, tuple[str, ...]]]:
    """Return for each Gateway the route's names that its listeners serve.

    A listener's own hostname is used only if the route has no other name.
    """
    return [(attachment, _served(route_names, attachment.listeners)) for attachment in attached]


def _served(route_names: tuple[str, ...], listeners: tuple[Listener, ...]) -> tuple[str, ...]:
    served: dict[str, None] = {}
    for listener in listeners:
        for name in _narrowed(route_names, canonical(listener.hostname)):
            served[name] = None
    return tuple(served)


def _narrowed(route_names: tuple[str, ...], listener_name: str) -> list[str]:
    """Return the names that one listener serves. A listener without a hostname serves all."""
    if not listener_name:
        return list(route_names)
    if not route_names:
        return [listener_name]
    return [both for name in route_names if (both := intersection(name, listener_name)) is not None]
