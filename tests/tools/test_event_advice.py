"""Every reason that the code can give an Event or a pipeline has its line in the documentation, and no other has."""

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

from libdnsapi.api.advice.reasons import Advice
from libdnsapi.api.advice.sources import SOURCES
from libdnsapi.api.reasons import WarningReason
from libdnsapi.sources.forecast.hosts import UNREAD_INPUT
from libdnsapi.sources.pipelines import status
from route53_controller.dialect import Route53Dialect
from tools.event_advice import PIPELINES, ROUTE53, WARNINGS

ROOT = Path(__file__).parents[2]
REASON_AT = {
    "SourceFinding": 0,
    "WithheldCause": 0,
    "SourceHold": 0,
    "Notice": 2,
    "zone_notice": 1,
    "Event": 2,
    "tell": 1,
    "refuse": 2,
    "_for_all": 1,
    "_still_in_use": 0,
    "warn": 1,
}
"""The position of the reason in a call, by the name of what is called."""
DELETED = "PipelineDeleted"
WORDS = Route53Dialect.words
"""Reasons of a provider's own Events begin with its name: here with Route 53's."""


def trees(package: str) -> list[ast.Module]:
    return [ast.parse(file.read_text()) for file in sorted((ROOT / package).rglob("*.py"))]


def constants(modules: list[ast.Module]) -> dict[str, str]:
    """Return the module-level texts by name."""
    return {
        target.id: node.value.value
        for module in modules
        for node in module.body
        if isinstance(node, ast.Assign) and isinstance(node.value, ast.Constant) and isinstance(node.value.value, str)
        for target in node.targets
        if isinstance(target, ast.Name)
    }


def reasons(*packages: str) -> Iterator[str]:
    """Yield what stands where a reason stands, as far as it is a text or the name of one."""
    modules = [module for package in packages for module in trees(package)]
    named = constants(modules)
    for node in (one for module in modules for one in ast.walk(module) if isinstance(one, ast.Call)):
        called = node.func.attr if isinstance(node.func, ast.Attribute) else getattr(node.func, "id", "")
        at = REASON_AT.get(called)
        if at is None or len(node.args) <= at:
            continue
        argument = node.args[at]
        if isinstance(argument, ast.Constant) and isinstance(argument.value, str) and argument.value[:1].isupper():
            yield argument.value
        if isinstance(argument, ast.Name) and argument.id in named:
            yield named[argument.id]
        if isinstance(argument, ast.JoinedStr) and isinstance(argument.values[-1], ast.Constant):
            yield f"{WORDS.event}{argument.values[-1].value}"
        if isinstance(argument, ast.Call) and getattr(argument.func, "attr", "") == "zone_event":
            yield WORDS.zone_event(ast.literal_eval(argument.args[0]))


def test_every_reason_of_the_sources_is_explained() -> None:
    """One is in no Event: only a command can lack the right to read an object."""
    found = {*reasons("sources_controller", "libdnsapi/sources"), DELETED, WarningReason.WEBHOOK_UNREACHABLE}
    assert found == {*SOURCES, UNREAD_INPUT}


@pytest.mark.slow
def test_every_notice_of_a_provider_controller_is_explained() -> None:
    assert set(reasons("libdnsapi/engine")) == set(ROUTE53)


def test_every_warning_is_explained() -> None:
    assert set(WARNINGS) == set(WarningReason)


def test_every_reason_of_a_pipeline_is_explained() -> None:
    assert set(PIPELINES) == {
        status.PROVIDER_INITIALIZED,
        status.ZONE_NOT_FOUND,
        status.AUTH_FAILED,
        status.INVALID_SPEC,
        status.WEBHOOK_UNREACHABLE,
    }


@pytest.mark.parametrize(
    "table", [PIPELINES, ROUTE53, SOURCES, WARNINGS], ids=["pipelines", "route53", "sources", "warnings"]
)
def test_each_line_says_what_happened_and_what_to_do(table: dict[str, Advice]) -> None:
    assert all(advice.meaning.endswith(".") and advice.action.endswith(".") for advice in table.values())
