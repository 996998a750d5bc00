"""Explains a Gateway of the Gateway API. It asks for no name itself, although people give it the annotation."""

from collections.abc import Collection, Iterator

from kubectl_dns.commands.explain.sources.unserved import Unserved
from kubectl_dns.objects.source_kinds import Source
from kubectl_dns.shared.diagnosis.explanation import Action, ExplanationResult, Step
from kubectl_dns.shared.diagnosis.sources.findings import Finding
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.advice.reasons import AUTHOR
from libdnsapi.api.source_metadata.names import ANNOTATION_PREFIXES
from libdnsapi.api.status.reason_table import Verdict

_OWN = ("metadata", "annotations")
_OF_ITS_SERVICE = ("spec", "infrastructure", "annotations")
_REASON = "AnnotationNotSupported"


def list_names(gateway: Source) -> list[str]:
    """Return the names in a Gateway's annotations and listeners."""
    listeners = [_normalise(name) for name in gateway.at("spec", "listeners", "hostname")]
    names = [*_read_annotation(gateway, _OWN), *_read_annotation(gateway, _OF_ITS_SERVICE), *listeners]
    return [*dict.fromkeys(names)]


def explain_names(gateway: Source, published: Collection[str]) -> Iterator[Unserved]:
    """Yield the steps for the annotated names that have no RecordSet. `published` are the names that have one."""
    from libdnsapi.sources.kinds.gateway.hostnames import list_ignored_names  # noqa: PLC0415 — slow imports, rarely needed

    of_service = _read_annotation(gateway, _OF_ITS_SERVICE)
    ignored = list_ignored_names(gateway.document["metadata"].get("annotations") or {})
    without_effect = [name for name in ignored if name not in of_service]
    for name in without_effect:
        message = "the annotation hostname has no effect on a Gateway"
        if name in published:
            step = Step("source", ExplanationResult.INFO, f"{message}; another object publishes the name", _REASON)
            yield Unserved(name, "", gateway.key, [Finding(step)], idle=True, result=Verdict.NOT_NEEDED)
            continue
        step = Step("source", ExplanationResult.FAIL, message, _REASON)
        action = Action(AUTHOR, f"Add {name} to spec.hostnames of a route of this Gateway.")
        yield Unserved(name, "", gateway.key, [Finding(step, action)])
    for name in of_service:
        if name not in published:
            step = Step("source", ExplanationResult.FAIL, "its Service should get this name, but has no RecordSet")
            command = spell_dns("explain", name, namespace=gateway.key.namespace)
            yield Unserved(name, "", gateway.key, [Finding(step, Action(AUTHOR, f"To see why: {command}"))])
    if not (published or of_service or without_effect):
        step = Step("source", ExplanationResult.INFO, "a Gateway only gives its routes their addresses")
        action = Action(AUTHOR, f"Ask about one of its routes: {spell_dns('explain', 'httproute/NAME')}")
        yield Unserved("", "", gateway.key, [Finding(step, action)])


def _read_annotation(gateway: Source, path: tuple[str, ...]) -> list[str]:
    for prefix in ANNOTATION_PREFIXES:
        for text in gateway.at(*path, f"{prefix}hostname"):
            return [_normalise(name) for name in str(text).split(",") if name.strip()]
    return []


def _normalise(name: object) -> str:
    return str(name).strip().lower().removesuffix(".")
