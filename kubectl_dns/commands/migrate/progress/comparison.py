"""Requests a comparison of a pipeline's Zones, and waits until the pipeline and its RecordSets show the result."""

import time
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.commands.migrate.progress import results
from kubectl_dns.commands.migrate.progress.causes import with_causes
from kubectl_dns.commands.migrate.progress.results import CHANGING, Result, Row
from kubectl_dns.commands.migrate.progress.zone_requests import ZoneRequests, taken_back
from kubectl_dns.objects import claims, ledgers, reading
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.pipelines import Pipeline
from kubectl_dns.shared.installation import pipelines
from kubectl_dns.shared.installation.pipelines import PipelineRef
from kubectl_dns.shared.takeovers import takeovers
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.dns.fields.marker_report import MarkerReport
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import LIST_MARKERS_ANNOTATION
from libdnsapi.api.status.states import CONDITIONS, State, summarise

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
    pipeline: Pipeline
    zones: dict[ObjectKey, Zone]
    reports: dict[ObjectKey, MarkerReport]
    rows: list[Row]
    problems: tuple[str, ...] = ()
    waits: str = ""
    unread: frozenset[ObjectKey] = frozenset()
    """The Zones whose ledgers may not be read, so that unmarked records count as another owner's."""
    offers: Sequence[Takeover] = ()
    """All takeovers in the Zones that have unmarked records. A fold's code must leave out those of other pipelines."""

    @property
    def is_preview(self) -> bool:
        """True if the pipeline has `spec.preview`, so it has not taken over from ExternalDNS yet."""
        return bool(self.pipeline.spec.preview)

    @property
    def counts(self) -> Counter[Result]:
        """The number of record sets with each result, including unmanaged ones that Zones count but do not list."""
        return Counter(row.result for row in self.rows) + Counter({Result.UNMANAGED: self.unlisted})

    @property
    def unlisted(self) -> int:
        """How many unmanaged records with an ExternalDNS marker the Zones count but do not list."""
        return sum(report.unmanaged_count - len(report.unmanaged or ()) for report in self.reports.values())

    @property
    def owner_id(self) -> str:
        """The owner id of the ExternalDNS that the pipeline takes over from, or ""."""
        settings = self.pipeline.spec.take_over
        return settings.txt_owner_id if settings else ""

    @property
    def marker_count(self) -> int:
        """How many markers that owner has in all Zones."""
        return sum(report.count for report in self.reports.values())

    @property
    def kept_count(self) -> int:
        """How many of these a removal leaves in place."""
        return sum(report.kept_count for report in self.reports.values())

    @property
    def seems_encrypted(self) -> bool:
        """True if the owner has no marker that dnsapi can read, and some records look like encrypted ones."""
        return not self.marker_count and any(report.encrypted_count for report in self.reports.values())

    @property
    def code(self) -> ExitCode:
        """The exit code, which says whether switching from ExternalDNS would change a DNS answer, or is unfinished."""
        counts = self.counts
        if self.problems or counts[Result.UNKNOWN] or self.seems_encrypted:
            return ExitCode.UNKNOWN
        if self.waits:
            return ExitCode.TIMEOUT
        is_unfinished = counts[Result.UNMARKED] and not self.is_preview
        return ExitCode.CHANGES if is_unfinished or not CHANGING.isdisjoint(counts) else ExitCode.DONE


class Progress:
    """Prints what a command is waiting for, when that changes and at a limited rate."""

    def __init__(self) -> None:
        """Start with nothing printed."""
        self._printed = ""
        self._next_at = 0.0

    def say(self, text: str) -> None:
        """Print a text if it differs from the last one."""
        if text and text != self._printed and time.monotonic() >= self._next_at:
            output.say(text)
            self._printed = text
            self._next_at = time.monotonic() + PROGRESS_SECONDS


def compare(cluster: Cluster, ref: PipelineRef, until: float) -> Comparison:
    """Return the result of a fresh comparison, or what is known at the time `until` of the monotonic clock."""
    plain = cluster  # after Ctrl-C, the clean-up must not wait for the API server
    cluster = PatientCluster(cluster, until)
    requests = ZoneRequests(cluster, pipelines.marker_request(ref.get(cluster)))
    progress = Progress()
    asked_for: object = None
    last: object = None
    since = time.monotonic()
    with taken_back(plain, LIST_MARKERS_ANNOTATION, requests.annotated):
        while True:
            now = time.monotonic()
            found = _read_comparison(cluster, ref, requests)
            # The list of marked records is right only if the ledger had all RecordSets when it was made.
            subject = ({row.owner for row in found.rows if row.owner}, set(found.zones))
            if not found.counts[Result.PENDING] and subject != asked_for:
                requests.ask(found.zones)
                asked_for = subject
                found = replace(found, waits=found.waits or "Comparing with the provider.")
            else:
                asked = requests.asked & found.zones.keys()
                requests.ask(key for key in asked if requests.was_withdrawn(found.zones[key]))

            picture = (found.rows, found.problems, found.waits)
            if picture != last:
                last = picture
                since = now
            if not found.waits and now - since >= _choose_quiet_time(found):
                return found
            if now >= until:
                return replace(found, waits=found.waits or "The result may still change.")
            progress.say(found.waits or next(iter(found.problems), ""))
            time.sleep(PAUSE_SECONDS)


def _choose_quiet_time(found: Comparison) -> float:
    is_ready = summarise(found.pipeline.document, CONDITIONS[found.ref.kind]).state is State.LIVE
    return QUIET_SECONDS if is_ready and any(row.owner for row in found.rows) else DOUBT_SECONDS


def _read_comparison(cluster: Cluster, ref: PipelineRef, requests: ZoneRequests) -> Comparison:
    pipeline = ref.get(cluster)
    domains = {zone.ref.key: zone.domain_name for zone in pipeline.status.zones or ()}
    zones = requests.read(domains)
    answered = {key for key in requests.asked & zones.keys() if requests.is_answered(zones[key])}
    reports = {key: report for key in sorted(answered) if (report := requests.report(zones[key]))}
    record_sets = ref.record_sets(cluster)
    rows = results.rows(record_sets, domains, zones, reports)
    offers, unread = _read_offers(cluster, rows)
    rows = with_causes(results.with_unmarked(rows, offers), record_sets, pipeline)
    found = Comparison(ref, pipeline, zones, reports, rows, unread=unread, offers=offers)

    problems = tuple(problem for key in domains if (problem := requests.problem(key, zones.get(key))))
    problems += tuple(pipelines.ambiguous_zones(domains, {key: zones[key] for key in answered}))
    published = sum(not claims.is_preview(claim) for claim in record_sets)
    if found.is_preview and published:
        problems += (
            f"An earlier pipeline of this name has published {output.count(published, 'RecordSet')}. The preview "
            "neither compares nor updates them. When you remove preview, they follow their objects again.",
        )

    ready = summarise(pipeline.document, CONDITIONS[ref.kind])
    if ready.state is State.PENDING:
        return replace(found, problems=problems, waits=f"Waiting for the sources' controller to check {ref}.")
    if ready.state is not State.LIVE:
        return replace(found, problems=(f"{ref} is not Ready: {ready.reason}: {ready.message}", *problems))
    return replace(found, problems=problems, waits=_describe_wait(found, set(domains) - answered - requests.forbidden))


def _read_offers(cluster: Cluster, rows: list[Row]) -> tuple[list[Takeover], frozenset[ObjectKey]]:
    """Return the takeovers, which show the records without any marker, and the Zones whose ledgers are closed."""
    keys = {row.zone for row in rows if row.result is Result.LEFT}
    reader = ledgers.LedgerReader(cluster)
    found = [ledger for key in sorted(keys) if (ledger := reader.find_readable(key))]
    record_sets = reading.list_visible(cluster, RecordSet, found[0].key.namespace) if found else []
    unread = frozenset(keys - {ledger.key for ledger in found})
    return takeovers.list_takeovers(found, record_sets), unread


def _describe_wait(found: Comparison, open_zones: set[ObjectKey]) -> str:
    if pending := found.counts[Result.PENDING]:
        return f"Waiting for {pending} of {output.count(sum(bool(row.owner) for row in found.rows), 'RecordSet')}."
    return f"Waiting for the comparison of {output.count(len(open_zones), 'Zone')}." if open_zones else ""
