"""Finds the pipelines that let teams read other namespaces' objects, or that fill a disposable quota for good."""

from collections.abc import Iterator, Sequence

from kubectl_dns.client.cluster import DNS, Cluster
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding, some
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api.externaldns.names import EXTERNALDNS_GROUP, EXTERNALDNS_VERSION

_RESOURCES = ("clusterdnsproviders", "dnsproviders")


def findings(cluster: Cluster) -> Iterator[Finding]:
    """Yield the warnings about all pipelines. A user who may not list them cannot change them either."""
    pipelines = []
    for resource in _RESOURCES:
        pipelines += _list_if_allowed(cluster, resource, f"{EXTERNALDNS_GROUP}/{EXTERNALDNS_VERSION}")
    if not pipelines:
        return

    yield from _find_low_levels(pipelines)

    keeping = [pipeline for pipeline in pipelines if pipeline["spec"].get("policy", "sync") != "sync"]
    if keeping:
        yield from _find_filling_quotas(keeping, _list_if_allowed(cluster, "zones", DNS))


def _find_low_levels(pipelines: Sequence[Document]) -> Iterator[Finding]:
    # This loads the models, which the command does not need to start.
    from libdnsapi.api.externaldns._compatibility import PRIVATE_FIELDS_LEVEL, spell_level  # noqa: PLC0415

    titles = []
    for pipeline in pipelines:
        if pipeline["spec"].get("compatibility", {}).get("level", 0) < PRIVATE_FIELDS_LEVEL:
            titles.append(_make_title(pipeline))
    if titles:
        message = (
            f"teams can read other namespaces' Services, Ingresses and routes with target-from, through {some(titles)}."
            f" Set {spell_level(PRIVATE_FIELDS_LEVEL)} there"
        )
        yield Finding("pipelines", ExplanationResult.WAIT, message, "reference/sources.md#compatibility")


def _find_filling_quotas(pipelines: Sequence[Document], zones: Sequence[Document]) -> Iterator[Finding]:
    """Yield a warning for each disposable total in a Zone where one of these pipelines never deletes."""
    # These imports are slow, and few clusters need them.
    from libdnsapi._sources.pipelines.chosen_zones import never_deletes_in  # noqa: PLC0415
    from libdnsapi.api.dns.zone import Zone  # noqa: PLC0415
    from libdnsapi.api.externaldns.dnsprovider import ClusterDNSProvider, DNSProvider  # noqa: PLC0415
    from libdnsapi.dns._quota_advice import warn_of_kept_records  # noqa: PLC0415

    limited_zones = [Zone.model_validate(zone) for zone in zones if "quotas" in zone["spec"]]
    for document in pipelines if limited_zones else ():
        model = DNSProvider if "namespace" in document["metadata"] else ClusterDNSProvider
        pipeline = model.model_validate(document)
        for zone in limited_zones:
            for advice in warn_of_kept_records(zone.spec.quotas) if never_deletes_in(pipeline, zone) else ():
                message = f"{_make_title(document)} never deletes in Zone {zone.key}. {advice}"
                yield Finding("pipelines", ExplanationResult.WAIT, message, "how-to/team-recipes.md")


def _list_if_allowed(cluster: Cluster, resource: str, group: str) -> list[Document]:
    try:
        return cluster.list(resource, group=group)
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return []


def _make_title(pipeline: Document) -> str:
    metadata = pipeline["metadata"]
    if "namespace" in metadata:
        return f"DNSProvider {metadata['namespace']}/{metadata['name']}"
    return f"ClusterDNSProvider {metadata['name']}"
