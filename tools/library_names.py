"""What `libdnsapi` offered at a commit: modules, public names, and the arguments that they take.

`python -m tools.library_names COMMIT` writes the file of a release in `FILES`. What a release offered was promised, so
its file never changes. A new release gets a new file. It has the names of the earlier ones, and those that a module
lists in `__all__`. Up to 0.4.0, every name counted unless it, its module or its package begins with an underscore.
"""

import enum
import inspect
import json
import os
import pkgutil
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from importlib import import_module
from itertools import takewhile
from operator import attrgetter
from pathlib import Path
from types import FunctionType, ModuleType

from tools.archives import unpack

ROOT = Path(__file__).parent.parent
FOLDER = ROOT / "tests" / "libdnsapi"
FILES = {
    "65311bd": FOLDER / "names.json",
    "5a42bef": FOLDER / "names-5a42bef.json",
    "9310aacc": FOLDER / "names-9310aacc.json",
    "1ac4775a": FOLDER / "names-1ac4775a.json",
    "dc81bcef": FOLDER / "names-dc81bcef.json",
    "191826bc": FOLDER / "names-191826bc.json",
    "35d221d0": FOLDER / "names-35d221d0.json",
}
"""The names of each release, by its commit, oldest first."""
LIBRARY = "libdnsapi"
_PRINT = "--print"
"""Prints the names of the importable library. The commits of earlier releases follow it."""
Names = Mapping[str, str]
"""Names of one module, methods as `Class.method`, each with its arguments as Python writes them, or ""."""


def offered(library: str = LIBRARY, earlier: Iterable[Mapping[str, Names]] = ()) -> dict[str, Names]:
    """Return what the importable library promises, by module.

    A name of an `earlier` release stays public where it was, even if its code has moved to a private module.
    """
    below = pkgutil.walk_packages(import_module(library).__path__, f"{library}.")
    modules = filter(_is_public, [library, *(found.name for found in below)])
    names = {module: listed for module in modules if (listed := set(_listed(import_module(module), library)))}
    for release in earlier:
        for module, promised in release.items():
            names.setdefault(module, set()).update(promised)
    return {module: _described(import_module(module), names[module]) for module in sorted(names)}


def arguments(value: object) -> str:
    """Return the arguments that something takes: names, kinds, and `...` for each default."""
    if (
        isinstance(value, enum.EnumMeta)
        or is_protocol(value)
        or not (inspect.isclass(value) or inspect.isroutine(value))
    ):
        return ""
    if isinstance(value, type) and value.__init__ is object.__init__ and any(map(is_protocol, value.__mro__)):
        return "(*args, **kwargs)"  # as before its first instance, when `typing` replaces the constructor
    try:
        signature = inspect.signature(value)
    except (TypeError, ValueError):  # made by C code, such as the constructor of an exception
        return ""
    plain = [
        each.replace(annotation=each.empty, default=each.empty if each.default is each.empty else ...)
        for each in signature.parameters.values()
    ]
    return str(inspect.Signature(plain)).replace("Ellipsis", "...")


def is_protocol(value: object) -> bool:
    """Whether a class only says what others offer: nobody calls it."""
    return bool(vars(value).get("_is_protocol")) if isinstance(value, type) else False


def _is_public(dotted: str) -> bool:
    return not any(part.startswith("_") for part in dotted.split("."))


def _described(module: ModuleType, names: Iterable[str]) -> Names:
    return {name: arguments(attrgetter(name)(module)) for name in sorted(names)}


def _listed(module: ModuleType, library: str) -> Iterator[str]:
    """Yield the names in a module's `__all__`, each class with its public members."""
    for name in filter(_is_public, getattr(module, "__all__", ())):
        yield name
        if isinstance(value := getattr(module, name), type):
            yield from (f"{name}.{member}" for member in _members(value, library))


def _members(value: type, library: str) -> set[str]:
    """Return the public methods and properties of a class of the library, or the members of an enumeration.

    Those of its private base classes count too, because these are not listed themselves.
    """
    kinds = (FunctionType, property, cached_property, classmethod, staticmethod, value)
    ours = (each for each in value.__mro__ if each.__module__.partition(".")[0] == library)
    owners = (each for each in ours if each is value or not _is_public(f"{each.__module__}.{each.__name__}"))
    members = (pair for owner in owners for pair in vars(owner).items())
    return {name for name, member in members if _is_public(name) and isinstance(member, kinds)}


def offered_at(commit: str) -> str:
    """Return the names at a commit as JSON, read from its own source by a process of its own."""
    pack = ["git", "archive", commit, LIBRARY]
    packed = subprocess.run(pack, cwd=ROOT, check=True, capture_output=True).stdout  # noqa: S603 — a commit
    with tempfile.TemporaryDirectory() as folder:
        unpack(packed, Path(folder))
        environment = os.environ | {"PYTHONPATH": folder}
        command = [sys.executable, "-P", __file__, _PRINT, *takewhile(commit.__ne__, FILES)]
        return subprocess.run(command, env=environment, check=True, capture_output=True, text=True).stdout  # noqa: S603 — this file


if __name__ == "__main__":
    if sys.argv[1:] and sys.argv[1] != _PRINT:
        if FILES[sys.argv[1]].exists():
            sys.exit(f"the names of {sys.argv[1]} are recorded, and never change")
        FILES[sys.argv[1]].write_text(offered_at(sys.argv[1]))
    else:
        releases = [json.loads(FILES[commit].read_text()) for commit in sys.argv[2:]]
        sys.stdout.write(json.dumps(offered(earlier=releases), indent=1) + "\n")
