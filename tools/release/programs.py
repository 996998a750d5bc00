"""Runs the programs that a release needs."""

import hashlib
import os
import shlex
import shutil
import subprocess
import sys

from tools.generated import ROOT
from tools.release.inputs import ReleaseError


def run(*command: str, typed: str = "") -> str:
    """Show a command, run it and return its output. Its errors go to the terminal. Raises ReleaseError."""
    sys.stderr.write(f"{shlex.join(command)}\n")
    done = subprocess.run(command, cwd=ROOT, input=typed.encode(), stdout=subprocess.PIPE, check=False)  # noqa: S603 — composed here
    output = done.stdout.decode()
    if done.returncode != 0:
        sys.stderr.write(output)
        raise ReleaseError(f"this command failed: {shlex.join(command)}")
    return output


def find_program(name: str) -> str:
    """Return a program of the PATH, or of the variable that has its name in capitals. Raises ReleaseError."""
    found = shutil.which(os.environ.get(name.upper()) or name)
    if found is None:
        raise ReleaseError(f"this step needs {name}. Install it, or name it in the variable {name.upper()}")
    return found


def read_digest(reference: str) -> str:
    """Return the digest of an image or a chart. skopeo's reference begins with `docker://` or `oci:`."""
    manifest = run(find_program("skopeo"), "inspect", "--raw", reference)
    return f"sha256:{hashlib.sha256(manifest.encode()).hexdigest()}"
