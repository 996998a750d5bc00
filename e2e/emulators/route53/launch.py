"""The emulator as a process of its own."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from e2e.emulators.client import launched
from e2e.emulators.route53.profiles import QUICK
from e2e.emulators.route53.remote import Remote


@contextmanager
def emulator(
    directory: Path, *, account_id: str = "123456789012", port: int = 0, dns_port: int = 0, profile: str = QUICK
) -> Iterator[Remote]:
    """Run an emulator; its port file and log go into `directory`. Raises LaunchError."""
    options = ["--port", str(port), "--dns-port", str(dns_port), "--account-id", account_id, "--profile", profile]
    with launched("route53", directory, *options) as addresses:
        yield Remote(addresses["http"], addresses["dns"])
