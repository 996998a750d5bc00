"""`python -m e2e.kind [pytest's arguments]`: both journeys, the first with the pinned Helm, then with the oldest."""

import sys
from dataclasses import replace

from e2e import foreign
from e2e.emulators.client import LaunchError
from e2e.kind import emulator, journeys
from e2e.kind.cluster import Kind, KindError
from e2e.polling import DeadlineError
from e2e.releases import HistoryMissingError
from e2e.stack.demo import DemoError
from e2e.stack.layout import ROOT
from e2e.toolchain.helm import find_helm, find_oldest_helm
from e2e.toolchain.progress import ProgramError

EXPECTED = (DeadlineError, DemoError, HistoryMissingError, KindError, LaunchError, ProgramError)


def run(arguments: list[str]) -> None:
    """Run both journeys, and describe the cluster if one fails."""
    kind, oldest = Kind(ROOT / ".local" / "kind", find_helm()), find_oldest_helm()
    kind.connect()
    foreign.fetch_definitions()
    with emulator.running(kind.folder, kind.gateway()) as route53:
        try:
            journeys.install_anew(kind, route53, arguments)
            journeys.upgrade_last_release(replace(kind, helm=oldest), route53)
        except Exception:
            kind.describe()
            raise


def main(arguments: list[str]) -> int:
    """Return the exit status; errors that a person can act on are printed without a traceback."""
    try:
        run(arguments)
    except EXPECTED as error:
        print(f"error: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
