"""Cloudflare: the API token and its permissions."""

import re
from collections.abc import Iterator

from kubectl_dns.shared.accounts.model import ProviderOption, ProviderSetup, ZoneIds, ZoneRequest
from kubectl_dns.shared.accounts.secrets import store_step
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.externaldns.accounts.cloudflare import SECRET_KEY, identity_spec
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.providers.cloudflare.identity import CloudflareIdentity
from libdnsapi.api.providers.cloudflare.payloads import ID_PATTERN
from libdnsapi.api.status.dnssec import SIGNED

ACCOUNT = "cloudflare-account-id"
PROXIED = "cloudflare-proxied"


def _preparations(request: ZoneRequest) -> Iterator[Step]:
    permissions = ["Zone, DNS, Edit", "Zone, Zone, Read"]
    if not request.zone_id:
        permissions.append("Zone, Zone, Edit")
    quoted = ", ".join(f'"{permission}"' for permission in permissions)
    yield Step(f"Create an API token that has {quoted}.")
    if request.follows:
        yield Step("Choose a paid plan, or delegate the domain within 28 days. Otherwise Cloudflare deletes the zone.")
    if ACCOUNT not in request.config:
        yield Step(f"If the token has several accounts, or one without zones, add --{ACCOUNT} ID.")


def _adoption(_: ZoneRequest, text: str) -> JsonObject | None:
    return {"zoneID": text} if re.fullmatch(ID_PATTERN, text) else None


SETUP = ProviderSetup(
    options=(
        ProviderOption(
            ACCOUNT,
            "ID",
            "The account. Give it if the token can use several accounts, or if the account has no zones yet.",
        ),
        ProviderOption(
            PROXIED,
            "",
            "Send the pipeline's hosts that serve HTTP through the proxy, unless an object's annotation "
            "cloudflare-proxied is false.",
            pipeline_effect="Its HTTP hosts use Cloudflare's proxy, unless annotated with cloudflare-proxied: false.",
        ),
    ),
    model=CloudflareIdentity,
    identity=identity_spec,
    preparations=_preparations,
    secret_step=lambda request: store_step("the API token", request.secret, request.namespace, [SECRET_KEY]),
    dnssec={"state": SIGNED},
    zone_ids=ZoneIds(_adoption, "the Zone ID from Cloudflare's dashboard: 32 digits and letters a to f"),
)
