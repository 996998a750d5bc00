"""Finds the results of a comparison with the provider in Events and in the statuses of RecordSets."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence

from kubectl_dns.client.cluster import Cluster, collection
from kubectl_dns.objects import active_passive, claims, sharing, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.kubernetes import Event
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.states import State
from libdnsapi.api.status.waits import WaitCause

REASON = "ExternalResourceDrifted"


def reported(cluster: Cluster, namespaces: Iterable[str]) -> tuple[Counter[ObjectKey], bool]:
    """Return how often Events have reported drift of each RecordSet, and whether all Events may be read.

    Comparing two counts shows the new Events, even if the clocks of two machines differ.
    """
    everywhere = _events(cluster, "")
    lists = [everywhere] if everywhere is not None else [_events(cluster, namespace) for namespace in namespaces]
    counts = Counter[ObjectKey]()
    for listed in lists:
        for event in listed or ():
            about = event.involved_object
            if about.kind == "RecordSet":
                counts[ObjectKey(about.namespace, about.name)] += event.series.count if event.series else 1
    return counts, None not in lists


def _events(cluster: Cluster, namespace: str) -> list[Event] | None:
    path = f"{collection('events', namespace, 'v1')}?fieldSelector=reason%3D{REASON}"
    try:
        return [Event.read(event) for event in cluster.request("GET", path).document["items"]]
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return None


def differences(
    zone: Zone, listed: Sequence[RecordSet], drifted: Collection[ObjectKey]
) -> Iterator[tuple[ClaimedRecord, str]]:
    """Yield each record set that differed at the provider, with what dnsapi does about it."""
    accepted = filter(claims.is_accepted, listed)
    for record in claims.describe_records(accepted, claims.index_domains([zone]), {zone.key: zone}):
        state = record.summary.state
        message = record.summary.message or "The change is in progress."
        if record.owner not in drifted:
            if state is not State.LIVE and record.summary.waits_for != WaitCause.PASSIVE_EQUAL:
                yield record, f"{state}: {message}"
        elif zone_facts.is_paused(zone) or claims.is_preview(zone):
            yield record, "Changed at the provider. Not restored."
        elif record.problem and state is not State.LIVE:
            yield record, f"Changed at the provider. Not restored: {message}"
        else:
            yield record, "Changed at the provider. dnsapi writes it again."


def limits(cluster: Cluster, zone: Zone) -> str:
    """Return why differences are not corrected in this Zone, if they are not."""
    if zone_facts.is_paused(zone):
        resume = spell_dns("resume", str(zone.key))
        return f"It is paused, so nothing is corrected. To resume: {resume}"
    if claims.is_preview(zone):
        return "It is a preview, so nothing is corrected."
    if sharing.is_shared(cluster, zone) and not active_passive.explain_passive(zone):
        return "It is shared: missing records are restored, but other content is not overwritten."
    return active_passive.explain_passive(zone)
