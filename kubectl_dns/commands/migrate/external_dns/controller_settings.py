"""Keeps a setting of a whole controller, which one deployment needs, from changing the pipeline of another. Pure."""

from collections.abc import Sequence

from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.providers.google import LINK
from kubectl_dns.commands.migrate.external_dns.reading.shapes import mapping, text
from kubectl_dns.commands.migrate.external_dns.table.lookup import FLAGS
from kubectl_dns.commands.migrate.external_dns.target import Target
from kubectl_dns.objects.pipelines import Pipeline
from kubectl_dns.shared.accounts.providers.route53 import ASSUMING_ACTIONS
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.externaldns.pipeline_types.google import IMPERSONATE

SETTINGS = "sources.settings"
_GLOBAL = {name: row for name, row in FLAGS.items() if row.text.startswith(SETTINGS)}
_FILTERS = (
    *("label-filter", "annotation-filter", "target-net-filter", "exclude-target-net"),
    *("gateway-name", "gateway-namespace", "gateway-label-filter"),
)
_ADD_NAMES = {"fqdn-template", "combine-fqdn-annotation", "traefik-enable-legacy"}
_PRINCIPALS = {
    "aws": ("route53.aws", "roleARN", "aws-assume-role", f"{ASSUMING_ACTIONS}, also in the trust policy"),
    "google": ("google.serviceAccount.annotations", LINK, IMPERSONATE, "roles/iam.serviceAccountTokenCreator"),
}
"""By type: the chart value with the controller's principal, the config key to act as another, and its right."""


def refuse_differences(drafts: Sequence[Draft]) -> None:
    """Refuse each ExternalDNS deployment with a flag that is global in dnsapi and would affect another deployment."""
    for flag in _GLOBAL:
        comparable = [draft for draft in drafts if draft.is_read and flag not in draft.refused]
        affected = [draft for draft in comparable if _has_effect(flag, draft.spec.get("sources"))]
        for draft in affected:
            values = draft.get_values(flag)
            others = [other.installation.title for other in affected if other.get_values(flag) != values]
            if values and others:
                words = (
                    f"dnsapi has one value for all pipelines, so it would also change {', '.join(others)}. Give the "
                    f"deployments the same value. To drop it instead, add --set {flag}= and read the preview"
                )
                draft.revise(flag, SettingOutcome.REFUSED, words)


def _has_effect(flag: str, sources: Sequence[str] | None) -> bool:
    """Return True if a flag affects a pipeline with these `spec.sources`. None stands for all sources."""
    return sources is None or any(source.startswith(FLAGS[flag].only) for source in sources)


def compare_with_cluster(draft: Draft, others: Sequence[Pipeline], target: Target) -> None:
    """Warn where a pipeline changes the settings of the cluster's other pipelines, or inherits them."""
    for flag in (*_GLOBAL, *_FILTERS):
        if not _has_effect(flag, draft.spec.get("sources")):
            continue
        running = ",".join(value for value in target.setting("sources", flag) if value != "false")
        own = ",".join(draft.get_values(flag))
        if running not in {"", own}:
            outcome = SettingOutcome.WIDER if flag in _ADD_NAMES else SettingOutcome.NARROWER
            draft.note(outcome, f"the controller's --{flag}", "is already set, and also applies to this pipeline")
        if flag not in _GLOBAL or own in {"", running}:
            continue
        if any(_has_effect(flag, pipeline.spec.sources) for pipeline in others):
            draft.note(
                SettingOutcome.WIDER, FLAGS[flag].text, "also changes what the cluster's other pipelines publish"
            )
        else:
            draft.note(
                SettingOutcome.REMARK, FLAGS[flag].text, "applies to all pipelines. Set it before you apply this one"
            )


def keep_principals(drafts: Sequence[Draft]) -> None:
    """Let each pipeline keep its cloud principal, although the controller runs as the first pipeline's principal."""
    for type_, (path, key, acts_as, right) in _PRINCIPALS.items():
        of_type = [draft for draft in drafts if draft.spec["type"] == type_]
        users = [draft for draft in of_type if "zones" not in draft.spec and "credentialsRef" not in draft.spec]
        principals = [mapping(draft.values, path).get(key) for draft in users]
        first = next(filter(None, principals), None)
        for draft, principal in zip(users, principals, strict=True):
            if principal == first:
                continue
            if own := text(draft.spec, f"config.{acts_as}") or principal:
                draft.put(f"spec.config.{acts_as}", own)
                draft.rights.append(Step(f"The controller runs as {first}. To act as {own}, it needs {right}."))
            else:
                words = f"this pipeline also runs as {first}, which may see other zones. Add {acts_as} to spec.config"
                draft.note(SettingOutcome.WIDER, "the controller's credentials", words)
