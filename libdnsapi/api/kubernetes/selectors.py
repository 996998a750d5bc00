"""Labels and their selectors. They work as in Kubernetes (its documentation, "Labels and Selectors")."""

import re
from collections.abc import Mapping
from typing import Literal

from pydantic import ConfigDict, Field

from libdnsapi.api.kubernetes.schema import rule, validations
from libdnsapi.api.meta import WireModel, is_object_name

_LABEL_TEXT = re.compile(r"[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?")
LABEL_MAX_LENGTH = 63


class LabelSelectorRequirement(WireModel):
    """One expression of a label selector."""

    model_config = ConfigDict(
        json_schema_extra=validations(
            rule(
                "(self.operator in ['In', 'NotIn']) == (has(self.values) && size(self.values) > 0)",
                "In and NotIn need values, Exists and DoesNotExist take none",
                "values",
            )
        )
    )

    key: str = Field(max_length=317)
    """The label key that the expression applies to."""
    operator: Literal["In", "NotIn", "Exists", "DoesNotExist"]
    """In, NotIn, Exists or DoesNotExist."""
    values: tuple[str, ...] = Field(default=(), max_length=100)
    """The values for In and NotIn; empty for Exists and DoesNotExist."""

    def matches(self, labels: Mapping[str, str]) -> bool:
        """Return True if the labels match this expression. As in Kubernetes, NotIn matches an absent key."""
        match self.operator:
            case "In":
                return self.key in labels and labels[self.key] in self.values
            case "NotIn":
                return self.key not in labels or labels[self.key] not in self.values
            case "Exists":
                return self.key in labels
            case "DoesNotExist":
                return self.key not in labels


class LabelSelector(WireModel):
    """All of matchLabels and all of matchExpressions must hold; an empty selector matches everything."""

    match_labels: dict[str, str] = Field(default_factory=dict, json_schema_extra={"maxProperties": 100})
    """Labels that must be present with exactly these values."""
    match_expressions: tuple[LabelSelectorRequirement, ...] = Field(default=(), max_length=100)
    """Expressions that must all hold."""

    @property
    def is_empty(self) -> bool:
        """True if the selector has no requirements."""
        return not self.match_labels and not self.match_expressions

    def matches(self, labels: Mapping[str, str]) -> bool:
        """Return True if the labels match the whole selector."""
        return all(labels.get(k) == v for k, v in self.match_labels.items()) and all(
            requirement.matches(labels) for requirement in self.match_expressions
        )


def label_key_problem(key: str) -> str | None:
    """Return why no label can have this key, or None."""
    prefix, slash, name = key.rpartition("/")
    if (slash and not is_object_name(prefix)) or len(name) > LABEL_MAX_LENGTH or not _LABEL_TEXT.fullmatch(name):
        return f'"{key}" is not a label key: write name or domain/name, such as appthrust.io/tenant'
    return None


def label_value_problem(value: str) -> str | None:
    """Return why no label can have this value, or None."""
    if value and (len(value) > LABEL_MAX_LENGTH or not _LABEL_TEXT.fullmatch(value)):
        return f'"{value}" is not a label value: at most 63 letters, digits, "-", "_" and "."'
    return None
