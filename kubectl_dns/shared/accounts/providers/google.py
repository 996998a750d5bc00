"""Google Cloud DNS: the project, a key or Workload Identity, and the permissions."""

import re
from collections.abc import Iterator
from typing import Any

from kubectl_dns.generated.built_in import PROVIDERS
from kubectl_dns.shared.accounts.model import ProviderOption, ProviderSetup, ZoneIds, ZoneRequest
from kubectl_dns.shared.accounts.secrets import create_command
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.externaldns.accounts.google import identity_spec
from libdnsapi.api.externaldns.pipeline_types.google import IMPERSONATE, KEY_FILE, PROJECT
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.google.identity import GoogleIdentity
from libdnsapi.api.status.dnssec import SIGNED

_FOR_RECORDS = (
    "dns.managedZones.get",
    *(f"dns.changes.{verb}" for verb in ("create", "get", "list")),
    *(f"dns.resourceRecordSets.{verb}" for verb in ("list", "create", "update", "delete")),
)
_FOR_SIGNING = ("dns.dnsKeys.list", "dns.managedZones.update", "dns.managedZoneOperations.get")
_FOR_NEW_ZONES = ("dns.managedZones.list", "dns.managedZones.create")


def _preparations(request: ZoneRequest) -> Iterator[Step]:
    own = (
        "the key's service account" if request.secret else f"the Kubernetes service account {request.provider.process}"
    )
    if not request.secret:
        yield Step(
            "Enable Workload Identity in the cluster. To use a service account's key instead, add --secret NAME."
        )
    if other := request.config.get(IMPERSONATE):
        yield Step(f"Give {own} roles/iam.serviceAccountTokenCreator on {other}.")
    needed = list(_FOR_RECORDS)
    if not request.zone_id:
        needed += _FOR_NEW_ZONES
    if request.dnssec:
        needed += _FOR_SIGNING
    permissions = ", ".join(needed)
    yield Step(f"Give {other or own} roles/dns.admin in the project, or a role with these permissions: {permissions}.")


def _secret_step(request: ZoneRequest) -> Step:
    command = create_command(request.secret, request.namespace, [KEY_FILE])
    return Step("Store the service account's key. FILE is its JSON file:", (command,))


def _adoption(request: ZoneRequest, text: str) -> JsonObject | None:
    """Adopt by name or by number, whichever field of the Provider's schema the text fits."""
    declared: Any = PROVIDERS[request.provider.group]
    fields = declared["spec"]["versions"][0]["zone"]["schemas"]["adoption"]["openAPIV3Schema"]["properties"]
    return {name: text for name, schema in fields.items() if re.fullmatch(schema["pattern"], text)} or None


SETUP = ProviderSetup(
    options=(
        ProviderOption(PROJECT, "ID", "The project of the zone. Required."),
        ProviderOption(IMPERSONATE, "ADDRESS", "A service account to act as."),
    ),
    model=GoogleIdentity,
    identity=identity_spec,
    preparations=_preparations,
    secret_step=_secret_step,
    runtime_values=lambda request: {"settings": {"runtimeIdentityNamespaces": [request.namespace]}},
    dnssec={"state": SIGNED},
    zone_ids=ZoneIds(_adoption, "the name or number of the managed zone, such as example-com"),
    parameters={"sameNameZonePolicy": "Deny"},
)
