"""Tracks names that an object lost without a change by its owner. Their records stay for the grace time.

These are names that came from earlier settings of the controller, and names that came from listeners.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.sources.objects.endpoints import (
    LEFT_OUT_BY_FILTER,
    HostKey,
    SourceEndpoint,
    SourceEvaluation,
    SourceKey,
    WithheldCause,
)

OF_OTHER_SETTINGS = WithheldCause(
    LEFT_OUT_BY_FILTER,
    "the sources' settings changed, and the object no longer produces this name; check their filters and template",
)
OF_LISTENERS = WithheldCause("NameNotServed", "no listener that serves the route has this name any more")

Published = Callable[[SourceKey], Mapping[HostKey, str]]
"""The host names of an object's RecordSets, each with the hash of the settings that decided about it."""


class LostNames:
    """The names that objects lost; used from one event loop."""

    def __init__(self, naming: str) -> None:
        """Start empty. `naming` is the hash of the settings that decide about names."""
        self._naming = naming
        self._lost: dict[SourceKey, dict[str, WithheldCause]] = {}

    def with_lost(
        self, evaluation: SourceEvaluation, before: SourceEvaluation | None, published: Published
    ) -> SourceEvaluation:
        """Return an evaluation that also requests the object's lost names. `published` returns its published names."""
        key = evaluation.source
        if _keeps_all(evaluation):
            return evaluation

        # The settings change only with a restart, so only the first usable evaluation can lose names to them.
        is_first = before is None or _keeps_all(before)
        borrows_names = before is not None and before.borrows_names and evaluation.borrows_names
        lost_before = self._lost.pop(key, {})
        if not (is_first or borrows_names or lost_before):
            return evaluation

        asked = {endpoint.name for endpoint in (*evaluation.endpoints, *evaluation.withheld)}
        lost = {}
        for host, naming in published(key).items():
            name = host.hostname
            if name in asked:
                continue
            if is_first and naming != self._naming:
                lost[name] = OF_OTHER_SETTINGS
            elif name in lost_before:
                lost[name] = lost_before[name]
            elif borrows_names:
                lost[name] = OF_LISTENERS
            # The object's owner has removed any other name, so it gets no grace time.
        if not lost:
            return evaluation

        self._lost[key] = lost
        withheld = [SourceEndpoint(name, RecordType.CNAME, (), key, withheld=lost[name]) for name in sorted(lost)]
        return replace(evaluation, withheld=(*evaluation.withheld, *withheld))

    def forget(self, key: SourceKey) -> None:
        """Forget an object that is gone."""
        self._lost.pop(key, None)


def _keeps_all(evaluation: SourceEvaluation) -> bool:
    """Return True if an object keeps all its published records."""
    return evaluation.hold is not None and not evaluation.hold.lost_names
