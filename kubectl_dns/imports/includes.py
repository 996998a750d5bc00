"""Reads included files. They must be below the including file's folder, so that it cannot expose other data."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from kubectl_dns.imports.files import decoded
from kubectl_dns.inputs import limits


class IncludeError(Exception):
    """A file cannot be included. The text says why."""


class Includes:
    """The included files of one import."""

    def __init__(self, file: Path | None) -> None:
        """Take the imported file, or None for standard input."""
        self._open = [] if file is None else [file.parent.resolve() / file.name]
        self._seen: set[Path] = set()
        self._count = self._repeated = 0

    @contextmanager
    def text(self, name: str, *, from_top: bool = False) -> Iterator[str]:
        """Yield the text of a file. Raises IncludeError.

        Its name is relative to the file that includes it. With `from_top`, the imported file's folder is tried first.
        """
        try:
            path = self._path(name, from_top=from_top)
            text = decoded(path.read_bytes())
        except (OSError, RuntimeError, ValueError) as error:  # a loop of links, or a name with a zero byte
            raise IncludeError(f"{name} cannot be read: {getattr(error, 'strerror', error)}") from error
        self._check_limits(path, len(text))
        self._open.append(path)
        yield text
        self._open.pop()

    def _path(self, name: str, *, from_top: bool) -> Path:
        if not self._open:
            raise IncludeError(f"standard input cannot include {name}: give the file by its name")
        top = self._open[0].parent
        path = ((top if from_top and (top / name).exists() else self._open[-1].parent) / name).resolve()
        if not path.is_relative_to(top):
            raise IncludeError(f"{name} is not below the folder of the imported file: copy it there, and name the copy")
        if path in self._open:
            raise IncludeError(f"{name} includes itself")
        if path.exists() and not path.is_file():
            raise IncludeError(f"{name} is not a file")
        return path

    def _check_limits(self, path: Path, characters: int) -> None:
        self._count += 1
        self._repeated += characters if path in self._seen else 0
        self._seen.add(path)
        for amount, most, unit in (
            (len(self._open), limits.INCLUDE_DEPTH, "levels"),
            (self._count, limits.INCLUDES, "files"),
            (self._repeated, limits.REPEATED_CHARACTERS, "repeated characters"),
        ):
            if amount > most:
                raise IncludeError(f"the included files exceed the limit of {most:,} {unit}")
