"""Imports a service quickly, and reports a missing optional package in plain words.

This module uses only the standard library, because the imports themselves take most of the start time.
"""

import gc
import shlex
import sys
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from importlib.util import find_spec

from libdnsapi import __version__
from libdnsapi.api import model_options


@contextmanager
def imports(extra: str, without: Collection[str] = (), *, descriptions: bool = True) -> Iterator[None]:
    """Use this context around a service's imports. If `extra` is missing, exit with the command that installs it.

    The garbage collector is off meanwhile. It would find nothing and take a tenth of the start time. `--version` is
    answered without any import.

    `without` names packages that the service does not use, but that its libraries load if they are installed: structlog
    loads rich, and aiobotocore httpx. Inside the context they count as missing.

    Without `descriptions`, the fields of all API models that the process imports from here on have none, also in their
    JSON schemas. Only generators of CRDs and documentation need them. Settings keep theirs, for `--help`.
    """
    if sys.argv[1:] == ["--version"]:
        sys.stdout.write(f"dnsapi {__version__}\n")
        sys.exit()
    if not descriptions:
        model_options.has_descriptions = False
    gc.disable()
    try:
        with _hidden(without):
            yield
    except ModuleNotFoundError as error:
        package = (error.name or "").partition(".")[0]
        if not package or find_spec(package):  # a missing module inside an installed package: an extra does not help
            raise
        sys.exit(f"error: the package {package} is missing. Install the extra {extra!r}: {_remedy(extra)}")
    gc.freeze()
    gc.enable()


@contextmanager
def _hidden(packages: Collection[str]) -> Iterator[None]:
    """Temporarily make imports of these packages fail, unless they are already loaded."""
    hidden = set(packages) - set(sys.modules)
    sys.modules.update(dict.fromkeys(hidden))  # type: ignore[arg-type]
    try:
        yield
    finally:
        for name in hidden:
            del sys.modules[name]


def _remedy(extra: str) -> str:
    """Return the command that installs an extra into this environment. Environments made by uv have no pip."""
    python = shlex.quote(sys.executable)
    installer = f"{python} -m pip install" if find_spec("pip") else f"uv pip install --python {python}"
    return f"{installer} 'dnsapi[{extra}]'"
