"""Azure DNS and Azure Private DNS: the resource group, the credentials and the zones. Pure.

ExternalDNS has most of this in its file azure.json. If that cannot be read, the user supplies what no flag says.
"""

import re
from collections.abc import Mapping

from kubectl_dns.commands.migrate.external_dns import domains
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.flags import Given
from kubectl_dns.commands.migrate.external_dns.installation import missing_variables, unresolved
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome, setting
from kubectl_dns.commands.migrate.external_dns.providers import secrets
from kubectl_dns.commands.migrate.external_dns.providers.ttls import seconds
from kubectl_dns.shared.accounts.providers.azure import POD_LABELS
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.externaldns.pipeline_types import azure as keys

TTL = 300
"""ExternalDNS's default at Azure."""
WORKLOAD_IDENTITY = "azure-use-workload-identity"
ASSIGNED = "azure-user-assigned-identity-client-id"
ZONE_NAMES = "zone-name-filter"
_PREFIX = "azure.workload.identity"
_CLOUDS = {"azurepubliccloud": "Public", "azurecloud": "Public", "azurechinacloud": "China"}
_CLOUDS |= dict.fromkeys(("azureusgovernment", "azureusgovernmentcloud"), "USGovernment")
_IN_FILE = {
    keys.SUBSCRIPTION: "subscriptionId",
    keys.GROUP: "resourceGroup",
    keys.TENANT: "tenantId",
    keys.CLIENT: "aadClientId",
}


def translate(draft: Draft, given: Mapping[str, Given]) -> None:
    """Set the pipeline's default TTL. Without --zone, also set its Azure zones, resource group and credentials."""
    del given
    draft.put("spec.defaults.ttl", seconds(draft, "min-ttl") or TTL)
    subscription, group = _scope(draft)
    _shorten_ids(draft, subscription, group)
    if draft.request.zones:
        for flag in filter(draft.get_values, (ZONE_NAMES, WORKLOAD_IDENTITY, ASSIGNED)):
            draft.revise(flag, SettingOutcome.NOT_NEEDED, "--zone names the Zones, and these have their own identity")
        return
    _zones(draft)
    _setting(draft, keys.SUBSCRIPTION, subscription)
    _setting(draft, keys.GROUP, group)
    if cloud := draft.get_value(keys.CLOUD):
        _setting(draft, keys.CLOUD, _CLOUDS.get(cloud.lower(), cloud))
    elif not draft.installation.file_flags:
        words = f"Public is assumed. If azure.json names another, add --set {keys.CLOUD}=USGovernment or China"
        draft.note(SettingOutcome.REMARK, "the Azure cloud", words)
    _credentials(draft)


def _scope(draft: Draft) -> tuple[str, str]:
    """Return the subscription and the resource group: those of the flags, or else those that all zone ids have."""
    ids = (
        re.match(r"(?i)/subscriptions/([^/]+)/resourceGroups/([^/]+)/", id_)
        for id_ in draft.get_values("zone-id-filter")
    )
    named = {(match[1], match[2]) if match else ("", "") for match in ids}
    subscription, group = named.pop() if len(named) == 1 else ("", "")
    return draft.get_value(keys.SUBSCRIPTION) or subscription, draft.get_value(keys.GROUP) or group


def _shorten_ids(draft: Draft, subscription: str, group: str) -> None:
    """Keep only `/DOMAIN` of a resource id. Azure may list the rest in another letter case than the flags have."""
    kind = "dnszones" if draft.spec["type"] == "azure" else "privatednszones"
    own = f"/subscriptions/{subscription}/resourcegroups/{group}/providers/microsoft.network/{kind}".lower()
    ids = []
    for start, slash, domain in (id_.rpartition("/") for id_ in draft.get_values("zone-id-filter")):
        if own.endswith(start.lower()) or not (subscription and group):
            ids.append(slash + domain)
        else:
            words = "names another subscription, resource group or kind of zone, so ExternalDNS found no zone for it"
            draft.note(SettingOutcome.REMARK, f"--zone-id-filter for {domain[:253]}", words)
    if not ids and draft.get_values("zone-id-filter"):
        draft.revise(
            "zone-id-filter", SettingOutcome.REFUSED, "matches no zone of the resource group. Correct it with --set"
        )
    draft.spec.pop("zoneIDFilter", None)
    draft.put("spec.zoneIDFilter", list(dict.fromkeys(ids)))


def _zones(draft: Draft) -> None:
    """Select zones by the end of their ids. With this flag, ExternalDNS also uses zones above its domains."""
    names = domains.listed(draft, ZONE_NAMES)
    if not names:
        return
    ids = draft.spec.get("zoneIDFilter", [])
    names += [] if ids else domains.listed(draft, "domain-filter")
    ends = (end for name in names for end in ((name,) if name.startswith(".") else (f"/{name}", f".{name}")))
    draft.spec["zoneIDFilter"] = list(dict.fromkeys((*ids, *ends)))
    if "include" in draft.spec.get("domainFilter", {}):
        del draft.spec["domainFilter"]
        domains.translate(draft, may_have_parent=True)


def _setting(draft: Draft, key: str, value: str) -> None:
    shape = keys.SETTINGS[key]
    if not value:
        words = f"is not known here. Add --set {key}=VALUE with {_IN_FILE[key]} of azure.json"
        draft.revise(key, SettingOutcome.REFUSED, words, setting(key))
    elif not re.fullmatch(shape.pattern, value):
        words = unresolved(value) or f"{shape.words}. Add --set {key}=VALUE"
        draft.revise(key, SettingOutcome.REFUSED, words, *(missing_variables(value) or [setting(key)]))
    draft.put(f"spec.config.{key}", value)


def _credentials(draft: Draft) -> None:
    tenant, client = (_known(draft, key) for key in (keys.TENANT, keys.CLIENT))
    is_federated = draft.get_value(WORKLOAD_IDENTITY) or f"{_PREFIX}/client-id" in draft.installation.annotations
    if draft.get_value(keys.MANAGED_IDENTITY) or (ASSIGNED in {*draft.flags, *draft.refused} and not is_federated):
        _managed_identity(draft)
        return
    _setting(draft, keys.TENANT, tenant)
    _setting(draft, keys.CLIENT, client or draft.get_value(ASSIGNED))
    if is_federated:
        _workload_identity(draft)
        return
    secrets.require(draft, {keys.SECRET_KEY: ""}, "aadClientSecret of azure.json")
    words = f"a client secret is assumed. Otherwise add --set {WORKLOAD_IDENTITY}=true or {keys.MANAGED_IDENTITY}=true"
    if not draft.installation.file_flags:
        draft.note(SettingOutcome.REMARK, "the credentials", words)
    draft.note(SettingOutcome.REMARK, "the rights", "the roles of ExternalDNS's application are enough")


def _known(draft: Draft, key: str) -> str:
    """Return the tenant or client id from the flag, the variable or the service account's annotation."""
    found = draft.installation
    name = key.removeprefix("azure-")
    variable = key.upper().replace("-", "_")
    value = draft.request.variable(variable) or found.variables.get(variable)
    return draft.get_value(key) or value or found.annotations.get(f"{_PREFIX}/{name}", "")


def _managed_identity(draft: Draft) -> None:
    draft.put(f"spec.config.{keys.MANAGED_IDENTITY}", "true")
    draft.put("azure.settings.runtimeIdentityNamespaces", [draft.home])
    if client := draft.get_value(ASSIGNED):
        _setting(draft, keys.CLIENT, client)
    elif not draft.installation.file_flags:
        words = f"the nodes' default one is assumed. If azure.json has userAssignedIdentityID, add --set {ASSIGNED}=ID"
        draft.note(SettingOutcome.REMARK, "the managed identity", words)
    draft.rights.append(Step("The nodes of dnsapi's Azure controller need the managed identity of ExternalDNS."))


def _workload_identity(draft: Draft) -> None:
    draft.put("azure.podLabels", dict(POD_LABELS))
    draft.put("azure.settings.runtimeIdentityNamespaces", [draft.home])
    words = "Give the identity of ExternalDNS a second federated credential, with this subject:"
    draft.rights.append(Step(words, (f"system:serviceaccount:{draft.release_namespace}:dnsapi-azure",)))
