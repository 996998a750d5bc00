"""Sends changes to the server as dry runs."""

import threading
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from http import HTTPStatus
from urllib.parse import quote

import orjson

from kubectl_dns.client.admission import answers
from kubectl_dns.client.cluster import Cluster, ClusterAnswer, collection
from kubectl_dns.objects import followers
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.plans import differences, forms, replies
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.manifests import RESOURCES, Key, Manifests, spec_of
from kubectl_dns.terminal import manual, output
from kubectl_dns.terminal.errors import NOT_FOUND, SERVER_FAULT, CommandError, RequestError

AT_ONCE = 8
"""The number of dry runs that run in parallel."""
ATTEMPTS = 5
"""The number of attempts for an edit. A controller may write the object between our read and our dry run."""
PROGRESS_SECONDS = 5.0
PROGRESS_STEP = 100
"""Progress is shown only at multiples of this, so a small plan never has any."""
TRY = "dryRun=All&fieldValidation=Strict"
UNANSWERED = (
    "While the webhook does not answer, nothing can be planned or applied.",
    f"See {manual.page(manual.WEBHOOK_UNREACHABLE)}.",
)
_INVALID = {HTTPStatus.BAD_REQUEST, HTTPStatus.UNPROCESSABLE_ENTITY}


def has_webhook(cluster: Cluster, new: Manifests) -> bool:
    """Return False if the server stores RecordSets without asking the webhook."""
    sendable = (key for key, one in new.objects.items() if not any(forms.head_problems(key[0], one)))
    namespace = next((key[1] for key in sendable if key[0] == "RecordSet"), "")
    return not namespace or answers(cluster, namespace)


def online(cluster: Cluster, new: Manifests, gone: Sequence[Key], *, webhook: bool) -> list[PlannedChange]:
    """Try all manifests on the server, and the deletion of objects that exist."""
    local = threading.local()
    opened: list[Cluster] = []

    def connected(key: Key) -> PlannedChange | None:
        if not hasattr(local, "cluster"):
            local.cluster = Cluster(cluster.path)
            opened.append(local.cluster)
        if key in new.objects:
            return _applied(local.cluster, key, new.objects[key], webhook=webhook)
        return _deleted(local.cluster, key)

    try:
        with ThreadPoolExecutor(AT_ONCE) as pool:
            keys = [*new.objects, *gone]
            return [change for change in _counted(pool.map(connected, keys), len(keys)) if change is not None]
    finally:
        for one in opened:
            one.close()


def _counted(results: Iterable[PlannedChange | None], total: int) -> Iterator[PlannedChange | None]:
    """Pass the results on, and show progress on standard error if they are slow."""
    said = time.monotonic()
    for done, result in enumerate(results, 1):
        if done % PROGRESS_STEP == 0 and time.monotonic() - said >= PROGRESS_SECONDS:
            output.say(f"Checked {done} of {total} objects.")
            said = time.monotonic()
        yield result


def labelled(cluster: Cluster, selector: str) -> list[Key]:
    """Return the RecordSets and Zones that have these labels, in all namespaces. Nobody applies copies."""
    return [
        (kind, one["metadata"]["namespace"], one["metadata"]["name"])
        for kind in ("RecordSet", "Zone")
        for one in cluster.list(RESOURCES[kind], selector=selector)
        if not followers.original(one)
    ]


def _applied(cluster: Cluster, key: Key, document: Document, *, webhook: bool, left: int = ATTEMPTS) -> PlannedChange:
    change = PlannedChange(PlannedAction.CREATE, key, None, spec_of(document))
    if problems := list(forms.head_problems(key[0], document)):
        return change.refused(*problems)
    live, path = _live(cluster, key), collection(RESOURCES[key[0]], key[1])
    method, wanted = "POST", document
    if live is not None:
        action = PlannedAction.NONE if live["spec"] == document["spec"] else PlannedAction.CHANGE
        change = replace(change, action=action, before=live["spec"], stored=live)
        method, path, wanted = "PUT", f"{path}/{quote(key[2])}", _merged(live, document)
    try:
        warnings = () if wanted == live else _tried(key, lambda: cluster.request(method, f"{path}?{TRY}", wanted))
    except orjson.JSONEncodeError as error:  # such as a number of more than 64 bits
        return change.refused(*(forms.problems(key[0], document) or [f"it cannot be sent as JSON: {error}"]))
    except RequestError as error:
        if error.status == HTTPStatus.CONFLICT and left > 1:
            return _applied(cluster, key, document, webhook=webhook, left=left - 1)
        return _failed(change, error, forms.problems(key[0], document) if error.status in _INVALID else [])
    change = replies.previewed(change, warnings, webhook=webhook)
    return replace(change, action=differences.action(change.before, document["spec"]))


def _merged(live: Document, document: Document) -> Document:
    """Return an object as `kubectl apply` leaves it, with the manifest's typos for the server to find."""
    old = live["metadata"]
    metadata = document["metadata"] | old
    for name in {"labels", "annotations"} & document["metadata"].keys():
        given = document["metadata"][name]
        metadata[name] = (old.get(name) or {}) | given if isinstance(given, dict) else given
    return {**document, **live, "metadata": metadata, "spec": document["spec"]}


def _deleted(cluster: Cluster, key: Key) -> PlannedChange | None:
    live = _live(cluster, key) if all(key) else None
    if live is None:
        return None
    change = PlannedChange(PlannedAction.DELETE, key, live["spec"], stored=live)
    path = f"{collection(RESOURCES[key[0]], key[1])}/{quote(key[2])}?dryRun=All"
    try:
        return change.noted(*_tried(key, lambda: cluster.request("DELETE", path)))
    except RequestError as error:
        return None if error.status == NOT_FOUND else _failed(change, error, [])


def _live(cluster: Cluster, key: Key) -> Document | None:
    return cluster.find(RESOURCES[key[0]], key[1:])


def _tried(key: Key, call: Callable[[], ClusterAnswer]) -> tuple[str, ...]:
    """Return the server's warnings. Raises RequestError if it refuses."""
    try:
        return call().warnings
    except RequestError as error:
        if error.status >= SERVER_FAULT:
            raise CommandError(f"the server cannot check {'/'.join(key[1:])}: {error.message}", *UNANSWERED) from error
        raise


def _failed(change: PlannedChange, error: RequestError, typos: Sequence[str]) -> PlannedChange:
    """Return a change that the server refused. For typos, use our own message, which shows the correct form."""
    if error.status == NOT_FOUND:  # the namespace
        return replace(change, verdict=PlanVerdict.UNKNOWN, notes=(error.message,))
    change = replace(change, is_forbidden=error.status == HTTPStatus.FORBIDDEN and replies.lacks_right(error.message))
    return change.refused(*(typos or replies.reasons(error.message)))
