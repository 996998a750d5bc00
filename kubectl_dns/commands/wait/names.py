"""The rows of arguments that are a RecordSet's name or a DNS name."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import chain
from typing import TYPE_CHECKING

from kubectl_dns.commands.wait.poll import Poll
from kubectl_dns.commands.wait.record_sets import RecordSetJudge
from kubectl_dns.commands.wait.rows import Goal, Row
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims, origins, reading
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.source_kinds import ADDRESS_TYPES, BY_NAME, CERTIFICATE, KINDS, Request
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.terminal import output
from libdnsapi.api.meta import ObjectKey

if TYPE_CHECKING:
    from kubectl_dns.commands.wait.requests import RequestJudge


class NameJudge:
    """Judges the arguments in all polls."""

    def __init__(self, texts: Sequence[str], namespace: str, record_sets: RecordSetJudge) -> None:
        """Resolve nothing yet."""
        self._texts = texts
        self._namespace = namespace
        self._record_sets = record_sets
        self._objects: dict[str, list[ObjectKey]] = {}
        """The arguments whose RecordSets are settled. Those of a DNS name change, as when an A replaces a CNAME."""
        self._dns_names: set[str] = set()
        """The arguments that have had RecordSets by their DNS name. One list is enough for all of them."""

    def judge(self, poll: Poll) -> list[Row]:
        """Return the rows of the RecordSets, and those of the source objects that ask for a DNS name."""
        keys = {text: self._objects.get(text) or self._resolve(poll, text) for text in self._texts}
        found = poll.find_record_sets(list(chain.from_iterable(keys.values())))

        hosts: dict[str, _Hosts] = {}
        rows: dict[str, Row] = {}
        for text, own_keys in keys.items():
            own = [self._record_sets.judge(poll, key, found[key]) for key in own_keys]
            namespace, name = claims.parse_key(text, self._namespace)
            if poll.goal is not Goal.GONE and self._is_dns_name(text, found[own_keys[0]]):
                if namespace not in hosts:
                    hosts[namespace] = _Hosts(poll, namespace, self._record_sets)
                own = hosts[namespace].add_requests(typed_names.dns_name(name), own)
            rows |= {row.label: row for row in own}
        return list(rows.values())

    def _resolve(self, poll: Poll, text: str) -> list[ObjectKey]:
        key = claims.parse_key(text, self._namespace)
        fitting: list[ClaimedRecord] = []
        if text in self._dns_names:
            fitting = poll.finder.find(key.namespace, key.name)
        if not fitting:
            key, fitting = typed_names.record_sets(poll.cluster, text, self._namespace, poll.finder)
        if poll.goal is Goal.GONE and key.name == typed_names.dns_name(key.name):
            fitting = _keep_leaving(poll, text, fitting)
        keys = [record.owner for record in fitting]
        note = f"{text} is the DNS name of {', '.join(map(str, keys))}."

        if poll.goal is Goal.GONE:
            self._objects[text] = keys or [key]
            if keys:
                output.say(note)
        elif keys:
            self._dns_names.add(text)
            poll.notes.append(note)
        elif reading.find_object(poll.cluster, RecordSet, key):
            self._objects[text] = [key]
        return keys or [key]

    def _is_dns_name(self, text: str, first: RecordSet | None) -> bool:
        """Return True unless an argument is only an object's name. A RecordSet may be called like its DNS name."""
        _, name = claims.parse_key(text, self._namespace)
        if "." not in name or typed_names.without_kind("recordsets", text) != text:
            return False
        if text not in self._objects:
            return True
        return first is not None and claims.full_name(first, {}) == name


class _Hosts:
    """What the source objects of a namespace ask for, in one poll."""

    def __init__(self, poll: Poll, namespace: str, record_sets: RecordSetJudge) -> None:
        self._poll = poll
        self._namespace = namespace
        self._record_sets = record_sets
        self._judge: RequestJudge | None = None
        self._requests: dict[str, list[Request]] = {}
        sources = []
        with poll.reader.read_sources_ahead(namespace):
            for kind in KINDS:
                if kind is not CERTIFICATE:
                    sources += poll.reader.sources(kind, namespace)
        if not sources or not poll.view(namespace).context.may_list:
            return
        for request in poll.view(namespace).context.requests(sources):
            self._requests.setdefault(request.name, []).append(request)

    def add_requests(self, name: str, rows: Sequence[Row]) -> list[Row]:
        """Return the rows of a name's RecordSets, corrected by what the objects ask for."""
        # An object of a kind that failed may want more of the name. The poll is repeated.
        failures = [*self._poll.reader.failed.values()]
        if failures and not _has_address_by_hand(rows):
            raise failures[0]

        asked: list[Row] = []
        for request in self._requests.get(name, ()):
            asked += self._judge_request(request)
        if not asked:
            self._note_unread_kinds(name, rows)
            return list(rows)

        by_label = {row.label: row for row in rows if row.record_set is not None}
        for row in asked:
            if row.record_set is None:
                by_label[row.label] = row
                continue
            key = row.record_set.key
            label = str(key)
            is_provisional = row.is_provisional or (label in by_label and by_label[label].is_provisional)
            by_label[label] = replace(
                row, owner=key, label=label, kind="RecordSet", more={}, is_provisional=is_provisional
            )
        return list(by_label.values())

    def _judge_request(self, request: Request) -> list[Row]:
        from kubectl_dns.commands.wait.requests import RequestJudge  # noqa: PLC0415 — slow imports for source objects only

        if self._judge is None:
            self._judge = RequestJudge(self._poll, self._poll.view(self._namespace), self._record_sets)
        return self._judge.judge(request)

    def _note_unread_kinds(self, name: str, rows: Sequence[Row]) -> None:
        """Say if an object that the user may not see could want more of a name than its RecordSets give."""
        unread = ", ".join(kind.name for kind in self._poll.reader.unread)
        if unread and not _has_address_by_hand(rows):
            note = f"Cannot tell whether these ask for {name}, because you may not list them in {self._namespace}"
            self._poll.notes.append(f"{note}: {unread}.")


def _has_address_by_hand(rows: Sequence[Row]) -> bool:
    record_sets = [row.record_set for row in rows if row.record_set is not None]
    is_by_hand = not any(map(marks.contributors, record_sets))
    has_address = any(claim.spec.type in ADDRESS_TYPES for claim in record_sets)
    return is_by_hand and has_address


def _keep_leaving(poll: Poll, text: str, fitting: Sequence[ClaimedRecord]) -> list[ClaimedRecord]:
    """Return the RecordSets to wait for. Others with the same DNS name may stay."""
    leaving = [record for record in fitting if record.deleted or _is_left_to_sources(poll, record)]
    if staying := [str(record.owner) for record in fitting if record not in leaving]:
        output.say(
            f"Skipped, because they are not being deleted: {', '.join(staying)}. To wait for all, write {text}. with "
            "a dot."
        )
    return leaving


def _is_left_to_sources(poll: Poll, record: ClaimedRecord) -> bool:
    """Return True for the address of a source object, and for any other record whose objects are all gone."""
    claim = poll.find_record_sets([record.owner])[record.owner]
    if claim is None or origins.is_kept(claim):
        return False
    if record.type in ADDRESS_TYPES:
        return True
    authors = [key for key in marks.contributors(claim) if key.kind in BY_NAME]
    for key in authors:
        poll.reader.sources(BY_NAME[key.kind], key.namespace)
    return bool(authors) and all(map(poll.reader.is_gone, authors))
