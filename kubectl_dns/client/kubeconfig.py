"""Finds out, without running kubectl, whether the user's kubeconfig can start a sign-in."""

import os
import re
from collections.abc import Sequence
from pathlib import Path

_SIGN_IN_KEY = re.compile(rb"\b(exec|auth-provider)\b")


def has_only_stored_credentials(flags: Sequence[str]) -> bool:
    """Return True if there is a kubeconfig, and none of its users signs in through a plugin.

    It searches the files as text, because a YAML parser takes long to import. In doubt the answer is False.
    """
    present = [path for path in _list_files(flags) if os.path.exists(path)]  # noqa: PTH110 — this one never raises
    if not present or not all(path.is_file() for path in present):
        return False  # a pipe can be read only once
    try:
        return not any(_SIGN_IN_KEY.search(path.read_bytes()) for path in present)
    except OSError:
        return False


def _list_files(flags: Sequence[str]) -> list[Path]:
    """Return the files that kubectl reads."""
    named = [flag.removeprefix("--kubeconfig=") for flag in flags if flag.startswith("--kubeconfig=")]
    listed = os.environ.get("KUBECONFIG", "").split(os.pathsep)
    chosen = [name for name in named if name] or [name for name in listed if name] or ["~/.kube/config"]
    return [Path(os.path.expanduser(name)) for name in chosen]  # noqa: PTH111 — this one needs no home folder
