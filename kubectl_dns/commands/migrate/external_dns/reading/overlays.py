"""Finds the Kustomizations, of Kustomize or of Flux, that include a file."""

import os
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.reading import parsing
from kubectl_dns.commands.migrate.external_dns.reading.patches import FILES
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, text, texts
from kubectl_dns.commands.migrate.external_dns.reading.value_files import inside
from kubectl_dns.terminal.errors import CommandError

_OF_FLUX = b"kustomize.toolkit.fluxcd.io/"


@dataclass(frozen=True, slots=True)
class Kustomization:
    """A kustomization.yaml, or the spec of Flux's object."""

    file: Path
    fields: Document
    folder: Path
    """The folder that the Kustomization's paths are relative to."""
    listed: tuple[Path, ...]
    is_flux: bool

    @classmethod
    def read(cls, file: Path, document: Document, root: Path) -> Kustomization:
        """Read a document. Flux's paths begin at `root`."""
        spec = mapping(document, "spec")
        folder = root / text(spec, "path").lstrip("/") if spec else file.parent
        names = ["."] if spec else []
        for key in ("resources", "bases", "components"):
            names += texts(spec or document, key)
        listed = tuple(Path(os.path.normpath(folder / name)) for name in names)
        return cls(file, spec or document, folder, listed, is_flux=bool(spec))

    def names(self, file: Path) -> bool:
        """Return True if the Kustomization lists a file or a folder above it. This needs no Git checkout."""
        if self.is_flux:
            return f"/{PurePosixPath(text(self.fields, 'path').lstrip('/'))}/" in file.as_posix()
        return any(map(file.is_relative_to, self.listed))


@dataclass(frozen=True, slots=True)
class Unreadable:
    """A file or folder that may have a Kustomization, and cannot be read."""

    path: Path
    content: bytes = b""

    def may_include(self, file: Path, root: Path) -> bool:
        """Return True if it is beside or above a file, or if its text is unknown or has a part of the file's path."""
        parts = file.relative_to(root).parts if file.is_relative_to(root) else file.parts[-1:]
        is_above = self.path.name in FILES and file.is_relative_to(self.path.parent)
        return is_above or not self.content or any(os.fsencode(part) in self.content for part in parts)


def in_checkout(root: Path) -> Iterator[Kustomization | Unreadable]:
    """Yield the Kustomizations of a Git checkout. Hidden folders and nested checkouts are skipped."""
    closed: list[OSError] = []
    for folder, below, names in os.walk(root, onerror=closed.append):
        below[:] = sorted(child for child in below if child[0] != "." and not os.path.lexists(f"{folder}/{child}/.git"))
        for name in sorted(file for file in names if file.endswith((".yaml", ".yml"))):
            yield from in_file(Path(folder, name), root)
    yield from (Unreadable(Path(error.filename)) for error in closed)


def in_file(path: Path, root: Path) -> list[Kustomization] | list[Unreadable]:
    """Return the Kustomizations of a file. A link that leads out of `root` is not followed."""
    is_named = path.name in FILES
    content = b""
    if (file := inside(root, str(path))) is None:
        return [Unreadable(path)] if is_named and os.path.lexists(path) else []
    try:
        content = file.read_bytes()
        read = parsing.read([str(file)]) if is_named or _OF_FLUX in content else []
        return [
            Kustomization.read(file, document, root)
            for _, document in read
            if is_named or at(document, "kind") == "Kustomization"
        ]
    except OSError, CommandError:
        return [Unreadable(path, content)]


def including(file: Path, found: Sequence[Kustomization]) -> Iterator[Kustomization]:
    """Yield the Kustomizations that include a file, directly or through other Kustomizations.

    Flux includes all files of a folder that has no kustomization.yaml.
    """
    listed: dict[Path, Sequence[Path]] = {path.parent: [path] for path in (file, *file.parents)[:-1]}
    listed |= {kustomization.folder: kustomization.listed for kustomization in found if not kustomization.is_flux}
    leading = {file}
    while more := {folder for folder, paths in listed.items() if not leading.isdisjoint(paths)} - leading:
        leading |= more
    return (kustomization for kustomization in found if not leading.isdisjoint(kustomization.listed))
