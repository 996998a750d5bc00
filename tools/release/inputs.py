"""Checks of the make variables that `make dist` and `make images` share."""

import re

_HOST = r"[a-z0-9]+(?:(?:\.|-+)[a-z0-9]+)*(?::[0-9]+)?"
_PATH = r"(?:/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*"
"""The grammar of repository names in the OCI distribution specification."""


class ReleaseError(Exception):
    """The build cannot go on. The message is for the person who ran make."""


def checked_registry(text: str) -> str:
    """Return the registry without a trailing slash. Raises ReleaseError if no image name can begin with it."""
    registry = text.removesuffix("/")
    if not re.fullmatch(_HOST + _PATH, registry):
        raise ReleaseError(f"REGISTRY must be HOST[:PORT][/PATH] in lower case, without a scheme or tag, not {text!r}")
    return registry
