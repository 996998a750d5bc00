"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.plan.zone.acceptance import (
    ACCOUNT_DIGITS,
    Acceptance,
    AcceptanceCheck,
    Extent,
    accept,
    account_digest,
    adopted_zone_id,
    in_scope,
    own_account,
)

__all__ = [
    "ACCOUNT_DIGITS",
    "Acceptance",
    "AcceptanceCheck",
    "Extent",
    "accept",
    "account_digest",
    "adopted_zone_id",
    "in_scope",
    "own_account",
]
