"""Reconciles one source object: evaluates it, times its holds and queues its host names."""

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial
from itertools import takewhile
from typing import Any

import structlog

from libdnsapi.api.meta import ObjectKey
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import UndecodableError
from libdnsapi.runtime.reconciler import Result
from libdnsapi.sources.objects.adapters import Adapter
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import (
    UNREADABLE,
    HostKey,
    MissingValue,
    SourceEvaluation,
    SourceHold,
    SourceKey,
)
from libdnsapi.sources.objects.evaluations import Evaluations
from libdnsapi.sources.objects.readings import DEFAULT, Reading
from libdnsapi.sources.objects.target_from import UNRESOLVED
from sources_controller.objects.grace import End, Grace
from sources_controller.objects.long_work import LongWork
from sources_controller.objects.lost_names import LostNames, Published
from sources_controller.objects.shares import Shares
from sources_controller.remarks import Remarks

WITHDRAWAL_DELAY = timedelta(seconds=1)
"""How long the names of a deleted object wait. The news that its whole kind was removed may arrive later."""

FAULT = SourceHold("EvaluationFailed", "the object could not be evaluated; published records are kept", quiet=True)

_WITHOUT_MEMBERS = ("NodesWithoutAddress", "PodsWithoutAddress")
"""These holds have no `lack`, but they too leave a Service without an address."""

log = structlog.get_logger(__name__)


class SourceReconciler:
    """Keeps the stored evaluation of each object up to date."""

    def __init__(  # noqa: PLR0913 — the parts of the controller, each by keyword
        self,
        *,
        adapters: Mapping[str, Adapter[Any]],
        evaluations: Evaluations,
        shares: Shares,
        long_work: LongWork,
        remarks: Remarks,
        published: Published,
        enqueue: Callable[[SourceKey, HostKey, timedelta], None],
        appeared: Callable[[SourceKey, datetime], None],
        evaluated: Callable[[SourceKey], None],
        clock: Clock,
        grace: timedelta,
        naming: str = "",
        keeps_addresses: bool = False,
    ) -> None:
        """Set up the evaluation of source objects. `enqueue` queues an object's host name after a delay.

        `appeared` gets each object that is seen for the first time, and its creation time. `evaluated` gets each
        object after its evaluation. `naming` is the hash of the settings that decide about names. With
        `keeps_addresses`, protected Zones keep the last address of a load balancer.
        """
        self._adapters = adapters
        self._evaluations = evaluations
        self._shares = shares
        self._remarks = remarks
        self._published = published
        self._enqueue = enqueue
        self._appeared = appeared
        self._evaluated = evaluated
        self._long_work = long_work
        self._uids: dict[SourceKey, str] = {}
        self._keeps_addresses = keeps_addresses
        self._grace = Grace[SourceKey, SourceHold](clock, grace)
        self._lost: defaultdict[Reading, LostNames] = defaultdict(lambda: LostNames(naming))

    async def reconcile(self, key: SourceKey) -> Result:
        """Evaluate an object and queue its host names, including those that it published before."""
        async with self._long_work.keep_order(key.namespace, is_long=self._is_long_work(key)):
            result = await self._reconcile(key)
        self._evaluated(key)
        return result

    def _is_long_work(self, key: SourceKey) -> bool:
        return self._adapters[key.kind].is_long_work(ObjectKey(key.namespace, key.name))

    async def _reconcile(self, key: SourceKey) -> Result:
        try:
            evaluation, ends = await self._evaluate(key)
        except Exception:
            # A fault of ours: the object keeps what it has published, and the withdrawals of others do not wait for it.
            self._shares.release(key)
            self._shares.hosts_changed(self._evaluations.put(SourceEvaluation(key, hold=FAULT)))
            raise
        left = min((end.left for end in ends.values() if not end.is_over), default=None)
        is_new = self._note_identity(key)
        if evaluation is not None:
            before = self._evaluations.get(key)
            evaluation = self._shares.fit(self._with_lost(evaluation, before))
            # To compare two large evaluations costs their names times their annotations.
            if not is_new and not self._is_long_work(key) and evaluation == before:
                return Result(requeue_after=left)  # RecordSets that changed meanwhile have their names planned anyway
        hosts = set(self._published(key))
        if evaluation is not None:
            is_published = bool(hosts)
            hosts |= self._evaluations.put(evaluation)
            self._remarks.put(evaluation, partial(self._findings, ends=ends, published=is_published))
        else:
            self._shares.release(key)
            hosts |= self._evaluations.remove(key)
            self._remarks.forget(key)
            for lost in self._lost.values():
                lost.forget(key)
        self._shares.hosts_changed(hosts)
        self._remarks.hosts_changed(hosts)
        delay = WITHDRAWAL_DELAY if evaluation is None else timedelta()
        for host in sorted(hosts, key=str):
            self._enqueue(key, host, delay)
        return Result(requeue_after=left)

    def _note_identity(self, key: SourceKey) -> bool:
        """Return True for an object that was not seen before, even if it has the name of one that was.

        Events belong to a uid, so an object that is deleted and created again at once must be told everything anew.
        """
        known_uid = self._uids.pop(key, None)
        found = self._adapters[key.kind].find(ObjectKey(key.namespace, key.name))
        if found is None:
            return False
        self._uids[key] = found.metadata.uid
        if found.metadata.uid == known_uid:
            return False

        if known_uid is not None:
            self._remarks.forget(key)
        if found.metadata.creation_timestamp is not None:
            self._appeared(key, found.metadata.creation_timestamp)
        return True

    def _with_lost(self, evaluation: SourceEvaluation, before: SourceEvaluation | None) -> SourceEvaluation:
        def completed(reading: Reading) -> SourceEvaluation:
            earlier = before.under(reading) if before is not None else None
            return self._lost[reading].with_lost(evaluation.under(reading), earlier, self._published)

        variants = tuple((reading, completed(reading)) for reading, _ in evaluation.variants)
        return replace(completed(DEFAULT), variants=variants) if variants else completed(DEFAULT)

    async def _evaluate(self, key: SourceKey) -> tuple[SourceEvaluation | None, dict[SourceHold, End]]:
        """Return the evaluation and when the grace time of each cause that holds the object ends.

        Each cause has its own grace time, so an old cause does not shorten that of a new one.
        """
        evaluation = found = await self._look(key, frozenset())
        causes: dict[SourceHold, None] = {}
        while holds := _list_expiring(found, causes):
            causes |= dict.fromkeys(holds)
            found = await self._look(key, frozenset(causes))
        ends = self._grace.ends(key, causes)
        over = frozenset(hold for hold, end in ends.items() if end.is_over)
        if over and (evaluation := await self._look(key, over)) is not None:
            evaluation = replace(evaluation, has_lapsed=True)
        return evaluation, ends

    async def _look(self, key: SourceKey, lapsed: Collection[SourceHold]) -> SourceEvaluation | None:
        """Evaluate an object. An unreadable one keeps its records, one that a filter hides has no endpoints."""
        name = ObjectKey(key.namespace, key.name)
        adapter = self._adapters[key.kind]
        try:
            if adapter.is_long_work(name):
                found = await self._long_work.compute(lambda: adapter.prepare(name, lapsed=lapsed))
            else:
                found = adapter.evaluate(name, lapsed=lapsed)
        except UndecodableError as error:
            log.warning("source object cannot be read", source=str(key), error=str(error))
            return SourceEvaluation(key, hold=UNREADABLE)
        if found is None and (there := adapter.find(name)) is not None and not there.metadata.deleting:
            return SourceEvaluation(key)
        return found

    def _findings(
        self, evaluation: SourceEvaluation, ends: Mapping[SourceHold, End], *, published: bool
    ) -> list[SourceFinding]:
        """Return the findings to report on a source object, including why its records are left unchanged.

        A hold is included only if it causes an Event, with the end of its grace time if it keeps records.
        """
        hold = evaluation.hold
        if hold is None:
            return [_with_cause(finding, ends) for finding in evaluation.findings]
        threatens_records = hold.expires and published
        if hold.quiet and not threatens_records:
            return [*evaluation.findings]

        finding = SourceFinding(
            hold.reason, hold.note, report_after_delay=hold.report_after_delay, lacks_targets=hold.lack is not None
        )
        if hold in ends and published:
            note = f"{hold.note}; published records are kept {self._grace.until(ends[hold])}"
            if hold.lack is MissingValue.ADDRESS and self._keeps_addresses:
                note += ", or longer in a protected Zone"
            finding = replace(finding, note=note, report_after_delay=hold.report_after_delay or hold.quiet)
            return [*evaluation.findings, finding]
        if any(
            endpoint.withheld is not None and endpoint.withheld.reason == hold.reason
            for endpoint in evaluation.withheld
        ):
            return [*evaluation.findings]  # told by the names that it keeps from being published
        return [*evaluation.findings, finding]


def _with_cause(finding: SourceFinding, ends: Mapping[SourceHold, End]) -> SourceFinding:
    """Say why an object has no address. After the grace time, its evaluation only says that it has none."""
    if not finding.lacks_targets:
        return finding
    for hold, end in ends.items():
        if end.is_over and hold.reason == UNRESOLVED:
            # A hold on a hidden object may never end. Other words would tell a team that the object is missing.
            return SourceFinding(hold.reason, hold.note, lacks_targets=True)
        explains_lack = hold.lack is not None or hold.reason in _WITHOUT_MEMBERS
        if end.is_over and explains_lack:
            return replace(finding, reason=hold.reason, note=f"{finding.note}: {hold.note}", step="")
    return finding


def _list_expiring(evaluation: SourceEvaluation | None, known: Collection[SourceHold]) -> list[SourceHold]:
    """Return the first new hold that has a grace time, and those that are known to follow it."""
    for version in evaluation.versions if evaluation is not None else ():
        hold = version.hold
        if hold is not None and hold.expires and hold not in known:
            return [hold, *takewhile(lambda following: following.expires, version.next_holds)]
    return []
