"""The records and Zones that most pages show, and the rule for when they are read again."""

import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass
from typing import NamedTuple

from kubectl_dns.commands.records.listing import KEPT_UNSEEN, RecordList, read_records
from kubectl_dns.commands.ui.clusters import MOST_RECORDS, CachingCluster, Lists
from kubectl_dns.commands.ui.session import Session
from kubectl_dns.commands.zones.listing import Grant, ListedZone, read_granted, read_zones, with_problems
from kubectl_dns.objects import grants
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import ZoneUnit, ZoneUnitSlice
from kubectl_dns.objects.source_kinds import SourceName
from kubectl_dns.shared.diagnosis.view import View, list_view_paths, read_view
from kubectl_dns.shared.problems.finding import find_problems
from kubectl_dns.shared.problems.model import Problem, ProblemList
from kubectl_dns.shared.sources.reading import list_pipeline_paths
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.reason_table import Verdict

LIFETIME_IN_READS = 40
"""A snapshot is used this many times as long as it took to read, so that large clusters are read rarely."""
LONGEST_LIFETIME = 300.0


class UnpublishedHost(NamedTuple):
    """A host of a source object that needs a record, and has no RecordSet."""

    name: str
    source: SourceName
    zone: str
    """NAMESPACE/NAME, or ""."""
    message: str
    is_problem: bool

    @property
    def argument(self) -> str:
        """The object, as `explain` takes it."""
        return f"{self.source.kind.lower()}/{self.source.namespace}/{self.source.name}"


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The answers of `records` and `zones`. A list is None if the user may not read it."""

    namespace: str
    """The namespace of the records, "" for all."""
    scope: str
    """The namespace and the Zone of the records, for sentences."""
    records: Sequence[ClaimedRecord] | None
    copies: Sequence[ClaimedRecord]
    """The followers' copies. They are in `records` only if the console was started for their Zone."""
    problems: Sequence[Problem]
    unpublished: Sequence[UnpublishedHost]
    unchecked: Sequence[str]
    """What the list of problems could not see."""
    notes: Sequence[str]
    """What is no problem today, but may become one."""
    untold: Sequence[str]
    """The names of which the user cannot see whether they are problems."""
    has_failed_kinds: bool
    """True if the API server did not list a kind of source objects."""
    zones: Sequence[ListedZone] | None
    grants: Sequence[Grant] | None
    ambiguous_zones: frozenset[ObjectKey]
    """The Zones that a record's name does not tell, because another one has the same domain."""
    limits: Sequence[str]
    """What the lists may lack."""
    view: View
    lists: Lists
    version: str
    """Changes with what the lists show."""

    def find_zone(self, key: ObjectKey) -> ListedZone | None:
        """Return a Zone that the user may read."""
        return next((zone for zone in self.zones or () if zone.key == key), None)

    def find_grant(self, key: ObjectKey) -> Grant | None:
        """Return what a Zone allows the user's namespace."""
        return next((grant for grant in self.grants or () if grant.key == key), None)

    def records_in(self, zone: str) -> list[ClaimedRecord]:
        """Return the records of the Zone NAMESPACE/NAME, with its copies."""
        found = (record for record in (*(self.records or ()), *self.copies) if str(record.zone) == zone)
        return sorted(found, key=lambda record: record.name.split(".")[::-1])


def read(session: Session, before: Snapshot | None) -> Snapshot:
    """Read the cluster. Raises CommandError."""
    home = session.home
    only = session.zone
    named_zone = str(only) if only else None
    known = before.view.context.listed if before else ()
    first_paths = [*list_view_paths(home), *list_pipeline_paths()]
    with closing(CachingCluster(session, {}, known)) as cluster, cluster.read_ahead(*first_paths):
        if only and _unless_forbidden(lambda: not cluster.find("zones", only)):
            raise _no_zone(only)
        view = read_view(cluster, home, named_zone)
        namespace = "" if view.whole and not session.only_home else home
        found = _unless_forbidden(lambda: read_records(cluster, namespace, zone=named_zone or ""))
        listed = _unless_forbidden(lambda: _read_zones(cluster, session, view))
        granted = [grant for grant in read_granted(cluster, home) if only in (None, grant.key)]
        troubles = find_problems(view, namespace, with_copies=bool(only))
        has_grants = grants.read_grants(cluster, home) is not None

    if listed:
        listed = with_problems(listed, troubles)
    # A team may not read the Zone, so only a grant or a record shows that it exists.
    if only and not any((listed, granted, view.pairs)):
        raise _no_zone(only)
    return Snapshot(
        namespace=namespace,
        scope=_describe_scope(namespace, only),
        records=troubles.correct(found.items) if found else None,
        copies=found.copies if found else (),
        problems=troubles.items,
        unpublished=[*_list_unpublished(troubles, view)],
        unchecked=troubles.unseen,
        notes=troubles.notes,
        untold=troubles.untold,
        has_failed_kinds=bool(troubles.failures),
        zones=listed,
        grants=granted if has_grants else None,
        ambiguous_zones=_find_ambiguous_zones(view),
        limits=[*_limits(view, found, is_narrowed=cluster.is_narrowed)],
        view=view,
        lists=_drop_ledgers(cluster.lists),
        version=f"{hash(repr((found, listed, granted, troubles.items, troubles.unseen, troubles.notes))):x}",
    )


def _list_unpublished(troubles: ProblemList, view: View) -> Iterator[UnpublishedHost]:
    for verdict in troubles.verdicts:
        request = verdict.request
        has_record_set = request.outcome is not None and bool(request.outcome.stored)
        if has_record_set or not request.name or verdict.verdict in {Verdict.WORKS, Verdict.NOT_NEEDED}:
            continue
        zone = next((str(place.zone) for place in view.known.find_closest(request.name)), "")
        yield UnpublishedHost(request.name, request.source.key, zone, verdict.message, verdict.is_problem)


def _read_zones(cluster: CachingCluster, session: Session, view: View) -> list[ListedZone]:
    """Return the Zone of --zone, or else those of all namespaces if the user may see them and has not chosen one."""
    if session.zone is not None:
        namespace = "" if view.context.has_all_zones else session.zone.namespace
        return [zone for zone in read_zones(cluster, namespace) if zone.key == session.zone]
    shows_all = view.context.has_all_zones and not session.only_home
    return read_zones(cluster, "" if shows_all else session.home)


def _find_ambiguous_zones(view: View) -> frozenset[ObjectKey]:
    """Return the followers, and the other Zones that share a domain. A leader's records are the ordinary ones."""
    domains = Counter(place.domain for place in view.known if place.leader is None)
    return frozenset(place.zone for place in view.known if place.leader is not None or domains[place.domain] > 1)


def _describe_scope(namespace: str, zone: ObjectKey | None) -> str:
    namespaces = namespace or "all namespaces"
    return f"{namespaces}, in Zone {zone}" if zone else namespaces


def _drop_ledgers(lists: Lists) -> Lists:
    """Return the lists that a snapshot keeps. Ledgers are as large as all RecordSets, and few pages need them."""
    ledgers = (ZoneUnit.resource.plural, ZoneUnitSlice.resource.plural)
    return {key: documents for key, documents in lists.items() if key.resource not in ledgers}


def _no_zone(key: ObjectKey) -> CommandError:
    return CommandError(f"you can see no Zone {key}", f"To list your Zones: {spell_dns('zones')}")


def _unless_forbidden[T](attempt: Callable[[], T]) -> T | None:
    try:
        return attempt()
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return None


def _limits(view: View, found: RecordList | None, *, is_narrowed: bool) -> Iterator[str]:
    if found is None:
        return
    if is_narrowed:
        yield f"Other namespaces count as unreadable, because the cluster has more than {MOST_RECORDS:,} records."
    elif not view.whole:
        yield f"You may not list the RecordSets of all namespaces, so lists and counts have only {view.namespace}."
    if found.doubt:
        yield found.doubt
    if found.lacks_kept:
        yield KEPT_UNSEEN


class Cached(NamedTuple):
    """A snapshot with the time at which its reading began, and the seconds for which it is used."""

    snapshot: Snapshot
    began: float
    lifetime: float


class Snapshots:
    """The newest snapshot, for all threads. Nothing is read while no page is open."""

    def __init__(self, session: Session, clock: Callable[[], float] = time.time) -> None:
        self.session = session
        self.clock = clock
        """Not the monotonic one, which stops while a laptop sleeps."""
        self._newest: Cached | None = None
        self._reading = threading.Lock()

    def get(self, *, early: bool = False) -> Cached:
        """Return the snapshot, and read it if it is too old. Open pages ask `early`, so that no click has to wait."""
        if found := self._usable(early=early):
            return found
        with self._reading:
            if not (found := self._usable(early=early)):
                began = self.clock()
                snapshot = read(self.session, self._newest.snapshot if self._newest else None)
                lifetime = min((self.clock() - began) * LIFETIME_IN_READS, LONGEST_LIFETIME)
                found = self._newest = Cached(snapshot, began, lifetime)
            return found

    def forget(self) -> None:
        """Make the next page read the cluster."""
        with self._reading:
            self._newest = None

    def _usable(self, *, early: bool) -> Cached | None:
        found = self._newest
        if found is None:
            return None
        lifetime = found.lifetime / 2 if early else found.lifetime
        return found if 0 <= self.clock() - found.began < lifetime else None
