"""Scenarios and probes in one form, and what became of each."""

import inspect
import traceback
from collections.abc import Awaitable, Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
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
    is_needed: bool = False
    notes: list[str] = field(default_factory=list)
    """What it has found out."""


@dataclass(frozen=True, slots=True)
class Result:
    """`detail` may still contain ids."""

    title: str
    outcome: Outcome
    detail: str = ""
    notes: tuple[str, ...] = ()


async def result_of(check: Check, fence: Fence) -> Result:
    """Run a check. Of an error that is not ours only the class is kept, because its text may hold anything."""
    try:
        difference = await check.work(fence)
    except (Exception, pytest.fail.Exception) as error:
        is_ours = isinstance(error, AssertionError | ServiceError | OutsideError | pytest.fail.Exception)
        frames = traceback.extract_tb(error.__traceback__)
        places = " > ".join(f"{Path(frame.filename).name}:{frame.lineno}" for frame in frames[2:][-3:])
        return Result(check.title, Outcome.FAILED, f"{type(error).__name__} at {places}: {error if is_ours else ''}")
    return Result(check.title, Outcome.DIFFERED if difference else Outcome.PASSED, difference, tuple(check.notes))


def probes(package: ProviderPackage, own: Sequence[Probe], identity: Identity) -> Iterator[Check]:
    """Yield a provider's probes."""

    async def work(probe: Probe, notes: list[str], fence: Fence) -> str:
        zone = ProbeZone(replace(fence, waits=True), package.controller.dialect, identity)
        seen = await probe.run(zone)
        notes += zone.notes
        return "" if seen == probe.expected else f"assumed: {probe.expected}; seen: {seen}"

    for probe in own:
        notes: list[str] = []
        yield Check(f"probe: {probe.assumption}", partial(work, probe, notes), probe.is_needed, notes)


def scenarios(package: ProviderPackage, types: Sequence[str] = ()) -> Iterator[Check]:
    """Yield each scenario of the conformance suite, once for each of its parameters. Default types: all declared."""
    dialect = without_zones(package.controller.dialect)
    types = types or conformance.declared_types(package.provider_file)

    async def work(group: type, name: str, arguments: dict[str, Any], fence: Fence) -> str:
        # Only these scenarios wait in real time. In all others the engine's clock jumps.
        service = replace(fence, waits=group is conformance.TestTraits)
        keeps_ttl = not dialect.traits.adjusts_ttl  # a probe reports what it does
        setup = conformance.ProviderSetup(dialect, service, fence.domain, types=types, keeps_ttl=keeps_ttl)
        await getattr(group(), name)(setup, **arguments)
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
