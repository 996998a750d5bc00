"""Finds the results of a comparison with the provider in Events and in the statuses of RecordSets."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence

from kubectl_dns.client.cluster import Cluster, collection
from kubectl_dns.objects import active_passive, claims, sharing, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.states import State

REASON = "ExternalResourceDrifted"


def reported(cluster: Cluster, namespaces: Iterable[str]) -> tuple[Counter[ZoneKey], bool]:
    """Return how often Events have reported drift of each RecordSet, and whether all Events may be read.

    Comparing two counts shows the new Events, even if the clocks of two machines differ.
    """
    everywhere = _events(cluster, "")
    lists = [everywhere] if everywhere is not None else [_events(cluster, one) for one in namespaces]
    counts = Counter[ZoneKey]()
    for event in (event for listed in lists for event in listed or ()):
        about = event["involvedObject"]
        if about.get("kind") == "RecordSet":
            counts[about["namespace"], about["name"]] += (event.get("series") or {}).get("count", 1)
    return counts, None not in lists


def _events(cluster: Cluster, namespace: str) -> list[Document] | None:
    path = f"{collection('events', namespace, 'v1')}?fieldSelector=reason%3D{REASON}"
    try:
        return list(cluster.request("GET", path).document["items"])
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return None


def differences(
    zone: Document, listed: Sequence[Document], drifted: Collection[ZoneKey]
) -> Iterator[tuple[ClaimedRecord, str]]:
    """Yield each record set that differed at the provider, with what dnsapi does about it."""
    accepted = filter(claims.accepted, listed)
    for one in claims.records(accepted, claims.domains([zone]), {claims.key_of(zone): zone}):
        state, message = one.summary.state, one.summary.message or "The change is in progress."
        if one.owner not in drifted:
            if state is not State.LIVE and one.summary.waits_for != WaitCause.PASSIVE_EQUAL:
                yield one, f"{state}: {message}"
        elif zone_facts.is_paused(zone) or claims.is_preview(zone):
            yield one, "Changed at the provider. Not restored."
        elif one.problem and state is not State.LIVE:
            yield one, f"Changed at the provider. Not restored: {message}"
        else:
            yield one, "Changed at the provider. dnsapi writes it again."


def limits(cluster: Cluster, zone: Document) -> str:
    """Return why differences are not corrected in this Zone, if they are not."""
    if zone_facts.is_paused(zone):
        resume = spell_dns("resume", "/".join(claims.key_of(zone)))
        return f"It is paused, so nothing is corrected. To resume: {resume}"
    if claims.is_preview(zone):
        return "It is a preview, so nothing is corrected."
    if sharing.is_shared(cluster, zone) and not active_passive.explain_passive(zone):
        return "It is shared: missing records are restored, but other content is not overwritten."
    return active_passive.explain_passive(zone)
