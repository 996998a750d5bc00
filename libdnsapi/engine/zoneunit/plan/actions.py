"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.model.actions import (
    Action,
    ChangeNetwork,
    ChangeTags,
    CreateProviderZone,
    DeleteProviderZone,
    Notice,
    Plan,
    ReadAgain,
    Release,
    StatusPlan,
    SubmitChanges,
    Waiting,
    ZoneOutcome,
)

__all__ = [
    "Action",
    "ChangeNetwork",
    "ChangeTags",
    "CreateProviderZone",
    "DeleteProviderZone",
    "Notice",
    "Plan",
    "ReadAgain",
    "Release",
    "StatusPlan",
    "SubmitChanges",
    "Waiting",
    "ZoneOutcome",
]
