"""What the tests need of a deployment tool."""

import subprocess
from pathlib import Path
from typing import Protocol

from e2e.kube import Document

EXAMPLES = Path(__file__).parents[2] / "examples" / "gitops"
TIMEOUT_SECONDS = 300


class SyncError(Exception):
    """The tool reports a failure."""


class Tool(Protocol):
    """One release, Kustomization or Application."""

    def sync(self, commit: list[Document]) -> None:
        """Apply these manifests, prune earlier ones, and wait as the tool does. Raises SyncError; there is no retry."""


def environment(kubeconfig: Path, home: Path) -> dict[str, str]:
    """Return all variables of a tool: it gets none of the user's clusters, credentials or proxies."""
    return {"KUBECONFIG": str(kubeconfig), "HOME": str(home)}


def run(kubeconfig: Path, home: Path, *command: str | Path) -> None:
    """Run a program. Raises SyncError with its output."""
    variables = environment(kubeconfig, home)
    done = subprocess.run(command, env=variables, capture_output=True, text=True, check=False, timeout=TIMEOUT_SECONDS)  # noqa: S603 — the tool under test
    if done.returncode:
        raise SyncError(done.stdout + done.stderr)
