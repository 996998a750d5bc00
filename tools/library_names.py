"""What `libdnsapi` offered at a commit: modules, public names, and the arguments that they take.

`python -m tools.library_names COMMIT` writes the file of a release in `FILES`. What a release offered was promised, so
its file never changes. A new release gets a new file. Modules and packages that begin with an underscore are private.
"""

import ast
import enum
import inspect
import io
import json
import os
import pkgutil
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from importlib import import_module
from itertools import takewhile
from operator import attrgetter
from pathlib import Path
from types import FunctionType, ModuleType
from typing import TypeVar

ROOT = Path(__file__).parent.parent
FOLDER = ROOT / "tests" / "libdnsapi"
FILES = {
    "65311bd": FOLDER / "names.json",
    "5a42bef": FOLDER / "names-5a42bef.json",
    "9310aacc": FOLDER / "names-9310aacc.json",
}
"""The names of each release, by its commit, oldest first."""
LIBRARY = "libdnsapi"
_PRINT = "--print"
"""Prints the names of the importable library. The commits of earlier releases follow it."""
LOGGER = "log"
"""A name that modules have for themselves, as their type variables are."""
Names = Mapping[str, str]
"""Names of one module, methods as `Class.method`, each with its arguments as Python writes them, or ""."""


def offered(library: str = LIBRARY, earlier: Iterable[Mapping[str, Names]] = ()) -> dict[str, Names]:
    """Return what the importable library offers, by module.

    A name of an `earlier` release stays public where it was, even if its code has moved to a private module.
    """
    below = pkgutil.walk_packages(import_module(library).__path__, f"{library}.")
    modules = filter(_is_public, [library, *(found.name for found in below)])
    names = {module: _defined(import_module(module)) for module in modules}
    for release in earlier:
        for module, promised in release.items():
            names.setdefault(module, set()).update(promised)
    return {module: dict(sorted(_described(import_module(module), names[module], library))) for module in sorted(names)}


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


def _described(module: ModuleType, names: Iterable[str], library: str) -> Iterator[tuple[str, str]]:
    for name in names:
        value = attrgetter(name)(module)
        if isinstance(value, TypeVar) or name == LOGGER:
            continue
        yield name, arguments(value)
        if isinstance(value, type):
            yield from ((f"{name}.{member}", arguments(getattr(value, member))) for member in _members(value, library))


def _defined(module: ModuleType) -> set[str]:
    """Return the public names that a module defines or exports; what it imports for itself is left out."""
    found = set(getattr(module, "__all__", ()))
    for statement in ast.parse(inspect.getsource(module)).body:
        match statement:
            case ast.FunctionDef(name=name) | ast.AsyncFunctionDef(name=name) | ast.ClassDef(name=name):
                found.add(name)
            case ast.Assign(targets=[ast.Name(id=name)]) | ast.AnnAssign(target=ast.Name(id=name)):
                found.add(name)
            case ast.ImportFrom(names=imported):
                found.update(each.name for each in imported if each.asname == each.name)
            case _:
                pass
    return set(filter(_is_public, found))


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
        with tarfile.open(fileobj=io.BytesIO(packed)) as archive:
            archive.extractall(folder, filter="data")
        environment = os.environ | {"PYTHONPATH": folder}
        command = [sys.executable, "-P", __file__, _PRINT, *takewhile(commit.__ne__, FILES)]
        return subprocess.run(command, env=environment, check=True, capture_output=True, text=True).stdout  # noqa: S603 — this file


if __name__ == "__main__":
    if sys.argv[1:] and sys.argv[1] != _PRINT:
        FILES[sys.argv[1]].write_text(offered_at(sys.argv[1]))
    else:
        releases = [json.loads(FILES[commit].read_text()) for commit in sys.argv[2:]]
        sys.stdout.write(json.dumps(offered(earlier=releases), indent=1) + "\n")
