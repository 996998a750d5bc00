"""Imports the parts of kubernetes_asyncio that we use: its `ApiClient`, and its readers of credentials.

A normal import also loads all generated models; docs/develop/decisions.md has their cost. So empty
modules stand in for what we do not use while the rest is imported. Afterwards Python forgets all of these modules, and
a later import of the library, such as an outside provider's, gets a complete one of its own.
"""

import importlib
import importlib.util
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache
from types import ModuleType

LIBRARY = "kubernetes_asyncio"
CLIENT = "kubernetes_asyncio.client"

_UNUSED: dict[str, tuple[str, ...]] = {
    f"{CLIENT}.models": (),
    "dateutil.parser": ("parse",),  # for the dates in models
    "multiprocessing.pool": ("ThreadPool",),  # for callers without an event loop
    "urllib3": (),  # for `get_basic_auth_token`, which nothing calls
}
"""Modules that the library imports but does not need for our calls, with the names that it takes from each."""


@dataclass(frozen=True, slots=True)
class Packages:
    """`client` has at least `ApiClient` and `Configuration`. The other two are complete."""

    client: ModuleType
    rest: ModuleType
    config: ModuleType


@cache
def import_library() -> Packages:
    """Import only the needed parts, unless the whole library is imported already."""
    with _stand_ins():
        client = importlib.import_module(CLIENT)
        # The library's `config` imports these two names from the package.
        vars(client)["Configuration"] = importlib.import_module(f"{CLIENT}.configuration").Configuration
        vars(client)["ApiClient"] = importlib.import_module(f"{CLIENT}.api_client").ApiClient
        rest = importlib.import_module(f"{CLIENT}.rest")
        config = importlib.import_module(f"{LIBRARY}.config")
    return Packages(client, rest, config)


@contextmanager
def _stand_ins() -> Iterator[None]:
    """Put empty modules in the place of the unused ones, and of the two packages that would import everything."""
    spec = None if LIBRARY in sys.modules else importlib.util.find_spec(LIBRARY)
    if spec is None or spec.submodule_search_locations is None:
        yield
        return

    roots = list(spec.submodule_search_locations)
    _add_empty_module(LIBRARY).__path__ = roots
    _add_empty_module(CLIENT).__path__ = [f"{root}/client" for root in roots]
    replaced = [name for name in _UNUSED if name not in sys.modules]
    for name in replaced:
        module = _add_empty_module(name)
        vars(module).update(dict.fromkeys(_UNUSED[name]))
    try:
        yield
    finally:
        for name in list(sys.modules):
            if name in replaced or name.partition(".")[0] == LIBRARY:
                del sys.modules[name]


def _add_empty_module(name: str) -> ModuleType:
    module = ModuleType(name)
    sys.modules[name] = module
    return module
