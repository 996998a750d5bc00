"""Reads the SDK's data files into less memory.

The SDK parses the endpoints of all AWS services, and the manual of each service that it calls: about 7 MiB.
"""

import gzip
import json
from collections.abc import Iterator, Mapping
from pathlib import Path

import msgspec
from botocore.loaders import JSONFileLoader

_Unparsed = dict[str, msgspec.Raw]


class CompactFileLoader(JSONFileLoader):  # type: ignore[misc]  # botocore has no types
    """The `file_loader` of the SDK's loader. All services stay available, because credentials may need any of them."""

    def load_file(self, file_path: str) -> object:
        """Return the data for a path without its ending, or None if there is no such file."""
        text = _read(file_path)
        if text is None:
            return None
        if Path(file_path).name == "endpoints":
            return _endpoints(text)
        return json.loads(text, object_hook=_without_manual)


class _Services(Mapping[str, object]):
    """The endpoints of each service. They stay JSON until a client is created."""

    def __init__(self, text: msgspec.Raw) -> None:
        self._by_name = msgspec.json.decode(msgspec.json.format(text, indent=-1), type=_Unparsed)

    def __getitem__(self, name: str) -> object:
        return msgspec.json.decode(self._by_name[name])

    def __iter__(self) -> Iterator[str]:
        return iter(self._by_name)

    def __len__(self) -> int:
        return len(self._by_name)


def _read(path: str) -> bytes | None:
    plain, packed = Path(f"{path}.json"), Path(f"{path}.json.gz")
    if plain.is_file():
        return plain.read_bytes()
    return gzip.decompress(packed.read_bytes()) if packed.is_file() else None


def _endpoints(text: bytes) -> dict[str, object]:
    fields = msgspec.json.decode(text, type=_Unparsed)
    partitions = msgspec.json.decode(fields.pop("partitions"), type=list[_Unparsed])
    return {"partitions": [_parsed(partition) for partition in partitions], **_parsed(fields)}


def _parsed(fields: _Unparsed) -> dict[str, object]:
    return {name: _Services(text) if name == "services" else msgspec.json.decode(text) for name, text in fields.items()}


def _without_manual(fields: dict[str, object]) -> dict[str, object]:
    if isinstance(fields.get("documentation"), str):
        fields["documentation"] = ""
    return fields
