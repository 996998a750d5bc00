"""Finds the Kustomizations, of Kustomize or of Flux, that include a file."""

import os
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

from kubectl_dns.client.cluster import Document
from kubectl_dns.migration.reading.patches import FILES
from kubectl_dns.migration.reading.shapes import at, mapping, text, texts
from kubectl_dns.migration.reading.value_files import documents_of, inside
from kubectl_dns.terminal.errors import CommandError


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
    def of(cls, file: Path, document: Document, root: Path) -> "Kustomization":
        """Read a document. Flux's paths begin at `root`."""
        spec = mapping(document, "spec")
        folder = root / text(spec, "path").lstrip("/") if spec else file.parent
        names = [one for key in ("resources", "bases", "components") for one in texts(spec or document, key)]
        listed = tuple(Path(os.path.normpath(folder / one)) for one in ([".", *names] if spec else names))
        return cls(file, spec or document, folder, listed, is_flux=bool(spec))

    def names(self, file: Path) -> bool:
        """Return True if the Kustomization lists a file or a folder above it. This needs no Git checkout."""
        if self.is_flux:
            return f"/{PurePosixPath(text(self.fields, 'path').lstrip('/'))}/" in file.as_posix()
        return any(map(file.is_relative_to, self.listed))


def in_checkout(root: Path) -> Iterator[Kustomization]:
    """Yield the readable Kustomizations of a Git checkout. Hidden folders and nested checkouts are skipped."""
    for folder, below, names in os.walk(root):
        below[:] = sorted(one for one in below if one[0] != "." and not os.path.lexists(f"{folder}/{one}/.git"))
        for name in sorted(one for one in names if one.endswith((".yaml", ".yml"))):
            with suppress(OSError, CommandError):
                file = inside(root, f"{folder}/{name}")
                if file and (name in FILES or b"apiVersion: kustomize.toolkit" in file.read_bytes()):
                    found = (one for one in documents_of(file) if name in FILES or at(one, "kind") == "Kustomization")
                    yield from (Kustomization.of(file, one, root) for one in found)


def including(file: Path, found: Sequence[Kustomization]) -> Iterator[Kustomization]:
    """Yield the Kustomizations that include a file, directly or through other Kustomizations.

    Flux includes all files of a folder that has no kustomization.yaml.
    """
    listed: dict[Path, Sequence[Path]] = {one.parent: [one] for one in (file, *file.parents)[:-1]}
    listed |= {one.folder: one.listed for one in found if not one.is_flux}
    leading = {file}
    while more := {folder for folder, paths in listed.items() if not leading.isdisjoint(paths)} - leading:
        leading |= more
    return (one for one in found if not leading.isdisjoint(one.listed))
