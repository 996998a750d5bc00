"""Joins the chart values of several pipelines with those that dnsapi runs with. Pure."""

from collections.abc import Sequence
from functools import reduce

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.controller_settings import SETTINGS, compare_with_cluster
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, merged, nested, texts
from kubectl_dns.commands.migrate.external_dns.target import Target
from kubectl_dns.shared.accounts.providers.route53 import PLATFORM_NAMESPACE, RUNTIME_NAMESPACES
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.providers.bridge.names import lease_name

_LISTS = {
    f"{SETTINGS}.source": ("sources", "source"),
    **{f"{row.name}.settings.secretNamespaces": (row.name, "secret-namespaces") for row in BUILT_IN},
    **{f"{row.name}.settings.runtimeIdentityNamespaces": (row.name, "runtime-identity-namespaces") for row in BUILT_IN},
}
"""Chart values that are lists, each with its component and flag. Helm replaces lists, so current entries are kept."""
_ROLE = "route53.aws.roleARN"


def joined(drafts: Sequence[Draft], target: Target) -> Document:
    """Return the merged Helm values that dnsapi needs for all new pipelines.

    Drafts get a warning about settings that would apply to other pipelines, too.
    """
    values: Document = reduce(merged, (draft.values for draft in reversed(drafts)), {})
    for path, (component, flag) in _LISTS.items():
        wanted: list[str] = []
        for draft in drafts:
            wanted += texts(draft.values, path)
        if wanted:
            present = target.setting(component, flag) or _list_defaults(path, drafts[0].release_namespace)
            entries = dict.fromkeys((*present, *wanted))
            values = merged(values, nested(path, list(entries)))

    replaced = {draft.key for draft in drafts}
    others = [pipeline for pipeline in target.pipelines if pipeline.key not in replaced]
    for draft in drafts:
        compare_with_cluster(draft, others, target)
    _check_role(drafts, values, target)
    _check_instances(drafts, target)
    if any(pipeline.spec.sources is None for pipeline in others):
        words = (
            "pipelines without spec.sources publish every kind that the controller reads, including a kind that is "
            "added now"
        )
        drafts[0].note(SettingOutcome.REMARK, "existing pipelines", words)
    return values


def _list_defaults(path: str, release_namespace: str) -> list[str]:
    """Return the entries that the chart assumes for an empty list, and that a printed list would take away."""
    return [release_namespace, PLATFORM_NAMESPACE] if path == RUNTIME_NAMESPACES else []


def _check_role(drafts: Sequence[Draft], values: Document, target: Target) -> None:
    if at(values, _ROLE) and any(zone.spec.provider.name.startswith("route53.") for zone in target.zones):
        words = "replaces the role of the controller, which has Zones. To keep it, add --set aws-assume-role=ARN"
        drafts[0].note(SettingOutcome.REMARK, _ROLE, f"{words}, and leave this value out")


def _check_instances(drafts: Sequence[Draft], target: Target) -> None:
    for draft in drafts:
        for name in (name for name in mapping(draft.values, "bridge.instances") if lease_name(name) in target.leases):
            words = "exists, and these values change it and its Secrets. If it serves another provider, add --name"
            draft.note(SettingOutcome.REMARK, f"the instance {name}", words)
