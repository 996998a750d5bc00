"""Trying changes on the server, which checks them and writes nothing."""

import threading
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from urllib.parse import quote

from kubectl_dns.admission import answers
from kubectl_dns.claims import Document
from kubectl_dns.cluster import Cluster, ClusterAnswer, collection
from kubectl_dns.errors import FORBIDDEN, NOT_FOUND, SERVER_FAULT, CommandError, RequestError
from kubectl_dns.plans.changes import PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.plans.manifests import RESOURCES, Key, Manifests
from kubectl_dns.plans.rules import by_rules
from libdnsapi.api.admission_warnings import refusal

AT_ONCE = 8
"""Trials that are under way together."""
TRY = "dryRun=All&fieldValidation=Strict"
UNANSWERED = (
    "While the webhook does not answer, nothing can be planned or applied.",
    "See docs/runbooks/DnsapiWebhookAbsent.md",
)


def online(cluster: Cluster, new: Manifests, gone: Sequence[Key]) -> list[PlannedChange]:
    """Try all manifests on the server, and the deletion of objects that exist."""
    local = threading.local()
    opened: list[Cluster] = []

    def connected(task: Callable[[Cluster], PlannedChange | None]) -> PlannedChange | None:
        if not hasattr(local, "cluster"):
            local.cluster = Cluster(cluster.path)
            opened.append(local.cluster)
        return task(local.cluster)

    namespace = next((key[1] for key in new.objects if key[0] == "RecordSet"), "")
    webhook = not namespace or answers(cluster, namespace)
    tasks: list[Callable[[Cluster], PlannedChange | None]] = [
        *(lambda mine, key=key: _applied(mine, key, new, webhook=webhook) for key in new.objects),
        *(lambda mine, key=key: _deleted(mine, key) for key in gone),
    ]
    try:
        with ThreadPoolExecutor(AT_ONCE) as pool:
            return [change for change in pool.map(connected, tasks) if change is not None]
    finally:
        for one in opened:
            one.close()


def labelled(cluster: Cluster, selector: str) -> list[Key]:
    """Return the RecordSets and Zones that have these labels, in all namespaces."""
    return [
        (kind, one["metadata"]["namespace"], one["metadata"]["name"])
        for kind in ("RecordSet", "Zone")
        for one in cluster.list(RESOURCES[kind], selector=selector)
    ]


def provider(cluster: Cluster, name: str) -> Document | None:
    """Return a Provider object, or None if it does not exist or may not be read."""
    try:
        return cluster.find("providers", ("", name))
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return None


def _applied(cluster: Cluster, key: Key, new: Manifests, *, webhook: bool) -> PlannedChange:
    document, live = new.objects[key], _live(cluster, key)
    path = collection(RESOURCES[key[0]], key[1])
    if live is None:
        change = PlannedChange(PlannedAction.CREATE, key, None, document["spec"])
        judged = _judged(change, lambda: cluster.request("POST", f"{path}?{TRY}", document))
        return by_rules(cluster, judged, new, webhook=webhook)
    change = PlannedChange(PlannedAction.CHANGE, key, live["spec"], document["spec"])
    if live["spec"] == document["spec"]:
        return replace(change, action=PlannedAction.NONE)
    wanted = {**live, "spec": document["spec"]}
    return _judged(change, lambda: cluster.request("PUT", f"{path}/{quote(key[2])}?{TRY}", wanted))


def _deleted(cluster: Cluster, key: Key) -> PlannedChange | None:
    live = _live(cluster, key)
    if live is None:
        return None
    path = f"{collection(RESOURCES[key[0]], key[1])}/{quote(key[2])}?dryRun=All"
    return _judged(PlannedChange(PlannedAction.DELETE, key, live["spec"]), lambda: cluster.request("DELETE", path))


def _live(cluster: Cluster, key: Key) -> Document | None:
    return cluster.find(RESOURCES[key[0]], key[1:])


def _judged(change: PlannedChange, call: Callable[[], ClusterAnswer]) -> PlannedChange:
    """Return a change with the server's verdict."""
    try:
        warnings = call().warnings
    except RequestError as error:
        if error.status >= SERVER_FAULT:
            problem = f"the server cannot check {'/'.join(change.key[1:])}: {error.message}"
            raise CommandError(problem, *UNANSWERED) from error
        if error.status == NOT_FOUND:  # the namespace
            return replace(change, verdict=PlanVerdict.UNKNOWN, notes=(error.message,))
        return change.refused(error.message)
    reasons = [reason for warning in warnings if (reason := refusal(warning))]
    notes = tuple(warning for warning in warnings if refusal(warning) is None)
    if reasons:
        return replace(change, verdict=PlanVerdict.REFUSED, notes=(*reasons, *notes))
    return replace(change, notes=notes)
