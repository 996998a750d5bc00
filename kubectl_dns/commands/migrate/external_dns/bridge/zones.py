"""The zones of a bridged pipeline. Only the user knows them and their witnesses. Pure."""

from kubectl_dns.commands.migrate.external_dns import domains
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.installation import missing_variables, with_blanks
from kubectl_dns.commands.migrate.external_dns.notes import Fate, Option
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.bridge._pipeline import ZONE_WORDS, ZONES, entries, zone_of, zone_problems
from libdnsapi.dns.names import is_subdomain

OPTION = "--witness"
_WHAT = (
    "A witness is a record that the provider lists, and that neither ExternalDNS nor dnsapi manages. NAME is relative "
    "to the domain. If there is none, create the TXT record _dnsapi"
)


def translate(draft: Draft) -> None:
    """Set a bridged pipeline's zones from the matching --witness options. Each --domain-filter domain needs one."""
    wanted = [one.removeprefix(".") for one in domains.listed(draft, "domain-filter")]
    named = {entry: _domain(entry) for text in draft.request.witnesses for entry in entries(text)}
    used = {entry: domain for entry, domain in named.items() if not wanted or any(_meet(domain, one) for one in wanted)}
    for entry in (entry for entry in named if entry not in used):
        draft.note(Fate.NOT_NEEDED, f"{OPTION} {entry}", "its domain is outside --domain-filter")
    bare = [one for one in wanted if not any(is_subdomain(one, domain) for domain in used.values())]
    missing = [one for one in bare if not any(_meet(one, domain) for domain in used.values())]
    if missing or not used:
        asked = _highest(missing or _unknown(draft))
        options = " ".join(f"{OPTION} {one}=NAME/TYPE" for one in asked or ["DOMAIN"])
        needed = (Option(OPTION, f"{one}=<NAME/TYPE>") for one in asked or ["<DOMAIN>"])
        unused = (domain for entry, domain in named.items() if entry not in used)
        typos = "".join(f"{domain} matches no domain of --domain-filter, and " for domain in unused)
        draft.note(Fate.REFUSED, OPTION, f"{typos}each zone needs a witness. Add {options}. {_WHAT}", *needed)
        return
    for problem in zone_problems(",".join(used)):
        draft.note(Fate.REFUSED, OPTION, problem)
    if bare or not wanted:
        words = f"names outside {', '.join(used.values())} get no more updates. Add {OPTION} for each further zone"
        draft.note(Fate.UNSUPPORTED, "other domains", words)
    draft.put(f"spec.config.{ZONES}", ",".join(used))


def _unknown(draft: Draft) -> list[str]:
    """Return the domains of a domain filter with unresolved variables. Each variable becomes a placeholder."""
    values = draft.given["domain-filter"].values if "domain-filter" in draft.refused else ()
    return [with_blanks(one).strip(".") for one in values] if any(map(missing_variables, values)) else []


def _domain(entry: str) -> str:
    if (zone := zone_of(entry)) is None:
        raise CommandError(f"{OPTION} {entry[:253]}: write {ZONE_WORDS}")
    return zone.domain


def _meet(one: str, other: str) -> bool:
    return is_subdomain(one, other) or is_subdomain(other, one)


def _highest(found: list[str]) -> list[str]:
    return [one for one in found if not any(one != other and is_subdomain(one, other) for other in found)]
