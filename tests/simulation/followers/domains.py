"""A follower of another domain. Its simulated zone and its judge keep the usual one, so names are translated."""

from collections.abc import Callable, Mapping
from collections.abc import Set as AbstractSet
from dataclasses import fields, is_dataclass, replace
from functools import partial
from inspect import iscoroutinefunction
from typing import Any

from libdnsapi.engine.adapter import Completed, Service
from libdnsapi.engine.errors import ServiceError
from tests.simulation.world.records import DOMAIN

OTHER_DOMAIN = "example.org"


def swapped(value: Any) -> Any:  # noqa: ANN401 — any argument, answer or object
    """Exchange the two domains, so that a name in the leader's domain would be wrong at the follower."""
    if isinstance(value, Completed):
        return Completed(swapped(value.handles))
    if type(value) is str:
        return DOMAIN.join(part.replace(DOMAIN, OTHER_DOMAIN) for part in value.split(OTHER_DOMAIN))
    if isinstance(value, Mapping):
        return dict(map(swapped, value.items()))
    if isinstance(value, list | tuple | AbstractSet):
        return getattr(value, "_make", tuple)(map(swapped, value))
    if is_dataclass(value):
        return replace(value, **{each.name: swapped(getattr(value, each.name)) for each in fields(value) if each.init})
    return value


class OtherDomain:
    """The `Service` that the follower's engine calls."""

    def __init__(self, connect: Callable[[], Service]) -> None:
        self._inner = connect()

    def __getattr__(self, name: str) -> object:
        method = getattr(self._inner, name)
        return partial(_call, method) if iscoroutinefunction(method) else lambda *args: method(*swapped(args))


async def _call(method: Callable[..., Any], *args: object, **kwargs: object) -> object:
    try:
        return swapped(await method(*swapped(args), **kwargs))
    except ServiceError as error:
        raise swapped(error) from None
