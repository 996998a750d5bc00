"""Checks identities, pipelines and Providers without a cluster. A plan does not say what they would change in DNS."""

from collections.abc import Iterable, Iterator
from importlib import import_module
from typing import Any

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import forms, schema_rules
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.manifests import OTHER_KINDS, Manifests, spec_of
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.externaldns.dnsprovider import ClusterDNSProvider, DNSProvider
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.contract.admission import provider_problems
from libdnsapi.contract.specs.identities import identity_problems
from libdnsapi.contract.specs.pipelines import pipeline_problems
from libdnsapi.dns.problems import Problem

_MODELS = {model.__name__: model for model in (Provider, DNSProvider, ClusterDNSProvider)}


def refusals(new: Manifests, old: Manifests) -> Iterator[PlannedChange]:
    """Yield a refused change for each manifest that a server would refuse. It does not check an unchanged spec."""
    for key, document in new.unplanned.items():
        stored = old.unplanned.get(key)
        if stored is not None and spec_of(stored) == spec_of(document):
            continue
        before = spec_of(stored) if stored is not None and not problems(stored) else None
        if found := problems(document, before):
            action = PlannedAction.CREATE if before is None else PlannedAction.CHANGE
            yield PlannedChange(action, key, file=new.files[key]).refused(*found)


def problems(document: Document, before: Document | None = None) -> list[str]:
    """Return why a server would refuse a manifest. `before` is the spec of the object that it edits."""
    kind = document["kind"]
    model = _model(kind)
    spec_model = model.model_fields["spec"].annotation
    return (
        list(forms.head_problems(kind, document, OTHER_KINDS[kind]))
        or forms.body_problems(spec_model, document)
        or list(map(str, _admission(model, document, before)))
        or list(schema_rules.problems(spec_model, document["spec"], before))
    )


def _admission(model: Any, document: Document, before: Document | None) -> Iterable[Problem]:  # noqa: ANN401 — the model of any kind
    if model is Provider:
        return provider_problems(document)
    found = model.model_validate({"metadata": {}, "spec": document["spec"]})
    if model in (DNSProvider, ClusterDNSProvider):
        namespace = document["metadata"]["namespace"] if model is DNSProvider else ""
        return pipeline_problems(found.spec, namespace, {"spec": before})
    return identity_problems(found)


def _model(kind: str) -> Any:  # noqa: ANN401 — the model of any kind
    if kind in _MODELS:
        return _MODELS[kind]
    name = next(row.name for row in BUILT_IN if row.identity_kind == kind)
    return getattr(import_module(f"libdnsapi.api.providers.{name}.identity"), kind)
