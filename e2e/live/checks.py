"""Scenarios and probes in one form, and what became of each."""

import inspect
import traceback
from collections.abc import Awaitable, Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import partial
from itertools import product
from pathlib import Path
from typing import Any

import pytest

from e2e.live.fence import Fence, OutsideError, without_zones
from e2e.live.probes import Probe, ProbeZone
from libdnsapi.api.dns.identity import Identity
from libdnsapi.engine.errors import ServiceError
from libdnsapi.testing import conformance
from tools.providers.package import ProviderPackage


class Outcome(StrEnum):
    """The result of a check."""

    PASSED = "passed"
    DIFFERED = "differed"
    FAILED = "failed"


@dataclass(frozen=True, slots=True)
class Check:
    """`work` returns how the provider differs from what was expected, or ""."""

    title: str
    work: Callable[[Fence], Awaitable[str]]


@dataclass(frozen=True, slots=True)
class Result:
    """`detail` may still contain ids."""

    title: str
    outcome: Outcome
    detail: str = ""


async def result_of(check: Check, fence: Fence) -> Result:
    """Run a check. Of an error that is not ours only the class is kept, because its text may hold anything."""
    try:
        difference = await check.work(fence)
    except (Exception, pytest.fail.Exception) as error:
        is_ours = isinstance(error, AssertionError | ServiceError | OutsideError | pytest.fail.Exception)
        frames = traceback.extract_tb(error.__traceback__)
        places = " > ".join(f"{Path(frame.filename).name}:{frame.lineno}" for frame in frames[2:][-3:])
        return Result(check.title, Outcome.FAILED, f"{type(error).__name__} at {places}: {error if is_ours else ''}")
    return Result(check.title, Outcome.DIFFERED if difference else Outcome.PASSED, difference)


def probes(package: ProviderPackage, own: Sequence[Probe], identity: Identity) -> Iterator[Check]:
    """Yield a provider's probes."""

    async def work(probe: Probe, fence: Fence) -> str:
        seen = await probe.run(ProbeZone(replace(fence, waits=True), package.controller.dialect, identity))
        return "" if seen == probe.expected else f"assumed: {probe.expected}; seen: {seen}"

    return (Check(f"probe: {probe.assumption}", partial(work, probe)) for probe in own)


def scenarios(package: ProviderPackage) -> Iterator[Check]:
    """Yield each scenario of the conformance suite, once for each of its parameters."""
    dialect, types = without_zones(package.controller.dialect), conformance.declared_types(package.provider_file)

    async def work(group: type, name: str, arguments: dict[str, Any], fence: Fence) -> str:
        # Only these scenarios wait in real time. In all others the engine's clock jumps.
        service = replace(fence, waits=group is conformance.TestTraits)
        await getattr(group(), name)(
            conformance.ProviderSetup(dialect, service, fence.domain, types=types), **arguments
        )
        return ""

    for group in (getattr(conformance, name) for name in conformance.__all__ if name.startswith("Test")):
        for name, method in inspect.getmembers(group, inspect.iscoroutinefunction):
            for words, arguments in _parameters(method) if name.startswith("test_") else ():
                title = f"scenario: {name.removeprefix('test_').replace('_', ' ')}{f' ({words})' if words else ''}"
                yield Check(title, partial(work, group, name, arguments))


def _parameters(method: object) -> Iterator[tuple[str, dict[str, Any]]]:
    choices = []
    for mark in getattr(method, "pytestmark", ()):
        (name, values), ids = mark.args, mark.kwargs.get("ids")
        words = ids if isinstance(ids, list) else map(str, values)
        choices.append([(word, name, value) for word, value in zip(words, values, strict=True)])
    for chosen in product(*choices):
        yield ", ".join(word for word, _, _ in chosen), {name: value for _, name, value in chosen}
