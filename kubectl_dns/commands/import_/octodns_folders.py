"""Finds the files of one zone in octoDNS's folders. Source: `octodns.provider.yaml`, version 1.22.

A split folder is named after the domain and `split_extension`. All its `.yaml` files count, whatever their names, and
so does `example.com.yaml` beside it.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from kubectl_dns.commands.import_.octodns import as_domain
from kubectl_dns.readers.found import ONE_ZONE
from kubectl_dns.terminal.errors import CommandError

_EXTENSIONS = (".", ".zone", ".split", ".d")
"""Values of `split_extension` that are recognised. Any other could be the end of the domain."""
_YAML = ".yaml"


@dataclass(frozen=True, slots=True)
class ZoneFiles:
    """The files of a zone, and a line for each other file that may belong to it."""

    domain: str
    files: Sequence[Path]
    unread: Sequence[str]


def zone_files(folder: Path, domain: str) -> ZoneFiles:
    """Return the files of a split folder, or those of one zone in a folder of many. Raises CommandError or OSError."""
    if not any(path.is_dir() or path.name.endswith(_YAML) for path in folder.iterdir()):
        raise CommandError(f"the folder has no {_YAML} files, and only octoDNS's folders can be read: name a file")
    own = _split_domain(folder)
    real = folder.resolve()
    if not (domain := domain or own):
        raise CommandError("the folder's name does not say which zone to read: give its domain with --domain")
    is_named = domain in _possible_domains(real)
    if own != domain and (parts := _parts(folder, domain)):
        return _among_zones(folder, domain, parts, may_be_split=is_named)
    if not (own or is_named) and any(_file_domain(path) or path.is_dir() for path in folder.iterdir()):
        raise CommandError(
            f"the folder has neither {domain}.yaml nor a folder {domain}.",
            "Check --domain, or name the zone's own folder.",
        )
    beside = real.parent / f"{own or domain}{_YAML}"
    unread = list(_other_endings(folder))
    if beside.is_file():
        unread.append(f"skipped {beside.name} beside the folder; to read both, import the folder above")
    return ZoneFiles(domain, _files(folder), unread)


def _among_zones(folder: Path, domain: str, parts: Sequence[Path], *, may_be_split: bool) -> ZoneFiles:
    splits = [path for path in parts if path.is_dir()]
    if len(splits) > 1:
        raise CommandError(f"several folders are for {domain}: {', '.join(path.name for path in splits)}", ONE_ZONE)
    others = sorted(set(folder.iterdir()) - set(parts))
    doubtful = (path for path in others if domain in _possible_domains(path) or (may_be_split and path.suffix == _YAML))
    unread = [f"skipped {path.name}; if it is a part of this zone, import it, too" for path in doubtful]
    files = []
    for part in parts:
        if part in splits:
            files += _files(part)
            unread += _other_endings(part)
        else:
            files.append(part)
    return ZoneFiles(domain, files, unread)


def _parts(folder: Path, domain: str) -> list[Path]:
    return [
        path for path in sorted(folder.iterdir()) if (_split_domain if path.is_dir() else _file_domain)(path) == domain
    ]


def _files(folder: Path) -> list[Path]:
    return sorted(path for path in folder.iterdir() if path.name.endswith(_YAML))


def _other_endings(folder: Path) -> Iterator[str]:
    return (f"skipped {path.name}: octoDNS reads only {_YAML} files" for path in sorted(folder.glob("*.yml")))


def _file_domain(file: Path) -> str:
    """Return the domain of example.com.yaml, or of a part such as example.com._0_base.yaml, which a script joins."""
    return as_domain(file.name.removesuffix(_YAML).partition("._")[0]) if file.name.endswith(_YAML) else ""


def _split_domain(folder: Path) -> str:
    """Return the domain of a split folder, or "". A link to another zone's folder has its own name."""
    name = folder.resolve().name if folder.name in {"", ".."} else folder.name
    named = next((as_domain(name.removesuffix(extension)) for extension in _EXTENSIONS if name.endswith(extension)), "")
    return named if name.endswith(".") else _catch_all(folder) or named


def _catch_all(folder: Path) -> str:
    """Return the domain of $example.com.yaml, which has the apex and the wildcard."""
    return next((as_domain(path.stem[1:]) for path in sorted(folder.glob(f"$*{_YAML}"))), "")


def _possible_domains(path: Path) -> set[str]:
    return {as_domain(path.name), as_domain(path.name.rpartition(".")[0])}
