"""Joins the chart values of several pipelines with those that dnsapi runs with. Pure."""

from collections.abc import Sequence
from functools import reduce

from kubectl_dns.client.cluster import Document
from kubectl_dns.migration.draft import Draft
from kubectl_dns.migration.notes import Fate
from kubectl_dns.migration.reading.shapes import at, mapping, merged, nested, text, texts
from kubectl_dns.migration.table.lookup import FLAGS
from kubectl_dns.migration.target import Target
from libdnsapi.api._providers import BUILT_IN
from libdnsapi.api.bridge.names import lease_name

SETTINGS = "sources.settings"
_LISTS = {
    f"{SETTINGS}.source": ("sources", "source"),
    **{f"{row.name}.settings.secretNamespaces": (row.name, "secret-namespaces") for row in BUILT_IN},
}
"""Chart values that are lists, each with its component and flag. Helm replaces lists, so current entries are kept."""
_BOUNDS = {
    "fqdn-template": Fate.WIDER,
    **dict.fromkeys(("label-filter", "annotation-filter", "target-net-filter", "exclude-target-net"), Fate.REMARK),
    **dict.fromkeys(("gateway-name", "gateway-namespace", "gateway-label-filter"), Fate.REMARK),
}
"""Flags of a running sources controller that add names to every pipeline, or take some away."""
_ROLE = "route53.aws.roleARN"


def joined(drafts: Sequence[Draft], target: Target) -> Document:
    """Return the values for all pipelines.

    Drafts get a warning about settings that would apply to other pipelines, too.
    """
    values: Document = reduce(merged, (one.values for one in reversed(drafts)), {})
    for path, running in _LISTS.items():
        if wanted := [value for one in drafts for value in texts(one.values, path)]:
            values = merged(values, nested(path, list(dict.fromkeys((*target.setting(*running), *wanted)))))
    names = {one.name for one in drafts}
    others = [
        one for one in target.pipelines if one["metadata"].get("namespace") or one["metadata"]["name"] not in names
    ]
    for key in [key for key in mapping(values, SETTINGS) if key not in {"source", "pipelineNamespace"}]:
        _check_setting(key, drafts, values, has_others=bool(others))
    _check_role(drafts, values, target)
    _check_running(drafts, target)
    _check_instances(drafts, target)
    if any("sources" not in one["spec"] for one in others):
        words = (
            "pipelines without spec.sources publish every kind that the controller reads, including a kind that is "
            "added now"
        )
        drafts[0].note(Fate.REMARK, "existing pipelines", words)
    return values


def _check_setting(key: str, drafts: Sequence[Draft], values: Document, *, has_others: bool) -> None:
    path = f"{SETTINGS}.{key}"
    row = next(row for name, row in FLAGS.items() if name.replace("-", "") == key.lower())
    affected = [one for one in drafts if any(source.startswith(row.only) for source in one.spec["sources"])]
    advice = ". Give it --gateway-name and --gateway-namespace with --set" if key.startswith("gateway") else ""
    if any(at(one.values, path) != at(affected[0].values, path) for one in affected):
        del values["sources"]["settings"][key]
        for one in (one for one in affected if at(one.values, path)):
            one.note(Fate.WIDER, path, f"is left out: it applies to all pipelines, and the deployments differ{advice}")
    elif has_others:
        affected[0].note(Fate.WIDER, path, f"also changes what the cluster's other pipelines publish{advice}")
    else:
        affected[0].note(Fate.REMARK, path, "applies to all pipelines. Set it before you apply this one")


def _check_role(drafts: Sequence[Draft], values: Document, target: Target) -> None:
    for one in (one for one in drafts if at(one.values, _ROLE) not in {None, at(values, _ROLE)}):
        words = "the controller has one role. Let it assume this one: add --set aws-assume-role=ARN"
        one.note(Fate.UNSUPPORTED, "the role of the service account", words)
    if at(values, _ROLE) and any(text(one, "spec.provider.name").startswith("route53.") for one in target.zones):
        words = "replaces the role of the controller, which has Zones. To keep it, add --set aws-assume-role=ARN"
        drafts[0].note(Fate.REMARK, _ROLE, f"{words}, and leave this value out")


def _check_running(drafts: Sequence[Draft], target: Target) -> None:
    for flag, fate in _BOUNDS.items():
        running = ",".join(target.setting("sources", flag))
        for one in (one for one in drafts if running not in {"", ",".join(one.many(flag))}):
            one.note(fate, f"the controller's --{flag}", "is already set, and also applies to this pipeline")


def _check_instances(drafts: Sequence[Draft], target: Target) -> None:
    for one in drafts:
        for name in (name for name in mapping(one.values, "bridge.instances") if lease_name(name) in target.leases):
            words = "exists, and these values change it and its Secrets. If it serves another provider, add --name"
            one.note(Fate.REMARK, f"the instance {name}", words)
