"""Lowers thresholds, so that a story's few RecordSets are treated like thousands."""

from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

from core_controller import watches
from core_controller.zoneunit import apply, reconciler
from core_controller.zoneunit.pacing import collector, dirty_names, edits
from libdnsapi.engine.zone.memory import floods
from libdnsapi.engine.zone.observe import floods as observed_floods
from libdnsapi.engine.zone.plan.sending import pacing
from libdnsapi.runtime import lines
from sources_controller.records.bulks import Bulks


@contextmanager
def small_bulks() -> Iterator[None]:
    """The second change in a row is collected, a pass has three names, and it can end after each finalizer."""
    with (
        patch.multiple(watches, LONG_SERIES=1, ONE_OBJECT=1),
        patch.multiple(collector, AT_ONCE=1, ONE_OBJECT=1, LONG_SERIES=1, FULL_TURN=2),
        patch.multiple(dirty_names, AT_ONCE=1),
        patch.multiple(pacing, SMALL=1),
        patch.multiple(floods, SMALL=1, FLOOD=1),
        patch.multiple(observed_floods, SMALL=1, VERIFIED_TOGETHER=3),
        patch.multiple(lines, FLOOD=1),
        patch.multiple(edits, AT_ONCE=1),
        patch.multiple(reconciler, NAMES_A_PASS=3),
        patch.multiple(apply, FINALIZERS_IN_A_ROW=1),
        patch.object(Bulks, "has_backlog", lambda _: True),
    ):
        yield
