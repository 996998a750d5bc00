"""Reads a zone from a folder of octoDNS's files. The limits for files count for all of them together."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from kubectl_dns.commands.import_ import backups, octodns
from kubectl_dns.commands.import_.octodns_folders import zone_files
from kubectl_dns.readers.documents import documents
from kubectl_dns.readers.expansion import Expansion
from kubectl_dns.readers.files import hints, named
from kubectl_dns.readers.found import Read, ReadOptions
from kubectl_dns.readers.includes import IncludeError, Includes
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.output import count


def read(folder: Path, options: ReadOptions) -> Read:
    """Read the zone of a split folder, or the zone of --domain in a folder of many."""
    try:
        with named(str(folder)):
            zone = zone_files(folder, options.domain)
        parts = list(_parts(zone.files, Includes(folder, options)))
    except (IncludeError, OSError) as error:
        raise CommandError(f"{folder}: {getattr(error, 'strerror', error)}") from error
    made = octodns.read_parts(((name, document) for name, _, document in parts), options, zone.domain)
    for name, text, _ in parts:
        with named(name):
            made = backups.with_comments(made, text)
    note = f"read {count(len(parts), 'file')}; a shared_filename in octoDNS's configuration needs its own import"
    return replace(made, notes=[note, *made.notes], unread=zone.unread)


def _parts(files: Sequence[Path], includes: Includes) -> Iterator[tuple[str, str, Mapping[str, Any]]]:
    """Yield the name, the text and the content of each file."""
    expansion = Expansion()
    for file in files:
        text = includes.begin(file)
        with hints(text):
            found = documents(text, str(file), plain=True, expansion=expansion, includes=includes)
        if len(found) > 1:
            raise CommandError(f"{file} has {len(found)} documents, but a file of octoDNS has one")
        yield str(file), text, found[0] if found else {}
