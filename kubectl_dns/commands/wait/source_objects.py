"""The rows of whole source objects, such as ingress/shop."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from kubectl_dns.commands.wait.arguments import Need
from kubectl_dns.commands.wait.poll import Poll
from kubectl_dns.commands.wait.record_sets import RecordSetJudge
from kubectl_dns.commands.wait.requests import RequestJudge
from kubectl_dns.commands.wait.rows import ABSENT, Goal, Row
from kubectl_dns.objects import origins
from kubectl_dns.objects.source_kinds import BY_NAME, DNS_ENDPOINT, Request, Source, SourceName
from kubectl_dns.shared.diagnosis.sources import marks
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.shared.sources import stored
from kubectl_dns.terminal.causes import fold_causes, strip_name
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.states import State
from libdnsapi.sources.objects.endpoints import SourceKey

Needs = Mapping[SourceName, Need]


def judge_objects(poll: Poll, needs: Needs, record_sets: RecordSetJudge) -> list[Row]:
    """Return the rows of source objects, namespace by namespace."""
    by_namespace: dict[str, dict[SourceName, Need]] = {}
    for key, need in needs.items():
        by_namespace.setdefault(key.namespace, {})[key] = need

    rows: list[Row] = []
    judges: dict[str, RequestJudge] = {}
    for namespace, own in by_namespace.items():
        if poll.goal is Goal.GONE:
            rows += _judge_leaving(poll, namespace, own)
            continue
        view = poll.view(namespace)
        if view.namespace not in judges:
            judges[view.namespace] = RequestJudge(poll, view, record_sets)
        rows += _judge_present(poll, view, judges[view.namespace], own)
    return rows


def _judge_present(poll: Poll, view: View, judge: RequestJudge, needs: Needs) -> Iterator[Row]:
    if not view.context.may_list:
        raise CommandError(f"you may not list RecordSets in {view.namespace}")
    found, unread = _read_objects(poll, needs)
    requests: dict[SourceName, list[Request]] = {}
    for request in view.context.requests(list(found.values())):
        requests.setdefault(request.source.key, []).append(request)

    for key, need in needs.items():
        if key in found:
            yield from _judge_object(poll, view, judge, found[key], need, requests.get(key, []))
        elif need is Need.NONE:
            continue
        elif key.kind in unread:
            message = f"you may not list {BY_NAME[key.kind].resource} in {key.namespace}"
            yield _make_row(key, State.REFUSED, message, is_unknown=True)
        else:
            yield _make_row(key, None, ABSENT)


def _judge_object(
    poll: Poll, view: View, judge: RequestJudge, source: Source, need: Need, requests: Sequence[Request]
) -> list[Row]:
    rows: list[Row] = []
    skipped: dict[str, str] = {}
    for request in sorted(requests, key=lambda request: request.outcome.entries if request.outcome else ()):
        rows += _judge_request(poll, judge, request, skipped)
    for case in fold_causes([*skipped], str, lambda name: strip_name(skipped[name], name)):
        cause = skipped[case.item].removesuffix(".")
        note = f"Not waiting for {case.item} of {source.key}: {cause}. {case.describe_names(hint='')}"
        poll.notes.append(note.rstrip())
    if not requests:
        rows = judge.judge_made_for(source.key)

    may_lack_rows = need is Need.NONE or (need is Need.IN_FILE and bool(requests))
    if rows or (may_lack_rows and not skipped):
        return rows
    lack = _explain_lack_of_rows(poll, view, source, has_requests=bool(requests))
    return [replace(lack, is_needed=not may_lack_rows)]


def _judge_request(poll: Poll, judge: RequestJudge, request: Request, skipped: dict[str, str]) -> list[Row]:
    """Return the rows of a request. If it has none, `skipped` gets its name with the cause."""
    rows = judge.judge(request)
    outcome = request.outcome
    if rows or outcome is None or outcome.is_tls_wildcard:
        return rows

    key = request.source.key
    cause = outcome.describe(outcome.cause) if outcome.cause else "it needs no record"
    if request.source.kind is DNS_ENDPOINT:  # each of its entries is meant for DNS
        return [_make_lasting_row(poll, key, cause)]
    skipped[request.name] = cause
    return []


def _explain_lack_of_rows(poll: Poll, view: View, source: Source, *, has_requests: bool) -> Row:
    """Return the row of an object that should ask for a name of ours, and does not."""
    key = source.key
    if source.at("metadata", "deletionTimestamp"):
        return _make_row(key, State.REFUSED, "it is being deleted")
    if source.kind is DNS_ENDPOINT:
        return _make_row(key, State.REFUSED, "spec.endpoints: it has no entries")
    unread = view.context.forecaster.objects.unread_inputs.get(SourceKey(key.kind, key.namespace, key.name))
    if unread and not has_requests:
        message = f"it has no RecordSet, and you may not read the {' or '.join(sorted(unread))} that may give it a name"
        return _make_row(key, State.PENDING, message, is_unknown=True)
    # Its Zone may be new, and a Gateway gives a route its names only once it has accepted it.
    row = _make_lasting_row(poll, key, "it asks for no name that dnsapi publishes")
    return replace(row, is_lasting=has_requests)


def _make_lasting_row(poll: Poll, key: SourceName, cause: str) -> Row:
    """Return a row that counts as refused once the controllers have had their time."""
    row = _make_row(key, State.REFUSED if poll.is_stalled else State.PENDING, cause)
    return replace(row, is_lasting=True)


def _judge_leaving(poll: Poll, namespace: str, needs: Needs) -> Iterator[Row]:
    """Yield a row for each object. It is gone when its RecordSets are, too."""
    found, _ = _read_objects(poll, needs)
    left: dict[SourceName, list[str]] = {}
    for claim in poll.record_sets.list_namespace(namespace):
        if not origins.is_kept(claim):
            for source in marks.contributors(claim):
                left.setdefault(source, []).append(claim.metadata.name)

    for key, need in needs.items():
        if key in found and need is not Need.NONE:
            yield _make_row(key, State.LEAVING, "it still exists")
        elif key in left:
            yield _make_row(key, State.LEAVING, f"these RecordSets still exist: {', '.join(left[key])}")
        elif need is not Need.NONE:
            yield _make_row(key, None, ABSENT)


def _read_objects(poll: Poll, needs: Needs) -> tuple[dict[SourceName, Source], set[str]]:
    """Return those objects of one namespace that exist, and the kinds that may not be listed."""
    found: dict[SourceName, Source] = {}
    unread = set()
    for name, namespace in {(key.kind, key.namespace) for key in needs}:
        kind = BY_NAME[name]
        listed = poll.reader.listed(kind.group, kind.resource, namespace)
        if kind in poll.reader.failed:
            raise poll.reader.failed[kind]
        if not listed and kind is DNS_ENDPOINT:
            stored.listed(poll.cluster, namespace)  # raises the error with the chart value, or with the missing right
        if listed is None:
            unread.add(name)
        sources = (Source(kind, document) for document in listed or ())
        found |= {source.key: source for source in sources if source.key in needs}

    for key, need in needs.items():
        if need is Need.NAMED and key.kind in unread:
            raise CommandError(f"you may not list {BY_NAME[key.kind].resource} in {key.namespace}")
    return found, unread


def _make_row(key: SourceName, state: State | None, message: str, *, is_unknown: bool = False) -> Row:
    more = {"kind": key.kind, "entry": None, "name": None}
    owner = ObjectKey(key.namespace, key.name)
    return Row(owner, str(key), state, message, kind=key.kind, is_unknown=is_unknown, more=more)
