"""Keeps the names that earlier releases offered in this module importable."""

from libdnsapi.engine._zone.plan.zone.provider_zone import (
    CreateZone,
    ForgetZone,
    GetZone,
    ListZones,
    Managed,
    Read,
    Refused,
    Step,
    StoreReference,
    TakeZone,
    Write,
    next_reference,
    recreation_token,
    zone_step,
)

__all__ = [
    "CreateZone",
    "ForgetZone",
    "GetZone",
    "ListZones",
    "Managed",
    "Read",
    "Refused",
    "Step",
    "StoreReference",
    "TakeZone",
    "Write",
    "next_reference",
    "recreation_token",
    "zone_step",
]
