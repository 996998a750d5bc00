"""The next step for an object that the installation does not publish: a chart value, or a change of a pipeline."""

import json
from typing import TYPE_CHECKING

from kubectl_dns.objects.availability import Place
from kubectl_dns.objects.source_kinds import BY_NAME, CHART_KINDS, DNS_ENDPOINT, Kind
from kubectl_dns.shared.diagnosis.explanation import Action, ExplanationResult, Step
from kubectl_dns.shared.diagnosis.sources.findings import Finding
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from libdnsapi.api.advice.reasons import AUTHOR, OPERATOR
from libdnsapi.api.kubernetes.selectors import LabelSelector

if TYPE_CHECKING:
    from kubectl_dns.shared.sources.forecasts import Forecaster
    from libdnsapi.sources.forecast.outcomes import Outcome
    from libdnsapi.sources.pipelines.model import Pipeline

_INIT_NAMESPACE = "dns-platform"
"""Where `init` puts a Zone without --namespace."""


def name_chart_values(kind: Kind) -> str:
    """Return the chart values with which the sources read a kind."""
    from libdnsapi.api.externaldns.open_endpoints import CHART_VALUE  # noqa: PLC0415 — slow imports, rarely needed

    if kind is DNS_ENDPOINT:
        return f"the chart value {CHART_VALUE}=true"
    return f"the chart value sources.enabled=true, with {kind.flag} in sources.settings.source"


def _name_missing_values(kind: Kind, forecaster: Forecaster | None) -> str:
    """Return the chart values that may be missing for a kind, or "". RecordSets of the sources show what is set."""
    if forecaster is None:
        return name_chart_values(kind)
    if forecaster.reads(kind.name):
        return ""
    is_enabled = any(forecaster.reads(name) for name in BY_NAME if name != DNS_ENDPOINT.name)
    if is_enabled and kind is not DNS_ENDPOINT:
        return f"{kind.flag} in the chart value sources.settings.source"
    return name_chart_values(kind)


def advise_unwritten(kind: Kind, place: Place | None, forecaster: Forecaster) -> Action:
    """Return the step for an object that has neither a RecordSet nor an Event that says why."""
    missing = _name_missing_values(kind, forecaster)
    checks = "check their rights and the filters in sources.settings"
    if missing and forecaster.is_assumed:
        return Action(OPERATOR, f"It needs {missing}, and a pipeline that selects it, as from `{_spell_init(place)}`.")
    if missing:
        return Action(OPERATOR, f"Run the sources for this kind: set {missing}. If they run, {checks}.")
    if forecaster.is_assumed:
        checks = "check their rights, the filters in sources.settings, and that a pipeline selects this one"
    return Action(OPERATOR, f"The sources have published other objects of this kind. If they still run, {checks}.")


def explain_lack(kind: Kind, outcome: Outcome, place: Place | None, forecaster: Forecaster) -> Finding:
    """Return the failed step for a name that no pipeline takes."""
    step = Step("pipeline", ExplanationResult.FAIL, "no pipeline covers this name", "NoPipeline")
    if outcome.passed_by:
        pipeline = outcome.passed_by[0]
        message = f"{pipeline.kind} {pipeline.key.name} does not select this {kind.name}"
        step = Step("pipeline", ExplanationResult.FAIL, message, "NotSelected")
    return Finding(step, advise_pipeline(kind, outcome, place, forecaster))


def advise_pipeline(kind: Kind, outcome: Outcome, place: Place | None, forecaster: Forecaster | None = None) -> Action:
    """Return the step for a name that no pipeline takes."""
    missing = _name_missing_values(kind, forecaster)
    if not outcome.passed_by:
        run = f"Run `{_spell_init(place)}` with your provider's options, and apply its ClusterDNSProvider."
        return Action(OPERATOR, f"{run} It needs {missing}." if missing else run)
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
    if missing and kind not in CHART_KINDS:
        goal = f"Set {missing}, and add it to the pipeline"
    return Action(OPERATOR, f"{goal}: {_spell_patch(pipeline, additions)}")


def _advise_marks(kind: Kind, pipeline: Pipeline) -> Action:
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


def _spell_patch(pipeline: Pipeline, additions: dict[str, str]) -> str:
    patch = [{"op": "add", "path": f"/spec/{field}/-", "value": value} for field, value in additions.items()]
    words = ["patch", pipeline.kind.lower(), pipeline.key.name]
    if pipeline.key.namespace:
        words += ["--namespace", pipeline.key.namespace]
    return spell_kubectl(*words, "--type=json", "-p", json.dumps(patch, separators=(",", ":")))


def _spell_init(place: Place | None) -> str:
    """Return the command whose pipeline refers to a Zone. Only its owner knows the options for the provider."""
    if place is None:
        return spell_dns("init", "DOMAIN")
    namespace, name = place.zone
    options = {}
    if name != place.domain:
        options["name"] = name
    if namespace != _INIT_NAMESPACE:
        options["namespace"] = namespace
    return spell_dns("init", place.domain, **options)
