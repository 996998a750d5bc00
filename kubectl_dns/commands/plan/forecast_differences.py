"""Finds what differs between two forecasts of the sources."""

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.source_kinds import BY_NAME, items
from kubectl_dns.shared.sources.forecasts import Forecaster
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.forecast.hosts import Forecast
from libdnsapi.sources.forecast.outcomes import Outcome
from libdnsapi.sources.objects.endpoints import SourceKey
from libdnsapi.sources.pipelines.routing import UNROUTED


def identify_request(outcome: Outcome) -> tuple[object, ...]:
    """Return what a request has alike in both forecasts."""
    return outcome.source, outcome.name, outcome.type, outcome.identifier, outcome.entries


def sum_up(outcome: Outcome, forecast: Forecast) -> object:
    """Return what a request gets, in a form that can be compared with the other forecast."""
    if outcome.wanted:
        results = [forecast.after.get(wanted.key) for wanted in outcome.wanted]
        return [wanted.spec for wanted in outcome.wanted], [result and result.spec for result in results]
    reason = outcome.cause.reason if outcome.cause else ""
    # A name outside all pipelines stays a foreign one, also when the first pipeline appears.
    return reason if reason == UNROUTED else (reason, outcome.fate)


def index_by_record_set(forecast: Forecast) -> dict[ObjectKey, Outcome]:
    """Return a request for each stored RecordSet that has one. A request that still wants it comes first."""
    requests: dict[ObjectKey, Outcome] = {}
    for outcome in forecast.outcomes:
        for old in outcome.stored:
            if old.key not in requests or wants(outcome, old):
                requests[old.key] = outcome
    return requests


def wants(outcome: Outcome, old: RecordSet) -> bool:
    """Return True if a request still asks for a stored RecordSet."""
    return any(wanted.key == old.key for wanted in outcome.wanted)


def apply_edit(stored: Document, predicted_today: Document, predicted_after: Document) -> Document:
    """Return a stored spec with the fields in which the two forecasts differ. The other fields stay as they are."""
    edited = {}
    for name in stored | predicted_after:
        is_edited = predicted_today.get(name) != predicted_after.get(name)
        value = predicted_after.get(name) if is_edited else stored.get(name)
        if value is not None:
            edited[name] = value
    return edited


def find_asked(forecaster: Forecaster, source: SourceKey) -> object:
    """Return what an object asks for, in a form that can be compared with the other forecast."""
    evaluation = forecaster.objects.evaluations.get(source)
    return evaluation and (evaluation.endpoints, evaluation.withheld)


def is_rerouted(before: Forecaster, after: Forecaster, source: SourceKey) -> bool:
    """Return True if an edit gives a stored object another class or other parents. Pipelines select by these."""
    kind = BY_NAME[source.kind]
    key = ObjectKey(source.namespace, source.name)
    old, new = (forecaster.objects.find_document(kind.group, kind.resource, key) for forecaster in (before, after))
    return old is not None and new is not None and _read_servers(old) != _read_servers(new)


def _read_servers(document: Document) -> object:
    """Return the class and the parents of an object, without the defaults that the API server adds to parents."""
    namespace = document["metadata"]["namespace"]
    parents = [parent for parent in items(document, "spec", "parentRefs") if isinstance(parent, dict)]
    named = sorted((str(parent.get("namespace", namespace)), str(parent.get("name"))) for parent in parents)
    annotated = items(document, "metadata", "annotations", "kubernetes.io/ingress.class")
    return items(document, "spec", "ingressClassName") or annotated, named
