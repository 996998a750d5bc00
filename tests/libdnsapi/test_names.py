"""What the library offered in each release can still be imported from where it was, and takes the same arguments."""

import inspect
import json
from collections.abc import Sequence
from importlib import import_module
from operator import attrgetter

import pytest

from tools.library_names import FILES, arguments

NAMES: dict[str, dict[str, dict[str, str]]] = {release: json.loads(file.read_text()) for release, file in FILES.items()}
Kind = inspect.Parameter


def signature(text: str) -> inspect.Signature:
    """Return the signature of arguments as Python writes them, with `...` for each default."""
    return inspect.signature(eval(f"lambda {text[1:-1]}: None"))  # noqa: S307 — from files of our own


def takes(now: str, then: str) -> bool:
    """Whether each call that was right is still right, with every argument arriving under its name."""
    new, old = signature(now), signature(then).parameters.values()
    named = [each for each in old if each.kind in (Kind.POSITIONAL_OR_KEYWORD, Kind.KEYWORD_ONLY)]
    in_order = [each.name for each in old if each.kind not in (Kind.KEYWORD_ONLY, Kind.VAR_KEYWORD)]
    unnamed = [each.name for each in old if each.kind is Kind.POSITIONAL_ONLY]
    others = ["any_other_keyword" for each in old if each.kind is Kind.VAR_KEYWORD]
    return (
        _arrive(new, in_order, [*others, *(each.name for each in named if each.kind is Kind.KEYWORD_ONLY)])
        and _arrive(new, unnamed, [each.name for each in named])
        and _arrive(new, unnamed, [each.name for each in named if each.default is Kind.empty])
    )


def _arrive(new: inspect.Signature, in_order: Sequence[str], by_name: Sequence[str]) -> bool:
    try:
        bound = new.bind(*in_order, **{name: name for name in by_name})
    except TypeError:
        return False
    return all(bound.arguments.get(name) in (None, name, (name,)) for name in (*in_order, *by_name))


@pytest.mark.parametrize(("release", "module"), [(release, module) for release in NAMES for module in NAMES[release]])
def test_names_and_arguments_stay(release: str, module: str) -> None:
    found = import_module(module)

    for name, then in NAMES[release][module].items():
        value = attrgetter(name)(found)
        assert not then or takes(arguments(value), then), f"{module}.{name}{arguments(value)} took {then}"


@pytest.mark.parametrize(
    ("then", "now", "same"),
    [
        ("(a, b=..., *, c)", "(a, b=..., d=..., *, c, e=...)", True),
        ("(a, b)", "(a, *, b)", False),
        ("(*, a, b)", "(b, a)", True),
        ("(a, b)", "(b, a)", False),
        ("(a)", "(b)", False),
        ("(a)", "(a, b)", False),
        ("(a=...)", "(a)", False),
        ("(a, b)", "(a)", False),
        ("(a, /)", "(b)", True),
        ("(*a)", "(*a, b=...)", True),
        ("(*a)", "(a)", False),
        ("(a, **b)", "(a, *, c=..., **d)", True),
        ("(a, **b)", "(a, b=...)", False),
    ],
)
def test_a_call_that_was_right_is_recognised(then: str, now: str, same: bool) -> None:
    assert takes(now, then) is same
