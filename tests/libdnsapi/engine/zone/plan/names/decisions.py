"""The cases in which a record set stays as it is."""

from dataclasses import replace
from datetime import timedelta
from unittest.mock import ANY

from libdnsapi.api.reasons import Reason
from libdnsapi.engine.zone.model.decisions import Delete, Keep, Put, Refuse
from tests.libdnsapi.engine.zone.plan.builders import NOW, item
from tests.libdnsapi.engine.zone.plan.cases import (
    MARKED,
    NEW,
    OLD,
    THEIRS,
    UNGUARDED,
    UNMARKED,
    WITH_ID,
    Case,
    Sent,
    with_ids,
)

ADOPTS = replace(UNMARKED, adopts=True)
ADDED = Case(with_ids(OLD, THEIRS), item=WITH_ID)
JOINED = Case(with_ids(NEW, THEIRS), [Sent(None)], UNMARKED, UNGUARDED)
WANTS_ADDED = item("www", "A", *ADDED.seen.values, facts=WITH_ID.facts)
CONFLICT = Refuse(Reason.PROVIDER_CONFLICT, ANY)
STAYS = {
    "absent": (Case(None, item=UNMARKED), Put(NEW)),
    "absent, and must be adopted": (Case(None, item=ADOPTS), Refuse(Reason.EXTERNAL_RESOURCE_NOT_FOUND, ANY)),
    "absent after its adoption": (Case(None, item=replace(MARKED, adopts=True)), Put(NEW)),
    "ours and equal": (Case(NEW), Keep(NEW)),
    "ours and different": (Case(OLD), Put(NEW)),
    "ours, and our write was undone": (Case(OLD, [Sent(age=600)]), Put(NEW, again=True)),
    "ours, and it was undone again": (Case(OLD, is_repeat=True), replace(CONFLICT, until=NOW + timedelta(minutes=1))),
    "ours with theirs, equal": (replace(ADDED, item=WANTS_ADDED), Keep(ADDED.seen)),
    "ours with theirs, different": (ADDED, CONFLICT),
    "theirs with ours": (JOINED, Delete(JOINED.seen, with_ids(NEW))),
    "theirs": (Case(NEW, item=UNMARKED), replace(CONFLICT, drops_mark=True, adoptable=ANY)),
    "theirs, adopted": (Case(NEW, item=ADOPTS), Keep(NEW)),
    "theirs, overwritten": (
        Case(THEIRS, item=replace(ADOPTS, overwrites=True)),
        Put(NEW, overwrites="A (TTL 300, 198.51.100.9)"),
    ),
}
