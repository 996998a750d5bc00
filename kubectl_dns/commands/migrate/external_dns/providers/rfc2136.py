"""DNS servers: the server, its zones and the TSIG key. Pure."""

import re
from collections.abc import Mapping

from kubectl_dns.commands.migrate.external_dns import domains
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.flags import Given, variable_of
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome, setting
from kubectl_dns.commands.migrate.external_dns.providers import secrets
from kubectl_dns.commands.migrate.external_dns.providers.ttls import seconds
from kubectl_dns.shared.accounts.providers.rfc2136 import ALGORITHM, allow_transfer
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.externaldns.dnsprovider import DEFAULT_TTL
from libdnsapi.api.externaldns.pipeline_types.rfc2136 import HOST, KEY_NAME, PORT, ZONE
from libdnsapi.api.providers.rfc2136.identity import KEY_NAME_PATTERN, PORT_PATTERN

_SHAPES = {
    HOST: (r"[\w.-]+|[0-9a-fA-F:.]+", "must be the name or address of the server"),
    PORT: (f"|{PORT_PATTERN}", "must be a port such as 53"),
    KEY_NAME: (KEY_NAME_PATTERN.replace("$", r"\.?"), "must be the name of the TSIG key"),
    ALGORITHM: ("|hmac-sha(256|384|512)", "must be hmac-sha256, hmac-sha384 or hmac-sha512; create such a key"),
}


def translate(draft: Draft, given: Mapping[str, Given]) -> None:
    """Set the pipeline's default TTL. Without --zone, also set its DNS server, zones and TSIG Secret."""
    ttl = max(seconds(draft, "min-ttl"), seconds(draft, "rfc2136-min-ttl"))
    draft.put("spec.defaults.ttl", ttl or DEFAULT_TTL)
    if not ttl:
        words = f"ExternalDNS wrote 0, which dnsapi corrects to {DEFAULT_TTL}. For another, add --set min-ttl=60s"
        draft.note(SettingOutcome.REMARK, "TTL", words)
    if not any("true" in given[flag].values for flag in ("rfc2136-axfr", "rfc2136-tsig-axfr") if flag in given):
        words = (
            "ExternalDNS had none, so it only added records. dnsapi also changes and deletes them, as spec.policy says"
        )
        draft.note(SettingOutcome.REMARK, "zone transfers", words)
    if draft.spec.pop("zoneIDFilter", None):
        draft.revise("zone-id-filter", SettingOutcome.NOT_NEEDED, "ExternalDNS ignores it with this provider")
    if not draft.request.zones:
        _server(draft)


def _server(draft: Draft) -> None:
    for flag, (pattern, words) in _SHAPES.items():
        if not re.fullmatch(pattern, draft.get_value(flag)):
            draft.revise(flag, SettingOutcome.REFUSED, f"{words}. Add --set {flag}=VALUE", setting(flag))
        draft.put(f"spec.config.{flag}", draft.get_value(flag))
    if len(draft.get_values(HOST)) > 1:
        draft.note(
            SettingOutcome.UNSUPPORTED, f"further values of --{HOST}", "dnsapi sends all updates to the first server"
        )
    zones = domains.listed(draft, ZONE)
    if not zones:
        draft.revise(
            ZONE,
            SettingOutcome.REFUSED,
            f"dnsapi must know the server's zones. Add --set {ZONE}=DOMAIN for each",
            setting(ZONE),
        )
    draft.put(f"spec.config.{ZONE}", ",".join(zones))
    secrets.require(draft, {"secret": variable_of("rfc2136-tsig-secret")}, "the TSIG secret")
    words = "The key must be allowed to update and to transfer each zone, from the addresses of dnsapi's pods. In BIND:"
    draft.rights.append(Step(words, (allow_transfer(draft.get_value(KEY_NAME)),)))
