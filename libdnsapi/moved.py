"""Keeps library names that have moved importable from their old place.

An entry costs nothing until somebody imports the old name. A moved module is one object under both names.
"""

import sys
from collections.abc import Mapping, Sequence
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from importlib.abc import Loader
else:
    Loader = object  # the real one takes a while to import, and adds nothing here

MOVED: Mapping[str, str] = {
    "libdnsapi.api.route53.identity.ZoneDiscovery": "libdnsapi.api.dns.identity.ZoneDiscovery",
    "libdnsapi.engine.signing": "libdnsapi.engine.dnssec",
    "libdnsapi.runtime.ledgers": "libdnsapi.ledger.ledgers",
    "libdnsapi.runtime.parts": "libdnsapi.runtime.tasks",
    "libdnsapi.runtime.roster": "libdnsapi.runtime.summary_store",
    "libdnsapi.runtime.shelf": "libdnsapi.runtime.indexer",
    "libdnsapi.runtime.unfit": "libdnsapi.runtime.undecodable",
    "libdnsapi.engine.failures.Mends": "libdnsapi.engine.failures.Recovery",
    "libdnsapi.engine.words.Words": "libdnsapi.engine.words.Terms",
    "libdnsapi.engine.adapter.Words": "libdnsapi.engine.adapter.Terms",
    "libdnsapi.runtime.informer.RosterInformer": "libdnsapi.runtime.informer.SummaryInformer",
    "libdnsapi.runtime.summary_store.Roster": "libdnsapi.runtime.summary_store.SummaryStore",
    "libdnsapi.runtime.indexer.Shelf": "libdnsapi.runtime.indexer.Indexer",
}
"""Old names and new ones, such as `libdnsapi.a.old`: `libdnsapi.b.new`.

An entry is a module or package with all below it, or a single class, function or constant. `make generate` writes stubs
for moved modules, so that mypy knows them. For a single name that left a module, add to that module:
`if TYPE_CHECKING: from libdnsapi.b.new import Name as Name`. For one that was renamed in its module:
`if TYPE_CHECKING: Old = New`. The names of `libdnsapi.engine.zoneunit` are not here: that package re-exports them.
"""


class Finder:
    """An import finder for moved names. It runs before the file finders, which would load a moved package twice."""

    def __init__(self, moved: Mapping[str, str]) -> None:
        """Store a mapping from old to new import paths, such as `MOVED`."""
        self._moved = moved
        self._left: dict[str, dict[str, str]] = {}
        for old, new in moved.items():
            module, _, name = old.rpartition(".")
            self._left.setdefault(self._new(module), {})[name] = self._new(new)

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """Return the import spec for an old name, or for a module from which a name has moved."""
        new = self._new(name)
        if new != name:
            return ModuleSpec(name, _Alias(new))
        if name not in self._left:
            return None
        spec = PathFinder.find_spec(name, path, target)
        if spec is not None and spec.origin is not None and isinstance(spec.loader, SourceFileLoader):
            spec.loader = _Left(name, spec.origin, self._left[name])
        return spec

    def _new(self, name: str) -> str:
        """Return where a name is now, or the name itself."""
        if name in self._moved:
            return self._new(self._moved[name])
        parent, _, last = name.rpartition(".")
        return f"{self._new(parent)}.{last}" if parent else name


class _Alias(Loader):
    """Loads a module that exists under another name."""

    def __init__(self, name: str) -> None:
        self._name = name

    def create_module(self, spec: ModuleSpec) -> None:
        """Let Python create an empty module, which the next step replaces."""

    def exec_module(self, module: ModuleType) -> None:
        """Replace the empty module with the module of the new name."""
        sys.modules[module.__name__] = import_module(self._name)


class _Left(SourceFileLoader):
    """Loads a module from which some names have moved, and resolves these on demand."""

    def __init__(self, name: str, path: str, names: Mapping[str, str]) -> None:
        super().__init__(name, path)
        self._names = names

    def exec_module(self, module: ModuleType) -> None:
        """Run the module's code, and add a `__getattr__` that resolves its moved names."""
        super().exec_module(module)
        vars(module)["__getattr__"] = self._look_up

    def _look_up(self, name: str) -> object:
        if name not in self._names:
            raise AttributeError(f"module {self.name!r} has no attribute {name!r}")
        home, _, last = self._names[name].rpartition(".")
        return getattr(import_module(home), last)


def install(moved: Mapping[str, str]) -> None:
    """Make old names importable. If the table is empty, imports are not changed."""
    if moved:
        sys.meta_path.insert(0, Finder(moved))
