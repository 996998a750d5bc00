"""Google Cloud DNS: the project, the visibility, and a key or Workload Identity. Pure."""

import re
from collections.abc import Mapping

from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.flags import Given
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome, setting
from kubectl_dns.commands.migrate.external_dns.providers import secrets
from kubectl_dns.commands.migrate.external_dns.providers.ttls import seconds
from kubectl_dns.commands.migrate.external_dns.table.google import KEY_VARIABLE
from kubectl_dns.shared.accounts.secrets import create_command
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.externaldns.pipeline_types.google import KEY_FILE, PROJECT, VISIBILITY
from libdnsapi.api.providers.google.identity import PROJECT_PATTERN, PROJECT_WORDS, SERVICE_ACCOUNT_PATTERN

TTL = 300
"""ExternalDNS's default at Cloud DNS."""
LINK = "iam.gke.io/gcp-service-account"
"""The annotation that links a Kubernetes service account to one of Google."""


def translate(draft: Draft, given: Mapping[str, Given]) -> None:
    """Set the pipeline's Cloud DNS config and default TTL. Without --zone, also set its project and credentials."""
    del given
    draft.put("spec.defaults.ttl", seconds(draft, "min-ttl") or TTL)
    _visibility(draft)
    if draft.request.zones:
        return
    _project(draft)
    if draft.installation.variables.get(KEY_VARIABLE):
        _key(draft)
    else:
        _workload_identity(draft)
    words = (
        "roles/dns.admin is enough. A custom role also needs dns.managedZones.get, dns.changes.get and "
        "dns.changes.list, which ExternalDNS does not use."
    )
    draft.rights.append(Step(words))


def _visibility(draft: Draft) -> None:
    visibility = draft.get_value(VISIBILITY)
    if visibility not in {"", "public", "private"}:
        draft.revise(VISIBILITY, SettingOutcome.REFUSED, "must be public or private")
    elif visibility or draft.request.zones:
        draft.put(f"spec.config.{VISIBILITY}", visibility)
    else:
        draft.put(f"spec.config.{VISIBILITY}", "public")
        words = (
            "ExternalDNS served them too; this pipeline serves only public zones. If you have private ones, translate "
            f"again with --set {VISIBILITY}=private and --name"
        )
        draft.note(SettingOutcome.REMARK, "private managed zones", words)


def _project(draft: Draft) -> None:
    project = draft.get_value(PROJECT)
    if re.fullmatch(PROJECT_PATTERN, project):
        draft.put(f"spec.config.{PROJECT}", project)
    else:
        problem = PROJECT_WORDS if project else "is missing, so ExternalDNS used the project of its cluster"
        draft.revise(PROJECT, SettingOutcome.REFUSED, f"{problem}. Add --set {PROJECT}=ID", setting(PROJECT))


def _key(draft: Draft) -> None:
    """Tell the user to store the service account's key. The file is mounted, so no variable names its Secret."""
    secrets.require(draft, {KEY_FILE: ""}, "the key")
    create = create_command(draft.spec["credentialsRef"]["name"], draft.home, [KEY_FILE])
    link = manual.link_provider("google")
    words = (
        f"Store the service account's key. FILE is the JSON file that {KEY_VARIABLE} names. If that configures "
        f"federation, remove spec.credentialsRef and follow the manual's page on Google Cloud DNS{link} instead:"
    )
    draft.steps[-1] = Step(words, (create,))


def _workload_identity(draft: Draft) -> None:
    draft.put("google.settings.runtimeIdentityNamespaces", [draft.home])
    own = f"{draft.release_namespace}/dnsapi-google"
    linked = draft.installation.annotations.get(LINK, "")
    if not re.fullmatch(SERVICE_ACCOUNT_PATTERN, linked):
        draft.rights.append(Step(f"Give the service account {own} the role of ExternalDNS, with Workload Identity."))
        return
    draft.put("google.serviceAccount.annotations", {LINK: linked})
    command = (
        f"gcloud iam service-accounts add-iam-policy-binding {linked} --role roles/iam.workloadIdentityUser "
        f"--member 'serviceAccount:CLUSTER_PROJECT.svc.id.goog[{own}]'"
    )
    words = "Let dnsapi act as the service account of ExternalDNS. CLUSTER_PROJECT is the project of the cluster:"
    draft.rights.append(Step(words, (command,)))
