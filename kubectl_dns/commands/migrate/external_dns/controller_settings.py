"""Keeps a setting of a whole controller, which one deployment needs, from changing the pipeline of another. Pure."""

from collections.abc import Sequence

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import Fate
from kubectl_dns.commands.migrate.external_dns.providers.google import LINK
from kubectl_dns.commands.migrate.external_dns.reading.shapes import mapping, text
from kubectl_dns.commands.migrate.external_dns.table.lookup import FLAGS
from kubectl_dns.commands.migrate.external_dns.target import Target
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.google._pipeline import IMPERSONATE

SETTINGS = "sources.settings"
_GLOBAL = {name: row for name, row in FLAGS.items() if row.text.startswith(SETTINGS)}
_FILTERS = (
    *("label-filter", "annotation-filter", "target-net-filter", "exclude-target-net"),
    *("gateway-name", "gateway-namespace", "gateway-label-filter"),
)
_ADD_NAMES = {"fqdn-template", "combine-fqdn-annotation", "traefik-enable-legacy"}
_PRINCIPALS = {
    "aws": ("route53.aws", "roleARN", "aws-assume-role", "sts:AssumeRole, and a place in the trust policy"),
    "google": ("google.serviceAccount.annotations", LINK, IMPERSONATE, "roles/iam.serviceAccountTokenCreator"),
}
"""By type: the chart value with the controller's principal, the config key to act as another, and its right."""


def refuse_differences(drafts: Sequence[Draft]) -> None:
    """Refuse each ExternalDNS deployment with a flag that is global in dnsapi and would affect another deployment."""
    for flag in _GLOBAL:
        affected = [one for one in drafts if one.is_read and flag not in one.refused and _concerns(flag, one.spec)]
        for draft in (one for one in affected if one.many(flag)):
            if others := [one.installation.title for one in affected if one.many(flag) != draft.many(flag)]:
                words = (
                    f"dnsapi has one value for all pipelines, so it would also change {', '.join(others)}. Give the "
                    f"deployments the same value. To drop it instead, add --set {flag}= and read the preview"
                )
                draft.revise(flag, Fate.REFUSED, words)


def _concerns(flag: str, spec: Document) -> bool:
    return "sources" not in spec or any(source.startswith(FLAGS[flag].only) for source in spec["sources"])


def compare_with_cluster(draft: Draft, others: Sequence[Document], target: Target) -> None:
    """Warn where a pipeline changes the settings of the cluster's other pipelines, or inherits them."""
    for flag in (flag for flag in (*_GLOBAL, *_FILTERS) if _concerns(flag, draft.spec)):
        running = ",".join(value for value in target.setting("sources", flag) if value != "false")
        own = ",".join(draft.many(flag))
        if running not in {"", own}:
            fate = Fate.WIDER if flag in _ADD_NAMES else Fate.NARROWER
            draft.note(fate, f"the controller's --{flag}", "is already set, and also applies to this pipeline")
        if flag not in _GLOBAL or own in {"", running}:
            continue
        if any(_concerns(flag, one["spec"]) for one in others):
            draft.note(Fate.WIDER, FLAGS[flag].text, "also changes what the cluster's other pipelines publish")
        else:
            draft.note(Fate.REMARK, FLAGS[flag].text, "applies to all pipelines. Set it before you apply this one")


def keep_principals(drafts: Sequence[Draft]) -> None:
    """Let each pipeline keep its cloud principal, although the controller runs as the first pipeline's principal."""
    for type_, (path, key, acts_as, right) in _PRINCIPALS.items():
        users = [one for one in drafts if one.spec["type"] == type_ and not {"zones", "credentialsRef"} & {*one.spec}]
        first = next(filter(None, (mapping(one.values, path).get(key) for one in users)), None)
        for draft in (one for one in users if mapping(one.values, path).get(key) != first):
            if own := text(draft.spec, f"config.{acts_as}") or mapping(draft.values, path).get(key):
                draft.put(f"spec.config.{acts_as}", own)
                draft.rights.append(Step(f"The controller runs as {first}. To act as {own}, it needs {right}."))
            else:
                words = f"this pipeline also runs as {first}, which may see other zones. Add {acts_as} to spec.config"
                draft.note(Fate.WIDER, "the controller's credentials", words)
