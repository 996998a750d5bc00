"""Turns --owner and --subdomains into rules of the Zone. An --owner gets the same names as in `import`."""

from collections.abc import Iterator

from kubectl_dns.client.cluster import Document
from kubectl_dns.imports.target import ImportOwner, given_owner
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api._domains import is_subdomain, relative_name
from libdnsapi.api._labels import key_problem
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.references import is_namespace_name
from libdnsapi.contract._specs.zones import MAX_ENTRIES
from libdnsapi.dns.names import domain_name_problem, record_name_problem

TYPES = ("A", "AAAA", "CNAME", "TXT", "MX", "SRV", "CAA", "HTTPS")
"""Enough for web sites, mail and certificates. NS and DS are missing, because a delegation escapes the Zone's rules."""


def owner(text: str, domain: str) -> ImportOwner:
    """Read one --owner. A namespace alone gets its own name and all names below that. Raises CommandError."""
    if not is_namespace_name(text.partition("=")[0]):
        raise CommandError(f"--owner {text}: write NAMESPACE or NAMESPACE=NAMES, such as 'team-a=*.apps,www'")
    found = given_owner(text if "=" in text else f"{text}={text},*.{text}")
    for name in found.patterns:
        if "=" in text and is_subdomain(name, domain):
            relative = relative_name(name, domain)
            raise CommandError(f"--owner {text}: names are relative to the zone, so write {relative}")
        if record_name_problem(name.replace("*", "x"), RecordType.CNAME):
            raise CommandError(f"--owner {text}: {name} is not a record name; write it in ASCII, with * for any text")
    return found


def rule(team: ImportOwner) -> Document:
    """Return an entry of `allowedRecordSets`. Only the API server can set the label that it selects."""
    patterns = (name.replace(".", r"\.").replace("*", ".*") for name in team.patterns)
    return {
        "namespaces": {"selector": {"matchLabels": {"kubernetes.io/metadata.name": team.namespace}}},
        "records": [{"name": {"pattern": "|".join(patterns)}, "types": [*TYPES]}],
    }


def build_subdomain_rule(parent: str, domain: str) -> Document:
    """Return the rule that gives each labelled namespace its own subdomain below a name."""
    pattern = r"(.+\.)?{namespace}\." + parent.replace(".", r"\.")
    return {
        "namespaces": {"selector": {"matchLabels": {f"{domain}/dns": "true"}}},
        "records": [{"name": {"pattern": pattern}, "types": [*TYPES]}],
    }


def check_rules(owners: int, parent: str | None, domain: str) -> Iterator[str]:
    """Yield the mistakes in the number of --owner, and in --subdomains."""
    if owners + bool(parent) > MAX_ENTRIES:
        yield f"a Zone has at most {MAX_ENTRIES} rules, and each --owner is one; --subdomains admits all teams with one"
    if parent is None or domain_name_problem(domain):
        return
    if is_subdomain(parent, domain) or domain_name_problem(f"x.{parent}.{domain}"):
        yield "--subdomains must be a lower-case name without the zone's domain, such as apps"
    if key_problem(f"{domain}/dns"):
        yield f"--subdomains cannot be used here, because no label can be called {domain}/dns"
