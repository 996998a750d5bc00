"""Writes a time of a model as the API server has it."""

from datetime import UTC, datetime


def spell_time(time: datetime) -> str:
    """Return a text such as 2026-01-01T10:00:00Z. It has a fraction of a second only if the time has one."""
    return time.astimezone(UTC).isoformat().replace("+00:00", "Z")


def spell_seconds(time: datetime) -> str:
    """Return a time in whole seconds."""
    return spell_time(time.replace(microsecond=0))
