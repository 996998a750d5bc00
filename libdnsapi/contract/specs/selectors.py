"""Checks label selectors by the rules of Kubernetes (Kubernetes documentation, "Labels and Selectors")."""

from collections.abc import Iterator

from libdnsapi.api.kubernetes.selectors import (
    LabelSelector,
    LabelSelectorRequirement,
    label_key_problem,
    label_value_problem,
)
from libdnsapi.dns.problems import Problem


def selector_problems(path: str, selector: LabelSelector) -> Iterator[Problem]:
    """Yield the problems of a selector's keys, values and expressions. An empty selector is valid."""
    for key, value in selector.match_labels.items():
        if wrong := label_key_problem(key):
            yield Problem(f"{path}.matchLabels[{key}]", wrong)
        if wrong := label_value_problem(value):
            yield Problem(f"{path}.matchLabels[{key}]", wrong)
    for position, requirement in enumerate(selector.match_expressions):
        yield from _requirement_problems(f"{path}.matchExpressions[{position}]", requirement)


def _requirement_problems(path: str, requirement: LabelSelectorRequirement) -> Iterator[Problem]:
    if wrong := label_key_problem(requirement.key):
        yield Problem(f"{path}.key", wrong)
    takes_values = requirement.operator in {"In", "NotIn"}
    if takes_values and not requirement.values:
        yield Problem(f"{path}.values", f"must not be empty with operator {requirement.operator}")
    if not takes_values and requirement.values:
        yield Problem(f"{path}.values", f"must be empty with operator {requirement.operator}")
    for position, value in enumerate(requirement.values):
        if wrong := label_value_problem(value):
            yield Problem(f"{path}.values[{position}]", wrong)
