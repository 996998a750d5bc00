"""Requests a comparison of a pipeline's Zones, and waits until the pipeline and its RecordSets show the result."""

import time
from collections import Counter
from dataclasses import dataclass, replace

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.migrate.progress import results
from kubectl_dns.commands.migrate.progress.causes import with_causes
from kubectl_dns.commands.migrate.progress.results import CHANGING, Result, Row
from kubectl_dns.commands.migrate.progress.zone_requests import ZoneRequests, taken_back
from kubectl_dns.objects import claims, ledgers
from kubectl_dns.objects.claims import Document, ZoneKey, is_preview
from kubectl_dns.shared.installation import pipelines
from kubectl_dns.shared.installation.pipelines import PipelineRef
from kubectl_dns.shared.takeovers import takeovers
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.names import LIST_MARKERS_ANNOTATION
from libdnsapi.api.states import CONDITIONS, State, summarise

PAUSE_SECONDS = 1.0
QUIET_SECONDS = 4.0
"""How long a result must stay the same to count. The statuses of Zones, RecordSets and sources lag each other."""
DOUBT_SECONDS = 20.0
"""Replaces QUIET_SECONDS if the pipeline is not Ready or has no RecordSets. A new one is like that for a moment."""
PROGRESS_SECONDS = 5.0


@dataclass(frozen=True, slots=True)
class Comparison:
    """The current result. `waits` says what is still pending, and `problems` says why the result is incomplete."""

    ref: PipelineRef
    pipeline: Document
    zones: dict[ZoneKey, Document]
    reports: dict[ZoneKey, Document]
    rows: list[Row]
    problems: tuple[str, ...] = ()
    waits: str = ""
    unread: frozenset[ZoneKey] = frozenset()
    """The Zones whose ledgers may not be read, so that unmarked records count as another owner's."""

    @property
    def is_preview(self) -> bool:
        """True if the pipeline has `spec.preview`, so it has not taken over from ExternalDNS yet."""
        return bool(self.pipeline["spec"].get("preview"))

    @property
    def counts(self) -> Counter[Result]:
        """The number of record sets with each result, including unmanaged ones that Zones count but do not list."""
        return Counter(row.result for row in self.rows) + Counter({Result.UNMANAGED: self.unlisted})

    @property
    def unlisted(self) -> int:
        """How many unmanaged records with an ExternalDNS marker the Zones count but do not list."""
        return sum(one.get("unmanagedCount", 0) - len(one.get("unmanaged") or ()) for one in self.reports.values())

    def total(self, field: str) -> int:
        """Return the sum of one field over all Zones' reports about ExternalDNS markers."""
        return sum(report.get(field) or 0 for report in self.reports.values())

    @property
    def code(self) -> ExitCode:
        """The exit code, which says whether switching from ExternalDNS would change a DNS answer, or is unfinished."""
        counts = self.counts
        if self.problems or counts[Result.UNKNOWN] or (self.total("encryptedCount") and not self.total("count")):
            return ExitCode.UNKNOWN
        if self.waits:
            return ExitCode.TIMEOUT
        is_unfinished = counts[Result.UNMARKED] and not self.is_preview
        return ExitCode.CHANGES if is_unfinished or not CHANGING.isdisjoint(counts) else ExitCode.DONE


class Progress:
    """Prints what a command is waiting for, when that changes and at a limited rate."""

    def __init__(self) -> None:
        """Start with nothing printed."""
        self._said, self._next_at = "", 0.0

    def say(self, text: str) -> None:
        """Print a text if it differs from the last one."""
        if text and text != self._said and time.monotonic() >= self._next_at:
            output.say(text)
            self._said, self._next_at = text, time.monotonic() + PROGRESS_SECONDS


def compare(cluster: Cluster, ref: PipelineRef, until: float) -> Comparison:
    """Return the result of a fresh comparison, or what is known at the time `until` of the monotonic clock."""
    requests, progress = ZoneRequests(cluster, pipelines.marker_request(ref.get(cluster))), Progress()
    asked_for: object = None
    last: object = None
    since = time.monotonic()
    with taken_back(cluster, LIST_MARKERS_ANNOTATION, requests.annotated):
        while True:
            now, found = time.monotonic(), _look(cluster, ref, requests)
            # The list of marked records is right only if the ledger had all RecordSets when it was made.
            subject = ({row.owner for row in found.rows if row.owner}, set(found.zones))
            if not found.counts[Result.PENDING] and subject != asked_for:
                requests.ask(found.zones)
                asked_for, found = subject, replace(found, waits=found.waits or "Comparing with the provider.")
            else:
                requests.ask(
                    key for key in requests.asked & found.zones.keys() if requests.was_withdrawn(found.zones[key])
                )
            if (picture := (found.rows, found.problems, found.waits)) != last:
                last, since = picture, now
            if not found.waits and now - since >= _quiet(found):
                return found
            if now >= until:
                return replace(found, waits=found.waits or "The result may still change.")
            progress.say(found.waits or next(iter(found.problems), ""))
            time.sleep(PAUSE_SECONDS)


def _quiet(found: Comparison) -> float:
    is_ready = summarise(found.pipeline, CONDITIONS[found.ref.kind]).state is State.LIVE
    return QUIET_SECONDS if is_ready and any(row.owner for row in found.rows) else DOUBT_SECONDS


def _look(cluster: Cluster, ref: PipelineRef, requests: ZoneRequests) -> Comparison:
    pipeline = ref.get(cluster)
    keys = pipelines.zone_keys(pipeline)
    zones = requests.read(keys)
    answered = {key for key in requests.asked & zones.keys() if requests.is_answered(zones[key])}
    reports = {key: report for key in sorted(answered) if (report := requests.report(zones[key]))}
    domains = dict(zip(keys, (one["domainName"] for one in pipelines.status(pipeline).get("zones") or ()), strict=True))
    record_sets = ref.record_sets(cluster)
    rows, unread = _with_unmarked(cluster, results.rows(record_sets, domains, zones, reports))
    found = Comparison(ref, pipeline, zones, reports, with_causes(rows, record_sets, pipeline), unread=unread)
    problems = tuple(problem for key in keys if (problem := requests.problem(key, zones.get(key))))
    problems += tuple(pipelines.ambiguous_zones(domains, {key: zones[key] for key in answered}))
    if found.is_preview and (published := sum(not is_preview(one) for one in record_sets)):
        problems += (
            f"An earlier pipeline of this name has published {output.count(published, 'RecordSet')}. The preview "
            "neither compares nor updates them. When you remove preview, they follow their objects again.",
        )
    ready = summarise(pipeline, CONDITIONS[ref.kind])
    if ready.state is State.PENDING:
        return replace(found, problems=problems, waits=f"Waiting for the sources' controller to check {ref}.")
    if ready.state is not State.LIVE:
        return replace(found, problems=(f"{ref} is not Ready: {ready.reason}: {ready.message}", *problems))
    return replace(found, problems=problems, waits=_waits(found, set(keys) - answered - requests.forbidden))


def _with_unmarked(cluster: Cluster, rows: list[Row]) -> tuple[list[Row], frozenset[ZoneKey]]:
    """Look up in the ledgers which records have no marker at all. Also return the Zones whose ledgers are closed."""
    keys = {row.zone for row in rows if row.result is Result.LEFT}
    found = [ledger for key in sorted(keys) if (ledger := ledgers.readable(cluster, key))]
    record_sets = claims.widest(cluster, "recordsets", found[0].key[0])[0] if found else []
    unread = frozenset(keys - {one.key for one in found})
    return results.with_unmarked(rows, takeovers.in_ledgers(found, record_sets)), unread


def _waits(found: Comparison, open_zones: set[ZoneKey]) -> str:
    if pending := found.counts[Result.PENDING]:
        return f"Waiting for {pending} of {output.count(sum(bool(row.owner) for row in found.rows), 'RecordSet')}."
    return f"Waiting for the comparison of {output.count(len(open_zones), 'Zone')}." if open_zones else ""
