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


def swapped(value: Any, other: str = OTHER_DOMAIN) -> Any:  # noqa: ANN401 — any argument, answer or object
    """Exchange the two domains, so that a name in the leader's domain would be wrong at the follower."""
    swap = partial(swapped, other=other)
    if isinstance(value, Completed):
        return Completed(swap(value.handles))
    if type(value) is str:
        return DOMAIN.join(part.replace(DOMAIN, other) for part in value.split(other))
    if isinstance(value, Mapping):
        return dict(map(swap, value.items()))
    if isinstance(value, list | tuple | AbstractSet):
        return getattr(value, "_make", tuple)(map(swap, value))
    if is_dataclass(value):
        return replace(value, **{each.name: swap(getattr(value, each.name)) for each in fields(value) if each.init})
    return value


class OtherDomain:
    """The `Service` that the follower's engine calls."""

    def __init__(self, connect: Callable[[], Service], domain: str = OTHER_DOMAIN) -> None:
        self._inner = connect()
        self._swap = partial(swapped, other=domain)

    def __getattr__(self, name: str) -> object:
        method = getattr(self._inner, name)
        return partial(self._call, method) if iscoroutinefunction(method) else lambda *args: method(*self._swap(args))

    async def _call(self, method: Callable[..., Any], *args: object, **kwargs: object) -> object:
        try:
            return self._swap(await method(*self._swap(args), **kwargs))
        except ServiceError as error:
            raise self._swap(error) from None
