"""Reads included files. They must be below a folder that the user named, so that a file cannot expose other data."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from kubectl_dns.inputs import limits
from kubectl_dns.readers.found import ReadOptions


class IncludeError(Exception):
    """A file cannot be included. The text says why."""


@contextmanager
def _readable(name: str) -> Iterator[None]:
    try:
        yield
    except (OSError, RuntimeError, ValueError) as error:  # a loop of links, or a name with a zero byte
        raise IncludeError(f"{name} cannot be read: {getattr(error, 'strerror', error)}") from error


class Includes:
    """The included files of one import."""

    def __init__(self, imported: Path | None, options: ReadOptions) -> None:
        """Take the imported file or folder, or None for standard input."""
        self._decode = options.decode
        folder = imported if imported is None or imported.is_dir() else imported.parent
        self._roots = [root.resolve() for root in (folder, options.include_root) if root is not None]
        self._open = [top / (imported.name if imported else "-") for top in self._roots[:1]]
        self._seen: set[Path] = set()
        self._count = self._repeated = 0

    def begin(self, file: Path) -> str:
        """Return the text of the next file of an imported folder. Raises IncludeError."""
        with _readable(file.name):
            self._open = [file.parent.resolve() / file.name]
            return self._decode(self._allowed(file, file.name).read_bytes(), file.name)

    @contextmanager
    def text(self, name: str, *, from_top: bool = False) -> Iterator[str]:
        """Yield the text of a file. Raises IncludeError.

        Its name is relative to the file that includes it. With `from_top`, the imported file's folder is tried first,
        and --include-root last: either may be BIND's `directory`.
        """
        with _readable(name):
            path = self._path(name, from_top=from_top)
            text = self._decode(path.read_bytes(), name)
        self._check_limits(path, len(text))
        self._open.append(path)
        yield text
        self._open.pop()

    def _path(self, name: str, *, from_top: bool) -> Path:
        if not self._open:
            raise IncludeError(f"standard input cannot include {name}: give the file by its name, or --include-root")
        own = self._open[-1].parent
        folders = [self._roots[0], own, *self._roots[1:]] if from_top else [own]
        path = self._allowed(next((folder for folder in folders if (folder / name).exists()), own) / name, name)
        if path in self._open:
            raise IncludeError(f"{name} includes itself")
        return path

    def _allowed(self, written: Path, name: str) -> Path:
        path = written.resolve()
        if not any(map(path.is_relative_to, self._roots)):
            raise IncludeError(f"{name} is not below the folder of the import: allow its folder with --include-root")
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
