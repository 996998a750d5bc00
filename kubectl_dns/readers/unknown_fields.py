"""Names the fields of a record that its reader does not know. They may change what DNS answers."""

from collections.abc import Iterator, Mapping

from kubectl_dns.readers.found import ImportedRecordSet


class KnownFields:
    """The fields that a reader reads, or that mean nothing for DNS."""

    def __init__(self, paths: str) -> None:
        """Take paths such as `ttl alias.name`. A path covers everything below it, and each item of a list."""
        self._paths = frozenset(paths.split())
        self._parents = {path[:place] for path in self._paths for place, sign in enumerate(path) if sign == "."}

    def checked(self, imported: ImportedRecordSet, entry: Mapping[str, object] | list[object]) -> ImportedRecordSet:
        """Return the record set with a note for each unknown field that the import drops."""
        for path in dict.fromkeys(self.unknown(entry)):
            imported = imported.reduced(f"its field {path[:80]} is dropped: import does not know it")
        return imported

    def unknown(self, value: object, prefix: str = "") -> Iterator[str]:
        """Yield the paths of the unknown fields that are set."""
        for item in value if isinstance(value, list) else [value]:
            for name, inner in item.items() if isinstance(item, Mapping) else ():
                if (path := f"{prefix}{name}") in self._parents:
                    yield from self.unknown(inner, f"{path}.")
                elif path not in self._paths and _is_set(inner):
                    yield path


def _is_set(value: object) -> bool:
    """Return False for what tools write in unused fields. 0 is a value, as for a weight."""
    if isinstance(value, Mapping):
        return any(map(_is_set, value.values()))
    return value is not False and value not in (None, "", "false", [])
