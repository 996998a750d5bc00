"""Cloudflare: the token, the proxy, and the automatic TTL. Pure."""

from collections.abc import Mapping

from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.flags import Given
from kubectl_dns.commands.migrate.external_dns.providers import secrets
from kubectl_dns.commands.migrate.external_dns.providers.ttls import seconds
from kubectl_dns.terminal.steps import Step

AUTO = 1
"""ExternalDNS's default TTL, which Cloudflare shows as Auto."""


def translate(draft: Draft, given: Mapping[str, Given]) -> None:
    """Set the pipeline's Cloudflare config and default TTL. Without --zone, also set the API token's Secret."""
    del given
    draft.put("spec.defaults.ttl", seconds(draft, "min-ttl") or AUTO)
    for flag in ("cloudflare-proxied", "cloudflare-record-comment"):
        draft.put(f"spec.config.{flag}", draft.get_value(flag))
    if draft.request.zones:
        return
    secrets.require(draft, {"token": "CF_API_TOKEN"}, "the API token")
    words = (
        "The API token needs Zone:Read and DNS:Edit, as for ExternalDNS. A global API key does not work. "
        "If the token can use several accounts, add cloudflare-account-id to spec.config."
    )
    draft.rights.append(Step(words))
