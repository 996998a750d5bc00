"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.plan.cleanup import (
    DELETE,
    clean_up,
    deletes_zones,
    needs_provider,
    retains_everything,
    waits_for_claims,
)

__all__ = ["DELETE", "clean_up", "deletes_zones", "needs_provider", "retains_everything", "waits_for_claims"]
