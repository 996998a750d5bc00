"""How a Lease says which version its holder runs. Commands read it to see whether an upgrade has finished."""

from collections.abc import Mapping

from libdnsapi import __version__
from libdnsapi.api.names import GROUP

KEY = f"{GROUP}/leader-version"


def annotations_of(holder: str) -> dict[str, str]:
    """Return a Lease's version annotation. It names the holder, because an older release would leave it unchanged."""
    return {KEY: f"{__version__} {holder}"}


def version_of(holder: str, annotations: Mapping[str, str]) -> str:
    """Return the version of a Lease's holder; "" if it is older than this annotation."""
    version, _, named = annotations.get(KEY, "").partition(" ")
    return version if named == holder else ""
