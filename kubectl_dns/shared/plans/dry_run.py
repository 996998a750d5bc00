"""Sends changes to the server as dry runs."""

import threading
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from http import HTTPStatus
from urllib.parse import quote

import orjson

from kubectl_dns.client.admission import is_webhook_running
from kubectl_dns.client.cluster import Cluster, ClusterAnswer, Document, collection
from kubectl_dns.objects import reading
from kubectl_dns.objects.models import RecordSet, Stored, Zone
from kubectl_dns.shared.plans import differences, forms, replies
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.manifests import MODELS, RESOURCES, ManifestKey, Manifests, spec_of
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
    for key, document in new.objects.items():
        if key.kind == "RecordSet" and not any(forms.head_problems(key.kind, document)):
            try:
                return is_webhook_running(cluster, key.namespace)
            except RequestError as error:
                raise _describe_outage(key, error) from error
    return True


def online(cluster: Cluster, new: Manifests, gone: Sequence[ManifestKey], *, webhook: bool) -> list[PlannedChange]:
    """Try all manifests on the server, and the deletion of objects that exist."""

    def try_change(connection: Cluster, key: ManifestKey) -> PlannedChange | None:
        if key in new.objects:
            return _try_manifest(connection, key, new.objects[key], webhook=webhook)
        return _try_deletion(connection, key)

    return [change for change in try_all(cluster, [*new.objects, *gone], try_change) if change is not None]


def try_all[T, R](cluster: Cluster, objects: Sequence[T], try_object: Callable[[Cluster, T], R]) -> list[R]:
    """Make the dry runs of some objects in parallel, each thread with its own connection. The order stays."""
    local = threading.local()
    opened: list[Cluster] = []

    def try_in_thread(tried: T) -> R:
        if not hasattr(local, "cluster"):
            local.cluster = Cluster(cluster.path)
            opened.append(local.cluster)
        return try_object(local.cluster, tried)

    try:
        with ThreadPoolExecutor(AT_ONCE) as pool:
            return list(_show_progress(pool.map(try_in_thread, objects), len(objects)))
    finally:
        for connection in opened:
            connection.close()


def _show_progress[R](results: Iterable[R], total: int) -> Iterator[R]:
    """Pass the results on, and show progress on standard error if they are slow."""
    shown_at = time.monotonic()
    for done, result in enumerate(results, 1):
        if done % PROGRESS_STEP == 0 and time.monotonic() - shown_at >= PROGRESS_SECONDS:
            output.say(f"Checked {done} of {total} objects.")
            shown_at = time.monotonic()
        yield result


def labelled(cluster: Cluster, selector: str) -> list[ManifestKey]:
    """Return the RecordSets and Zones that have these labels, in all namespaces. Nobody applies copies."""
    record_sets = reading.list_objects(cluster, RecordSet, selector=selector)
    zones = reading.list_objects(cluster, Zone, selector=selector)
    return [
        *(ManifestKey("RecordSet", *claim.key) for claim in record_sets if claim.original_key is None),
        *(ManifestKey("Zone", *zone.key) for zone in zones),
    ]


def _try_manifest(
    cluster: Cluster, key: ManifestKey, document: Document, *, webhook: bool, left: int = ATTEMPTS
) -> PlannedChange:
    change = PlannedChange(PlannedAction.CREATE, key, None, spec_of(document))
    if problems := list(forms.head_problems(key.kind, document)):
        return change.refused(*problems)

    live = _find_live(cluster, key)
    if live is None:
        method = "POST"
        path = collection(RESOURCES[key.kind], key.namespace)
        wanted = document
    else:
        before = live.document["spec"]
        action = PlannedAction.NONE if before == document["spec"] else PlannedAction.CHANGE
        change = replace(change, action=action, before=before, stored=live)
        method = "PUT"
        path = _make_path(key)
        wanted = _merge_manifest(live.document, document)

    is_unchanged = live is not None and wanted == live.document
    try:
        warnings = () if is_unchanged else _send(key, lambda: cluster.request(method, f"{path}?{TRY}", wanted))
    except orjson.JSONEncodeError as error:  # such as a number of more than 64 bits
        return change.refused(*(forms.problems(key.kind, document) or [f"it cannot be sent as JSON: {error}"]))
    except RequestError as error:
        if error.status == HTTPStatus.CONFLICT and left > 1:
            return _try_manifest(cluster, key, document, webhook=webhook, left=left - 1)
        return _describe_failure(change, error, forms.problems(key.kind, document) if error.status in _INVALID else [])
    change = replies.add_preview(change, warnings, webhook=webhook)
    return replace(change, action=differences.action(change.before, document["spec"]))


def _merge_manifest(live: Document, document: Document) -> Document:
    """Return an object as `kubectl apply` leaves it, with the manifest's typos for the server to find."""
    old = live["metadata"]
    metadata = document["metadata"] | old
    for name in {"labels", "annotations"} & document["metadata"].keys():
        given = document["metadata"][name]
        metadata[name] = (old.get(name) or {}) | given if isinstance(given, dict) else given
    return {**document, **live, "metadata": metadata, "spec": document["spec"]}


def _try_deletion(cluster: Cluster, key: ManifestKey) -> PlannedChange | None:
    live = _find_live(cluster, key) if all(key) else None
    if live is None:
        return None
    change = PlannedChange(PlannedAction.DELETE, key, live.document["spec"], stored=live)
    path = f"{_make_path(key)}?dryRun=All"
    try:
        return change.with_notes(*_send(key, lambda: cluster.request("DELETE", path)))
    except RequestError as error:
        return None if error.status == NOT_FOUND else _describe_failure(change, error, [])


def _find_live(cluster: Cluster, key: ManifestKey) -> Stored | None:
    return reading.find_object(cluster, MODELS[key.kind], key.object_key)


def _make_path(key: ManifestKey) -> str:
    return f"{collection(RESOURCES[key.kind], key.namespace)}/{quote(key.name)}"


def _send(key: ManifestKey, call: Callable[[], ClusterAnswer]) -> tuple[str, ...]:
    """Return the server's warnings. Raises RequestError if it refuses."""
    try:
        return call().warnings
    except RequestError as error:
        if error.is_failure:
            raise _describe_outage(key, error) from error
        raise


def _describe_outage(key: ManifestKey, error: RequestError) -> CommandError:
    hints = UNANSWERED if error.status >= SERVER_FAULT else ()
    return CommandError(f"the server cannot check {key.object_key}: {error.message}", *hints)


def _describe_failure(change: PlannedChange, error: RequestError, typos: Sequence[str]) -> PlannedChange:
    """Return a change that the server refused. For typos, use our own message, which shows the correct form."""
    if error.status == NOT_FOUND:  # the namespace
        return replace(change, verdict=PlanVerdict.UNKNOWN, notes=(error.message,))
    change = replace(change, is_forbidden=error.status == HTTPStatus.FORBIDDEN and replies.lacks_right(error.message))
    return change.refused(*(typos or replies.reasons(error.message)))
