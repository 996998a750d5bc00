"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.gather.stores import (
    BY_CLASS,
    BY_DELETING,
    BY_DOMAIN,
    BY_IDENTITY,
    BY_NAMESPACE,
    BY_PROVIDER_ZONE,
    BY_UNIT,
    DELETING,
    SLICE_INDEXES,
    UNIT_INDEXES,
    Claim,
    Claims,
    Stores,
    claim_of,
)

__all__ = [
    "BY_CLASS",
    "BY_DELETING",
    "BY_DOMAIN",
    "BY_IDENTITY",
    "BY_NAMESPACE",
    "BY_PROVIDER_ZONE",
    "BY_UNIT",
    "DELETING",
    "SLICE_INDEXES",
    "UNIT_INDEXES",
    "Claim",
    "Claims",
    "Stores",
    "claim_of",
]
