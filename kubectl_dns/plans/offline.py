"""Checking changes without a cluster: for pull requests that get no credentials."""

import re
from collections.abc import Mapping
from typing import Any

from kubectl_dns.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.plans.manifests import Key, Manifests
from kubectl_dns.validation import checked, misread, modelled, new_value_problem
from libdnsapi.api.dns.zone import ZoneSpec

_OBJECT_NAME = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*")


def compared(new: Manifests, old: Manifests) -> list[PlannedChange]:
    """Compare manifests with older ones, and check what needs no cluster."""
    changes = []
    for key, document in new.objects.items():
        before = old.objects.get(key, {}).get("spec")
        action = (
            PlannedAction.NONE
            if before == document["spec"]
            else PlannedAction.CHANGE
            if before
            else PlannedAction.CREATE
        )
        change = PlannedChange(action, key, before, document["spec"])
        problem = _problem(key, document, before)
        changes.append(change.refused(problem) if problem else change)
    gone = (key for key in old.objects if key not in new.objects)
    return [*changes, *(PlannedChange(PlannedAction.DELETE, key, old.objects[key]["spec"]) for key in gone)]


def _problem(key: Key, document: Mapping[str, Any], before: Mapping[str, Any] | None) -> str:
    spec = document["spec"]
    for field, name in zip(("namespace", "name"), key[1:], strict=True):
        if not isinstance(document["metadata"][field], str):
            return f"metadata.{field}: must be a text; write numbers and words such as `no` in quotes"
        if not _OBJECT_NAME.fullmatch(name):
            return f"metadata.{field}: only lower case letters, digits, dots and hyphens are allowed"
    if key[0] == "ZoneClass":
        return ""
    try:
        read = checked(spec) if key[0] == "RecordSet" else modelled(ZoneSpec, spec)
        return next(misread(spec, read.to_json()), "") or new_value_problem(spec, before)
    except ValueError as error:
        return str(error)
