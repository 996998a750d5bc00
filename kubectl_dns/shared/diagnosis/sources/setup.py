"""The next step for an object that the installation does not publish: a chart value, or a change of a pipeline."""

import json
from typing import TYPE_CHECKING

from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.source_kinds import CHART_KINDS, DNS_ENDPOINT, Kind
from kubectl_dns.shared.diagnosis.explanation import Action, ExplanationResult, Step
from kubectl_dns.shared.diagnosis.sources.findings import Finding
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from libdnsapi.api.advice import AUTHOR, OPERATOR
from libdnsapi.api.selectors import LabelSelector

if TYPE_CHECKING:
    from libdnsapi._sources.forecast.outcomes import Outcome
    from libdnsapi._sources.pipelines.model import Pipeline

_INIT_NAMESPACE = "dns-platform"
"""Where `init` puts a Zone without --namespace."""


def name_chart_values(kind: Kind) -> str:
    """Return the chart values with which the sources read a kind."""
    from libdnsapi.api.externaldns._open_endpoints import CHART_VALUE  # noqa: PLC0415 — slow imports, rarely needed

    if kind is DNS_ENDPOINT:
        return f"the chart value {CHART_VALUE}=true"
    return f"the chart value sources.enabled=true, with {kind.flag} in sources.settings.source"


def advise_chart(kind: Kind) -> Action:
    """Return the step for an object that a pipeline selects, and that the sources have not read."""
    run = f"Run the sources for this kind: set {name_chart_values(kind)}."
    return Action(OPERATOR, f"{run} If they run, check their rights and the filters in sources.settings.")


def advise_unread_pipelines(kind: Kind, place: Place | None) -> Action:
    """Return the step for a user who cannot see whether the chart value or the pipeline is missing."""
    return Action(
        OPERATOR,
        f"It needs {name_chart_values(kind)}, and a pipeline that selects it, as from `{_spell_init(place)}`.",
    )


def explain_lack(kind: Kind, outcome: "Outcome", place: Place | None) -> Finding:
    """Return the failed step for a name that no pipeline takes."""
    step = Step("pipeline", ExplanationResult.FAIL, "no pipeline covers this name", "NoPipeline")
    if outcome.passed_by:
        pipeline = outcome.passed_by[0]
        message = f"{pipeline.kind} {pipeline.key.name} does not select this {kind.name}"
        step = Step("pipeline", ExplanationResult.FAIL, message, "NotSelected")
    return Finding(step, advise_pipeline(kind, outcome, place))


def advise_pipeline(kind: Kind, outcome: "Outcome", place: Place | None) -> Action:
    """Return the step for a name that no pipeline takes."""
    if not outcome.passed_by:
        run = f"Run `{_spell_init(place)}` with your provider's options, and apply its ClusterDNSProvider."
        return Action(OPERATOR, f"{run} It needs {name_chart_values(kind)}.")
    pipeline = outcome.passed_by[0]
    objects = pipeline.selection.objects
    source = outcome.source
    additions = {}
    if objects.kinds is not None and source.kind not in objects.kinds:
        additions["sources"] = kind.flag
    if objects.namespaces is not None and source.namespace not in objects.namespaces:
        additions["namespaces"] = source.namespace
    if not additions:
        return _advise_marks(kind, pipeline)
    goal = "Add it to the pipeline"
    if kind not in CHART_KINDS:
        goal = f"Set {name_chart_values(kind)}, and add it to the pipeline"
    return Action(OPERATOR, f"{goal}: {_spell_patch(pipeline, additions)}")


def _advise_marks(kind: Kind, pipeline: "Pipeline") -> Action:
    """Return the step for an object that lacks the labels or annotations which a pipeline selects by."""
    objects = pipeline.selection.objects
    wanted = []
    if objects.labels is not None:
        wanted.append(f"the label {_describe_selector(objects.labels)}")
    if objects.annotations is not None:
        wanted.append(f"the annotation {_describe_selector(objects.annotations)}")
    return Action(AUTHOR, f"To publish it, give the {kind.name} {' and '.join(wanted)}.")


def _describe_selector(selector: LabelSelector) -> str:
    """Return labels or annotations that an object can set to pass a selector."""
    terms = [f"{key}={value}" for key, value in selector.match_labels.items()]
    for term in selector.match_expressions:
        if term.operator == "In" and term.values:
            terms.append(f"{term.key}={term.values[0]}")
        elif term.operator == "Exists":
            terms.append(term.key)
    return ", ".join(terms)


def _spell_patch(pipeline: "Pipeline", additions: dict[str, str]) -> str:
    patch = [{"op": "add", "path": f"/spec/{field}/-", "value": value} for field, value in additions.items()]
    words = ["patch", pipeline.kind.lower(), pipeline.key.name]
    if pipeline.key.namespace:
        words += ["--namespace", pipeline.key.namespace]
    return spell_kubectl(*words, "--type=json", "-p", json.dumps(patch, separators=(",", ":")))


def _spell_init(place: Place | None) -> str:
    """Return the command whose pipeline refers to a Zone. Only its owner knows the options for the provider."""
    if place is None:
        return spell_dns("init", "DOMAIN", pipeline=True)
    namespace, name = place.zone
    options = {}
    if name != place.domain:
        options["name"] = name
    if namespace != _INIT_NAMESPACE:
        options["namespace"] = namespace
    return spell_dns("init", place.domain, **options, pipeline=True)
