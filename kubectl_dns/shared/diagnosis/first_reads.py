"""Guesses from an argument of `explain` or `wait` what will be read, so that the requests can travel together."""

from kubectl_dns.client.cluster import object_path
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects import claims
from kubectl_dns.objects.record_set_reader import list_generated_paths, named_path
from kubectl_dns.objects.source_kinds import INGRESS, KINDS, SERVICE
from kubectl_dns.shared.sources.reading import list_pipeline_paths, list_source_paths
from libdnsapi.api.meta import ObjectKey

_VERSIONS = {INGRESS: "networking.k8s.io/v1", SERVICE: "v1"}


def list_paths_to_explain(text: str, namespace: str) -> list[str]:
    """Return the paths that `explain` will probably need."""
    paths = _list_forecast_paths(namespace)
    source = _parse_source(text, namespace)
    if source is None:
        return paths
    # It could also be a RecordSet in a namespace that is called like a kind.
    twin = claims.parse_key(text, namespace)
    paths += [named_path(twin), *list_generated_paths(source.namespace)]
    for kind, version in _VERSIONS.items():
        if kind.is_called(twin.namespace):
            paths.append(object_path(kind.resource, source.name, source.namespace, version))
    return paths


def list_paths_to_wait(text: str, namespace: str) -> list[str]:
    """Return the paths that the first poll will probably need. For a RecordSet's own name, it needs too few."""
    key = claims.parse_key(text, namespace)
    record_set = object_path("recordsets", key.name, key.namespace)
    if source := _parse_source(text, namespace):
        twin_namespace = object_path("namespaces", key.namespace, group="v1")
        return [
            record_set,
            twin_namespace,
            *list_generated_paths(source.namespace),
            *_list_forecast_paths(source.namespace),
        ]
    if "." in key.name and typed_names.without_kind("recordsets", text) == text:
        return [record_set, *_list_forecast_paths(key.namespace)]
    return []


def _parse_source(text: str, namespace: str) -> ObjectKey | None:
    """Return the key in an argument such as ingress/shop."""
    before, _, rest = text.partition("/")
    if rest and any(kind.is_called(before) for kind in KINDS):
        return claims.parse_key(rest, namespace)
    return None


def _list_forecast_paths(namespace: str) -> list[str]:
    from kubectl_dns.shared.diagnosis.view import list_narrow_view_paths  # noqa: PLC0415 — slow imports that a RecordSet does not need

    return [*list_narrow_view_paths(namespace), *list_pipeline_paths(), *list_source_paths(namespace)]
