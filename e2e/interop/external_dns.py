"""A real ExternalDNS, which gets nothing but the addresses of the local stack and its dummy credentials."""

import os
import subprocess
from pathlib import Path
from shutil import which

from e2e.nameservers.server import HOST
from e2e.stack.layout import DUMMY_CREDENTIALS
from e2e.stack.stack import endpoints
from e2e.switch.installation import Installation
from e2e.switch.zones import CloudflareZone, Route53Zone
from e2e.toolchain.ports import free_ports


def run_once(installation: Installation, kubeconfig: Path, *flags: str, check: bool = True) -> str:
    """Run one synchronization of the binary that EXTERNAL_DNS names, and return its log. `check` allows no error."""
    binary = which(os.environ.get("EXTERNAL_DNS", ""))
    assert binary is not None, "name the binary of ExternalDNS: make interop EXTERNAL_DNS=PATH"
    local = ["--once", f"--kubeconfig={kubeconfig}", f"--metrics-address={HOST}:{free_ports(1)[0]}"]
    done = subprocess.run(  # noqa: S603 — the user's own binary
        [binary, *installation.arguments(*flags), *local],
        env=_environment(installation),
        capture_output=True,
        text=True,
        check=False,
        timeout=300,
    )
    if check:
        assert done.returncode == 0, done.stderr
        assert "level=error" not in done.stderr, done.stderr
    return done.stderr


def _environment(installation: Installation) -> dict[str, str]:
    variables = dict.fromkeys(("AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE"), os.devnull)
    variables |= {"AWS_EC2_METADATA_DISABLED": "true", **installation.credentials}
    match installation.zone:
        case Route53Zone(emulator=emulator):
            return variables | DUMMY_CREDENTIALS | dict(endpoints(emulator.http))
        case CloudflareZone(emulator=remote):
            return variables | {"CLOUDFLARE_BASE_URL": f"{remote.api}/"}
        case _:
            return variables
