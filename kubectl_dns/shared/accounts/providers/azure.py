"""Azure DNS: the resource group, the three kinds of credentials, and the role."""

from collections.abc import Iterator

from kubectl_dns.shared.accounts.model import ProviderOption, ProviderSetup, ZoneIds, ZoneRequest
from kubectl_dns.shared.accounts.secrets import store_step
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.externaldns.accounts.azure import identity_spec
from libdnsapi.api.externaldns.pipeline_types import azure as keys
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.azure.identity import AzureIdentity
from libdnsapi.api.providers.azure.resources import ZoneScope, dns_resource

POD_LABELS = {"azure.workload.identity/use": "true"}
"""Azure's webhook gives a token for Workload Identity only to pods with this label."""


def _preparations(request: ZoneRequest) -> Iterator[Step]:
    holder = "application" if request.secret else "identity"
    if keys.MANAGED_IDENTITY in request.config:
        yield Step("Assign the managed identity to the nodes on which the Azure controller runs.")
    elif not request.secret:
        words = "Give the identity a federated credential with this subject. For a client secret, add --secret NAME."
        yield Step(words, (f"system:serviceaccount:{manual.NAMESPACE}:{request.provider.process}",))
    scope = "the zone" if request.zone_id else f"the resource group {request.config[keys.GROUP]}"
    yield Step(f"Give the {holder} this role on {scope}:", ("DNS Zone Contributor",))


def _runtime_values(request: ZoneRequest) -> dict[str, object]:
    labels = {} if keys.MANAGED_IDENTITY in request.config else {"podLabels": POD_LABELS}
    return {"settings": {"runtimeIdentityNamespaces": [request.namespace]}, **labels}


def _adoption(request: ZoneRequest, text: str) -> JsonObject | None:
    """Accept only the public zone of this domain in the identity's resource group."""
    if (found := dns_resource(text)) is None:
        return None
    subscription = request.config.get(keys.SUBSCRIPTION, found.scope.subscription)
    scope = ZoneScope(subscription, request.config.get(keys.GROUP, found.scope.group), private=False)
    expected = scope.resource_id(request.domain)
    return {"resourceID": expected} if text.lower() == expected.lower() else None


def _problems(request: ZoneRequest) -> Iterator[tuple[str, str]]:
    if request.secret and keys.MANAGED_IDENTITY in request.config:
        yield keys.MANAGED_IDENTITY, "cannot be combined with --secret"


SETUP = ProviderSetup(
    options=(
        ProviderOption(keys.SUBSCRIPTION, "ID", "The subscription of the zone. Required."),
        ProviderOption(keys.GROUP, "NAME", "The resource group of the zone. Required."),
        ProviderOption(keys.TENANT, "ID", "The tenant. Required, except with a managed identity."),
        ProviderOption(keys.CLIENT, "ID", "The application or identity. Required, except with a managed identity."),
        ProviderOption(keys.MANAGED_IDENTITY, "", "Use the nodes' managed identity instead of Workload Identity."),
        ProviderOption(keys.CLOUD, "NAME", "Public (the default), USGovernment or China."),
    ),
    model=AzureIdentity,
    identity=identity_spec,
    preparations=_preparations,
    secret_step=lambda request: store_step("the client secret", request.secret, request.namespace, [keys.SECRET_KEY]),
    runtime_values=_runtime_values,
    zone_ids=ZoneIds(
        _adoption,
        "the resource id of this domain's public zone in the given subscription and group: "
        "/subscriptions/ID/resourceGroups/NAME/providers/Microsoft.Network/dnszones/DOMAIN",
    ),
    problems=_problems,
)
