"""Finds groups that have only standbys: members that are meant to get no traffic while another one works. Pure."""

from collections.abc import Iterable
from typing import cast

from libdnsapi.engine.adapter import Dialect, HasStandbys, RecordSet


def standby_advice(type_: str, record_sets: Iterable[RecordSet], dialect: Dialect) -> str:
    """Return a warning if the members of this type among a name's record sets are all standbys, otherwise ""."""
    members = [each for each in record_sets if each.key.type == type_ and each.key.set_identifier]
    if not members or not hasattr(dialect, "only_standbys"):
        return ""
    return cast("HasStandbys", dialect).only_standbys(members)
