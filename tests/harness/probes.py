"""A check of the probes with which `make live` asks a provider."""

from importlib import import_module
from pathlib import Path

from e2e.live.checks import Outcome, probes
from e2e.live.fence import Fence, new_label
from e2e.live.run import Run
from e2e.live.target import connected
from tools.providers.package import PACKAGES

PACKAGE = {package.row.name: package for package in PACKAGES}


async def check_probes(provider: str, folder: Path) -> None:
    own, package = import_module(f"e2e.live.providers.{provider}"), PACKAGE[provider]
    async with own.emulated(folder) as target, connected(package, target) as found:
        run = Run(Fence(found.service, found.zone, new_label()), package.controller.dialect)
        await run.perform(list(probes(package, own.PROBES, found.identity)))
    assert [result for result in run.results if result.outcome is not Outcome.PASSED] == []
    assert (len(run.results), run.is_clean) == (len(own.PROBES), True)
