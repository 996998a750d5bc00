"""Leaves further seeds, providers and versions of a test to `make test-all`.

pyproject.toml loads this as a plugin of pytest, so that no whole test can leave `.ci/run` unnoticed.
"""

from collections.abc import Generator, Iterable

import pytest


def repeated(values: Iterable[object], *, first: Iterable[object] | None = None) -> list[object]:
    """Return the values as parameters. `.ci/run` takes those in `first`, by default the first of all."""
    every = list(values)
    chosen = every[:1] if first is None else list(first)
    assert all(value in every for value in chosen), f"not all of these are parameters: {chosen}"
    return [value if value in chosen else pytest.param(value, marks=pytest.mark.repetition) for value in every]


@pytest.hookimpl(wrapper=True)
def pytest_pycollect_makeitem(collector: pytest.Collector, name: str) -> Generator[None, object, object]:
    """Check each test with all its parameters, before the command line selects some."""
    made = yield
    if not isinstance(made, list):
        return made
    _keep_sample(made)
    if mistake := _find_mistake(made):
        pytest.fail(f"{collector.nodeid}::{name} {mistake}", pytrace=False)
    return made


def _keep_sample(parameters: list[pytest.Item]) -> None:
    """Leave as many parameters in `.ci/run` as the marker `sample` says, evenly spread. The others are repetitions."""
    sample = parameters[0].get_closest_marker("sample") if parameters else None
    if sample is None:
        return
    (size,) = sample.args
    candidates = [parameter for parameter in parameters if not parameter.get_closest_marker("repetition")]
    kept = {step * len(candidates) // size for step in range(size)}
    for position, parameter in enumerate(candidates):
        if position not in kept:
            parameter.add_marker(pytest.mark.repetition)


def _find_mistake(parameters: list[pytest.Item]) -> str | None:
    nightly = [parameter.get_closest_marker("nightly") for parameter in parameters]
    if any(nightly):
        if not all(mark and len(mark.args) == 1 and mark.args[0] for mark in nightly):
            return 'is nightly without a reason. Give the whole test the marker `nightly("reason")`.'
        return None
    if parameters and all(parameter.get_closest_marker("repetition") for parameter in parameters):
        return "repeats no test that `.ci/run` runs. Remove the marker `repetition` from at least one parameter."
    return None
