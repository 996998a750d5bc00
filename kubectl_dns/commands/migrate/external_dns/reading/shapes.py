"""Extracts values of an expected type from documents. Errors name the path, never the value."""

from collections.abc import Mapping
from typing import Any

from kubectl_dns.client.cluster import Document
from kubectl_dns.terminal.errors import CommandError


def at(document: object, path: str) -> Any:  # noqa: ANN401 — whatever a file has
    """Return the value at a path with dots, or None."""
    for key in path.split("."):
        document = document.get(key) if isinstance(document, dict) else None
    return document


def mapping(document: object, path: str) -> Document:
    """Return the object at a path; an empty one if it is missing."""
    found = at(document, path) or {}
    if not isinstance(found, dict):
        raise CommandError(f"{path} must be an object with keys")
    return found


def objects(document: object, path: str) -> list[Document]:
    """Return the list of objects at a path."""
    found = at(document, path) or []
    if not isinstance(found, list) or not all(isinstance(item, dict) for item in found):
        raise CommandError(f"{path} must be a list of objects")
    return found


def text(document: object, path: str) -> str:
    """Return the text at a path; "" if it is missing."""
    return as_text(at(document, path), path)


def texts(document: object, path: str) -> list[str]:
    """Return the list of texts at a path. One text counts as a list."""
    found = at(document, path) or []
    return [as_text(item, path) for item in (found if isinstance(found, list) else [found])]


def as_text(value: object, path: str) -> str:
    """Return a string, number or boolean as a string."""
    if isinstance(value, dict | list):
        raise CommandError(f"{path} has a list or an object where a text belongs", "Quote texts that contain `: `.")
    if value is None:
        return ""
    return str(value).lower() if isinstance(value, bool) else str(value)


def merged(below: Mapping[str, Any], above: Mapping[str, Any]) -> Document:
    """Merge values as Helm does: objects key by key, and everything else is replaced."""
    found = dict(below)
    for key, value in above.items():
        old = found.get(key)
        found[key] = merged(old, value) if isinstance(old, dict) and isinstance(value, dict) else value
    return found


def nested(path: str, value: object) -> Document:
    """Return an object that has the value at a path with dots."""
    first, dot, rest = path.partition(".")
    return {first: nested(rest, value) if dot else value}
