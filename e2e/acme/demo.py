"""`make demo-certificate`: examples/certificates on a fresh stack, with Pebble as the CA."""

import sys
from pathlib import Path

import typer

from e2e.acme import objects, real
from e2e.acme.site import Site, prepared
from e2e.stack import Stack, up, values
from e2e.stack.__main__ import EXPECTED_ERRORS
from e2e.stack.demo import Say
from e2e.stack.layout import ROOT
from e2e.stack.tables import print_hints
from e2e.toolchain import endings

_HINTS = ["kubectl -n team-a get secret wildcard-tls", f"kubectl dns history _acme-challenge.team-a.{objects.DOMAIN}"]


def run(site: Site, say: Say) -> None:
    """Issue the example's Certificate, then ask for the same names in another namespace. Raises DeadlineError."""
    (wanted,) = objects.example("Certificate")
    names = wanted["spec"]["dnsNames"]
    say(f"\nteam-a asks for {' and '.join(names)}")
    site.cert_manager.request(wanted)
    site.await_issued(wanted)
    site.await_clean(names[0])
    for change in (change for batch in site.stack.emulator.log() for change in batch.changes):
        say(f"  Route 53: {change.action} {change.record_set.name} TXT {' '.join(change.record_set.values)}")
    say(f"  Pebble issued the certificate. It is in the Secret {wanted['spec']['secretName']}, and no token is left.")

    say("\nteam-b asks for the same names")
    copy = objects.certificate("team-b", site.issuer, *names)
    site.cert_manager.request(copy)
    say(f"  Refused: {site.await_reason(copy, objects.DENIED).partition(objects.DENIED)[2]}")
    site.cert_manager.withdraw(copy)


def main(directory: Path = ROOT / ".local" / "demo-certificate", *, keep: bool = False) -> None:
    """Run the demo. With CERT_MANAGER and CERT_MANAGER_CRDS, it uses cert-manager's real controller."""
    directory = directory.absolute()
    Stack.down(directory)
    try:
        stack = up(directory, print, chosen=None)
        with prepared(stack, stack.emulator.dns_port) as site:
            print(values.changes(values.read(directory / "values.json")))
            print(f"Pebble on {site.pebble.url}; cert-manager: {real.program() or 'its requests are played'}")
            run(site, print)
        if keep:
            print_hints(site.stack, _HINTS)
    except EXPECTED_ERRORS as error:
        sys.exit(f"error: {error}\nThe logs are in {directory / 'logs'}.")
    finally:
        if not keep:
            Stack.down(directory)


if __name__ == "__main__":
    endings.make_orderly()
    typer.run(main)
