"""The zones of a bridged pipeline. Only the user knows them and their witnesses. Pure."""

from kubectl_dns.commands.migrate.external_dns import domains
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.installation import missing_variables, with_blanks
from kubectl_dns.commands.migrate.external_dns.notes import Option, SettingOutcome
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.externaldns.pipeline_types.bridge import ZONE_WORDS, ZONES, entries, zone_of, zone_problems
from libdnsapi.dns.names import is_subdomain

OPTION = "--witness"
_WHAT = (
    "A witness is a record that the provider lists, and that neither ExternalDNS nor dnsapi manages. NAME is relative "
    "to the domain. If there is none, create the TXT record _dnsapi"
)


def translate(draft: Draft) -> None:
    """Set a bridged pipeline's zones from the matching --witness options. Each --domain-filter domain needs one."""
    wanted = [domain.removeprefix(".") for domain in domains.listed(draft, "domain-filter")]

    used: dict[str, str] = {}
    unused: list[str] = []
    for entry, zone in _read_witnesses(draft).items():
        if not wanted or _meets_any(zone, wanted):
            used[entry] = zone
        else:
            unused.append(zone)
            draft.note(SettingOutcome.NOT_NEEDED, f"{OPTION} {entry}", "its domain is outside --domain-filter")

    zones = list(used.values())
    missing = [domain for domain in wanted if not _meets_any(domain, zones)]
    if missing or not used:
        _ask_for_witnesses(draft, _highest(missing or _unknown(draft)), unused)
        return

    for problem in zone_problems(",".join(used)):
        draft.note(SettingOutcome.REFUSED, OPTION, problem)
    # A zone below a wanted domain has only a part of its names.
    has_all_names = bool(wanted) and all(_is_in_any(domain, zones) for domain in wanted)
    if not has_all_names:
        words = f"names outside {', '.join(zones)} get no more updates. Add {OPTION} for each further zone"
        draft.note(SettingOutcome.UNSUPPORTED, "other domains", words)
    draft.put(f"spec.config.{ZONES}", ",".join(used))


def _read_witnesses(draft: Draft) -> dict[str, str]:
    """Return the zone's domain for each entry of --witness."""
    zones = {}
    for text in draft.request.witnesses:
        for entry in entries(text):
            zones[entry] = _domain(entry)
    return zones


def _ask_for_witnesses(draft: Draft, asked: list[str], unused: list[str]) -> None:
    """Refuse the pipeline until these domains have witnesses. The `unused` domains may be typing errors."""
    options = " ".join(f"{OPTION} {domain}=NAME/TYPE" for domain in asked or ["DOMAIN"])
    needed = [Option(OPTION, f"{domain}=<NAME/TYPE>") for domain in asked or ["<DOMAIN>"]]
    typos = "".join(f"{domain} matches no domain of --domain-filter, and " for domain in unused)
    draft.note(SettingOutcome.REFUSED, OPTION, f"{typos}each zone needs a witness. Add {options}. {_WHAT}", *needed)


def _unknown(draft: Draft) -> list[str]:
    """Return the domains of a domain filter with unresolved variables. Each variable becomes a placeholder."""
    values = draft.given["domain-filter"].values if "domain-filter" in draft.refused else ()
    return [with_blanks(value).strip(".") for value in values] if any(map(missing_variables, values)) else []


def _domain(entry: str) -> str:
    if (zone := zone_of(entry)) is None:
        raise CommandError(f"{OPTION} {entry[:253]}: write {ZONE_WORDS}")
    return zone.domain


def _is_in_any(domain: str, others: list[str]) -> bool:
    return any(is_subdomain(domain, other) for other in others)


def _meets_any(domain: str, others: list[str]) -> bool:
    """Return True if a domain is at, below or above one of the others."""
    return _is_in_any(domain, others) or any(is_subdomain(other, domain) for other in others)


def _highest(found: list[str]) -> list[str]:
    highest = []
    for domain in found:
        others = [other for other in found if other != domain]
        if not _is_in_any(domain, others):
            highest.append(domain)
    return highest
