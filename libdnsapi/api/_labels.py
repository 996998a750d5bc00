"""The syntax of label keys and values (Kubernetes documentation, "Labels and Selectors"). Pure."""

import re

from libdnsapi.api.dns.references import is_object_name

_PART = re.compile(r"[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?")
PART_MAX_LENGTH = 63


def key_problem(key: str) -> str | None:
    """Return why no label can have this key, or None."""
    prefix, slash, name = key.rpartition("/")
    if (slash and not is_object_name(prefix)) or len(name) > PART_MAX_LENGTH or not _PART.fullmatch(name):
        return f'"{key}" is not a label key: write name or domain/name, such as appthrust.io/tenant'
    return None


def value_problem(value: str) -> str | None:
    """Return why no label can have this value, or None."""
    if value and (len(value) > PART_MAX_LENGTH or not _PART.fullmatch(value)):
        return f'"{value}" is not a label value: at most 63 letters, digits, "-", "_" and "."'
    return None
