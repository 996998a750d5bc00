"""The core controller's process: reads the settings, assembles the controllers and runs them."""

from collections.abc import Sequence

from core_controller.settings import NAME, CoreSettings
from libdnsapi.runtime.launch import launch
from libdnsapi.runtime.manager import Manager
from libdnsapi.runtime.options import run_with

SOURCES_NAME = "dnsapi-sources"
"""The lease and field manager of a process that runs the sources alone, as their own Deployment does."""


def main(arguments: Sequence[str]) -> int:
    """Reconcile until a signal and return the exit status; exits with a usage message for a wrong option."""
    return run_with(CoreSettings, arguments, run)


def run(settings: CoreSettings) -> int:
    """Reconcile until a signal; return the exit status."""
    name = NAME if "zoneunit" in settings.enabled else SOURCES_NAME
    return launch(name, settings, lambda manager: assemble(settings, manager))


def assemble(settings: CoreSettings, manager: Manager) -> None:
    """Put the enabled controllers into the manager."""
    if "zoneunit" in settings.enabled:
        from core_controller.assembly import add_zoneunit  # noqa: PLC0415 — the sources alone need no CEL or schemas

        add_zoneunit(settings, manager)
    shared = None
    if "sources" in settings.enabled:
        from sources_controller.assembly import add_sources  # noqa: PLC0415 — core alone starts faster without them

        shared = add_sources(manager, settings)
    if "acme" in settings.enabled:
        from sources_controller.acme.assembly import add_challenges  # noqa: PLC0415 — off by default

        add_challenges(manager, shared)
