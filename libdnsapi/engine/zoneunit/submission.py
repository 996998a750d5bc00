"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.apply.rejections import STALE_LIMIT
from libdnsapi.engine._zone.apply.submission import LATEST, MAX_DENIALS, MAX_REFUSALS, SHORTEST, Batch, Submission

__all__ = ["LATEST", "MAX_DENIALS", "MAX_REFUSALS", "SHORTEST", "STALE_LIMIT", "Batch", "Submission"]
