"""Warns of the domain filters that a managed Zone's rule cannot follow. Pure.

The pipeline filters what it publishes. But a team can also write RecordSets, and then only the Zone's rule decides.
That rule covers the whole zone, apart from the domains in `domainFilter.exclude`.
"""

from collections.abc import Sequence

from kubectl_dns.commands.migrate.external_dns import domains, zones
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.shapes import mapping
from kubectl_dns.commands.migrate.external_dns.target import Target
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.domains import is_below


def warn_of_unfollowed_filters(drafts: Sequence[Draft], target: Target) -> None:
    """Note each managed pipeline whose Zones would admit names that ExternalDNS left out."""
    for draft in drafts:
        if "zones" in draft.spec:
            continue
        if draft.get_value("regex-domain-filter") or "regexExclude" in mapping(draft.spec, "domainFilter"):
            cause = "the Zones' rule cannot follow a regular expression"
        elif below := _list_below_their_zones(draft, target):
            cause = f"{below[0]} may lie below its zone's domain, and the Zone's rule covers the whole zone"
        else:
            continue
        words = f"{cause}. With a RecordSet, a team could publish a name that ExternalDNS left out"
        command = spell_dns("init", "DOMAIN", provider="PROVIDER", no_pipeline=True, owner="NAMESPACE=NAMES")
        step = f"Write each Zone with `{command}`, and run this command again with --zone NAMESPACE/NAME"
        draft.note(SettingOutcome.WIDER, "the domain filter", f"{words}. {step}")


def _list_below_their_zones(draft: Draft, target: Target) -> list[str]:
    """Return the included domains that are, or may be, only a part of a zone."""
    included = [domain.removeprefix(".") for domain in domains.listed(draft, "domain-filter")]
    highest = [domain for domain in included if not any(is_below(domain, other) for other in included)]
    if known := zones.list_known_domains(draft, target):
        return [domain for domain in highest if any(is_below(domain, zone) for zone in known)]
    if draft.may_have_parent or zones.finds_parents(draft):
        return [domain for domain in highest if domain.count(".") > 1]
    return []
