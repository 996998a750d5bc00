"""What `libdnsapi` offered at a commit: modules, public names, and the arguments that they take.

`python -m tools.library_names COMMIT` writes the file of a release in `FILES`. What a release offered was promised, so
its file never changes. A new release gets a new file.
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
from importlib import import_module
from pathlib import Path
from types import FunctionType, ModuleType
from typing import TypeVar

ROOT = Path(__file__).parent.parent
FOLDER = ROOT / "tests" / "libdnsapi"
FILES = {"65311bd": FOLDER / "names.json", "5a42bef": FOLDER / "names-5a42bef.json"}
"""The names of each release, by its commit."""
LIBRARY = "libdnsapi"
LOGGER = "log"
"""A name that modules have for themselves, as their type variables are."""
Names = Mapping[str, str]
"""Names of one module, methods as `Class.method`, each with its arguments as Python writes them, or ""."""


def offered() -> dict[str, Names]:
    """Return what the importable library offers, by module."""
    modules = [
        LIBRARY,
        *(found.name for found in pkgutil.walk_packages(import_module(LIBRARY).__path__, f"{LIBRARY}.")),
    ]
    return {name: dict(sorted(_of_module(import_module(name)))) for name in sorted(modules)}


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


def _of_module(module: ModuleType) -> Iterator[tuple[str, str]]:
    for name in _defined(ast.parse(inspect.getsource(module)), getattr(module, "__all__", ())):
        value = getattr(module, name)
        if isinstance(value, TypeVar) or name == LOGGER:
            continue
        yield name, arguments(value)
        if isinstance(value, type) and value.__module__ == module.__name__:
            yield from ((f"{name}.{member}", arguments(getattr(value, member))) for member in _members(value))


def _defined(source: ast.Module, exported: Iterable[str]) -> set[str]:
    """Return the public names that a module defines or exports; what it imports for itself is left out."""
    found = set(exported)
    for statement in source.body:
        match statement:
            case ast.FunctionDef(name=name) | ast.AsyncFunctionDef(name=name) | ast.ClassDef(name=name):
                found.add(name)
            case ast.Assign(targets=[ast.Name(id=name)]) | ast.AnnAssign(target=ast.Name(id=name)):
                found.add(name)
            case _:
                pass
    return {name for name in found if not name.startswith("_")}


def _members(value: type) -> list[str]:
    """Return the public methods and properties of a class, or the members of an enumeration."""
    kinds = (FunctionType, property, classmethod, staticmethod, value)
    return [name for name, member in vars(value).items() if not name.startswith("_") and isinstance(member, kinds)]


def offered_at(commit: str) -> str:
    """Return the names at a commit as JSON, read from its own source by a process of its own."""
    pack = ["git", "archive", commit, LIBRARY]
    packed = subprocess.run(pack, cwd=ROOT, check=True, capture_output=True).stdout  # noqa: S603 — a commit
    with tempfile.TemporaryDirectory() as folder:
        with tarfile.open(fileobj=io.BytesIO(packed)) as archive:
            archive.extractall(folder, filter="data")
        environment = os.environ | {"PYTHONPATH": folder}
        command = [sys.executable, "-P", __file__]
        return subprocess.run(command, env=environment, check=True, capture_output=True, text=True).stdout  # noqa: S603 — this file


if __name__ == "__main__":
    if sys.argv[1:]:
        FILES[sys.argv[1]].write_text(offered_at(sys.argv[1]))
    else:
        sys.stdout.write(json.dumps(offered(), indent=1) + "\n")
