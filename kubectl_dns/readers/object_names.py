"""Names for RecordSets that an import makes."""

import hashlib
import re
from collections.abc import Iterable, Iterator

from kubectl_dns.readers.found import ImportedRecordSet
from libdnsapi.api.meta import ObjectKey

NAME_LENGTH = 253


def object_names(found: Iterable[tuple[str, ImportedRecordSet]]) -> Iterator[str]:
    """Yield a name for each record set in its namespace.

    It is the name in a backup, or else the full name, type and set identifier: several zones fit into one namespace.
    """
    used: set[ObjectKey] = set()
    for namespace, imported in found:
        name = imported.owner.name if imported.owner else _generated(imported)
        scope = namespace if imported.owner else ""  # a generated name must not depend on --owner
        if len(name) > NAME_LENGTH or ObjectKey(scope, name) in used:
            name = _shortened(name, " ".join(filter(None, imported.key)), NAME_LENGTH)
        used.add(ObjectKey(scope, name))
        yield name


def with_suffix(name: str, suffix: str) -> str:
    """Append `.SUFFIX` to an object name, once. `-SUFFIX` could collide with another RecordSet's set identifier."""
    if not suffix or name.endswith(f".{suffix}"):
        return name
    room = NAME_LENGTH - len(suffix) - 1
    return f"{name if len(name) <= room else _shortened(name, name, room)}.{suffix}"


def fitted_name(text: str, length: int) -> str:
    """Return a domain or name as an object name of at most this length. If it must change, it gets a digest."""
    name = ".".join(map(_label, text.split(".")))
    return name if name == text and len(name) <= length else _shortened(name, text, length)


def _shortened(name: str, identity: str, length: int) -> str:
    return f"{name[: length - 11].rstrip('-.')}-{_digest(identity)}"


def _generated(imported: ImportedRecordSet) -> str:
    """Build a RecordSet's object name. A respelt set identifier gets a digest, so `Blue` and `blue` stay apart."""
    plain = "-".join(re.findall("[a-z0-9]+", imported.set_identifier.lower()))
    digest = "" if plain == imported.set_identifier else _digest(imported.set_identifier)
    return "-".join(
        filter(None, [".".join(map(_label, imported.name.split("."))), imported.type.lower(), plain, digest])
    )


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode(errors="surrogatepass")).hexdigest()[:10]


def _label(label: str) -> str:
    """Return a label with the characters that Kubernetes allows: `_a_b` becomes `u-a-b`, and `0/26` becomes `0-26`."""
    if label == "*":
        return "any"
    marked = f"u{label}" if label.startswith("_") else label
    return marked.replace("_", "-").replace("/", "-").rstrip("-")
