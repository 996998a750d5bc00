"""Finds the pipelines that let teams read other namespaces' objects, or that fill a disposable quota for good."""

from collections.abc import Iterator, Sequence

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.pipelines import Pipeline
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding, join_first
from kubectl_dns.shared.installation.pipelines import list_if_served, list_readable_pipelines
from libdnsapi.api.externaldns._compatibility import PRIVATE_FIELDS_LEVEL, spell_level


def findings(cluster: Cluster) -> Iterator[Finding]:
    """Yield the warnings about all pipelines. A user who may not list them cannot change them either."""
    pipelines = list_readable_pipelines(cluster)
    yield from _find_low_levels(pipelines)

    keeping = [pipeline for pipeline in pipelines if pipeline.spec.policy not in (None, "sync")]
    if keeping:
        yield from _find_filling_quotas(keeping, list_if_served(cluster, Zone))


def _find_low_levels(pipelines: Sequence[Pipeline]) -> Iterator[Finding]:
    titles = []
    for pipeline in pipelines:
        compatibility = pipeline.spec.compatibility
        if compatibility is None or compatibility.level < PRIVATE_FIELDS_LEVEL:
            titles.append(_make_title(pipeline))
    if titles:
        message = (
            "teams can read other namespaces' Services, Ingresses and routes with target-from, "
            f"through {join_first(titles)}. Set {spell_level(PRIVATE_FIELDS_LEVEL)} there"
        )
        yield Finding("pipelines", ExplanationResult.WAIT, message, "reference/sources.md#compatibility")


def _find_filling_quotas(pipelines: Sequence[Pipeline], zones: Sequence[Zone]) -> Iterator[Finding]:
    """Yield a warning for each disposable total in a Zone where one of these pipelines never deletes."""
    # These imports are slow, and few clusters need them.
    from libdnsapi._sources.pipelines.chosen_zones import never_deletes_in  # noqa: PLC0415
    from libdnsapi.dns._quota_advice import warn_of_kept_records  # noqa: PLC0415

    limited_zones = [zone for zone in zones if zone.spec.quotas]
    for pipeline in pipelines:
        for zone in limited_zones:
            if not never_deletes_in(pipeline, zone):
                continue
            for advice in warn_of_kept_records(zone.spec.quotas):
                message = f"{_make_title(pipeline)} never deletes in Zone {zone.key}. {advice}"
                yield Finding("pipelines", ExplanationResult.WAIT, message, "how-to/team-recipes.md")


def _make_title(pipeline: Pipeline) -> str:
    return f"{pipeline.resource.kind} {pipeline.key}"
