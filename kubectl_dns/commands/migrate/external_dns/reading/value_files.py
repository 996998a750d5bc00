"""The files of Helm values, and which release each belongs to."""

import os
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import reduce
from pathlib import Path

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.notes import Note, SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading import parsing
from kubectl_dns.commands.migrate.external_dns.reading.shapes import merged
from kubectl_dns.commands.migrate.external_dns.reading.substitution import substituted
from kubectl_dns.terminal.errors import CommandError


@dataclass(slots=True)
class ValueFiles:
    """Reads files of Helm values. It refuses to use one of the user's files in place of two different files."""

    given: Mapping[Path, Document]
    variables: Mapping[str, str]
    releases: Sequence[Path] = ()
    """The file of each release."""
    used: dict[Path, str] = field(default_factory=dict)
    """For each of the user's files, whose values it was used for."""

    def take(self, path: Path, purpose: str) -> Document:
        """Return the values of a file. It is read now, unless the user gave it."""
        if path not in self.given:
            return reduce(
                merged, substituted([document for _, document in parsing.read([str(path)])], self.variables), {}
            )
        if self.used.setdefault(path, purpose) != purpose:
            message = f"{path.name} could be the values of {self.used[path]} or of {purpose}"
            raise CommandError(message, "Pass each file of values at its path in the repository.")
        return self.given[path]

    def near(self, release: Path) -> list[Path]:
        """Return the user's values files whose paths are at least as close to this Helm release as to any other."""
        return [
            path
            for path in self.given
            if all(_shared(path.parts, release.parts) >= _shared(path.parts, other.parts) for other in self.releases)
        ]

    def named(self, wanted: str) -> Path | None:
        """Return the given file whose path ends with a relative one."""
        parts = Path(wanted).parts
        found = [path for path in self.given if path.parts[-len(parts) :] == parts]
        return found[0] if len(found) == 1 else None


def _shared(parts: Sequence[str], other: Sequence[str]) -> int:
    return sum(parts[:length] == other[:length] for length in range(1, len(parts) + 1))


def inside(folder: Path | None, relative: str) -> Path | None:
    """Return an existing file of a folder. Neither `..` nor a link leads out of it."""
    try:
        found = (folder / relative).resolve() if folder else None
        return found if folder and found and found.is_relative_to(folder) and found.is_file() else None
    except OSError, RuntimeError, ValueError:
        return None


def beside(file: Path | None, name: str) -> Document:
    """Return the document of a file in the same folder; an empty one if it is missing or cannot be parsed."""
    return next(iter(documents_of(inside(file.parent, name) if file and file.is_file() else None)), {})


def documents_of(file: Path | None) -> list[Document]:
    """Return the documents of a file that the user did not pass; none if it cannot be parsed."""
    try:
        return [document for _, document in parsing.read([str(file)])] if file else []
    except CommandError:
        return []


def skipped_beside(file: Path | None, name: str) -> Iterator[Note]:
    """Yield a warning if a file of this name is in the same folder, and `beside` cannot read it."""
    if (
        file
        and file.is_file()
        and os.path.lexists(other := file.with_name(name))
        and not is_readable(file.parent, other)
    ):
        yield skipped(other, may_matter=True)


def is_readable(folder: Path, file: Path) -> bool:
    """Return True if a file can be parsed, and no link leads it out of a folder."""
    if (found := inside(folder, str(file))) is None:
        return False
    try:
        parsing.read([str(found)])
    except CommandError:
        return False
    return True


def skipped(file: Path, *, may_matter: bool) -> Note:
    """Return the note on a file that the user did not pass, and that cannot be read."""
    if may_matter:
        words = "cannot be read, and may change any flag. Repair it, or translate the running Deployment"
        return Note(SettingOutcome.WIDER, str(file), words)
    return Note(
        SettingOutcome.REMARK, str(file), "cannot be read, and is skipped. It does not seem to include the installation"
    )


def checkout_of(file: Path) -> Path | None:
    """Return the root of the Git checkout that has a file."""
    return next((folder for folder in file.parents if (folder / ".git").exists()), None) if file.is_file() else None
