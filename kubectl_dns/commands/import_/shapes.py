"""Names the manifest and the field if a part that `import` needs is missing or has the wrong type."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any, NamedTuple

from kubectl_dns.readers.found import FieldError

Document = Mapping[str, Any]
_SHOWN_LENGTH = 253


class Part(NamedTuple):
    """A field of a manifest. In a list of parts, it comes after its parent."""

    path: str
    expected: type
    is_required: bool = False


_WRONG_TYPE: dict[type, str] = {
    dict: "is not an object with fields",
    list: "is not a list",
    str: "is not a text: write numbers and words such as `no` in quotes",
}


@contextmanager
def naming(manifest: Document, number: int) -> Iterator[None]:
    """Turn a FieldError into a ValueError that names a manifest. `number` counts those of its kind in the file."""
    try:
        yield
    except FieldError as error:
        raise ValueError(f"{name_manifest(manifest, number)} has {error}") from error


def name_manifest(manifest: Document, number: int) -> str:
    """Return a manifest's kind and name, or its place in the file if it has no name."""
    metadata = manifest.get("metadata")
    name = metadata.get("name") if isinstance(metadata, dict) else None
    is_shown = isinstance(name, str) and name.isprintable() and 0 < len(name) <= _SHOWN_LENGTH
    if manifest["kind"] == "RecordSet":  # other formats count their records too
        return f"record {number} (RecordSet {name})" if is_shown else f"record {number}"
    return f"{manifest['kind']} {name}" if is_shown else f"{manifest['kind']} number {number}"


def check_parts(manifest: Document, *parts: Part) -> None:
    """Raise FieldError for the first part that does not fit. An empty one counts as absent."""
    for part in parts:
        value: Any = manifest
        for field in part.path.split("."):
            value = (value or {}).get(field)
        if value is None and part.is_required:
            raise FieldError(f"no `{part.path}`")
        if value is not None and not isinstance(value, part.expected):
            raise FieldError(f"a `{part.path}` that {_WRONG_TYPE[part.expected]}")
