"""Turns --owner, --subdomains and --all-namespaces into rules of the Zone."""

from collections.abc import Iterator

from kubectl_dns.client.cluster import Document
from kubectl_dns.readers.target import ImportOwner, given_owner
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api._domains import is_subdomain
from libdnsapi.api._labels import key_problem
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.externaldns.dnsprovider import DEFAULT_TYPES, ORDINARY_NAMES
from libdnsapi.dns._team_names import NAME_LABEL
from libdnsapi.dns.names import APEX, domain_name_problem, record_name_problem

TYPES = ("A", "AAAA", "CNAME", "TXT", "MX", "SRV", "CAA", "HTTPS")
"""Enough for web sites, mail and certificates. NS and DS are missing, because a delegation escapes the Zone's rules."""


def read_owner(text: str, domain: str) -> ImportOwner:
    """Read one --owner as `import` does. Raises CommandError, also for names that cannot become a rule."""
    owner = given_owner(text, domain)
    for name in owner.patterns:
        if record_name_problem(name.replace("*", "x"), RecordType.CNAME):
            raise CommandError(f"--owner {text}: {name} is not a record name; write it in ASCII, with * for any text")
    return owner


def build_owner_rule(team: ImportOwner) -> Document:
    """Return the entry of `allowedRecordSets` for one --owner."""
    patterns = (name.replace(".", r"\.").replace("*", ".*") for name in team.patterns)
    return {
        "namespaces": {"selector": {"matchLabels": {NAME_LABEL: team.namespace}}},
        "records": [{"name": {"pattern": "|".join(patterns)}, "types": [*TYPES]}],
    }


def build_subdomain_rule(parent: str, domain: str) -> Document:
    """Return the rule that gives each labelled namespace its own subdomain below a name."""
    pattern = r"(.+\.)?{namespace}"
    if parent != APEX:
        pattern += f".{parent}".replace(".", r"\.")
    return {
        "namespaces": {"selector": {"matchLabels": {name_label(domain): "true"}}},
        "records": [{"name": {"pattern": pattern}, "types": [*TYPES]}],
    }


def build_open_rule() -> Document:
    """Return the rule that admits every namespace to host names, as a managed pipeline does by default.

    The apex, wildcards and names with an underscore are left out, because they decide about mail and certificates.
    """
    # Admission refuses an empty selector, since it is too easily written by mistake.
    every_namespace = {"matchExpressions": [{"key": NAME_LABEL, "operator": "Exists"}]}
    return {
        "namespaces": {"selector": every_namespace},
        "records": [{"name": {"pattern": ORDINARY_NAMES}, "types": [*DEFAULT_TYPES]}],
    }


def name_label(domain: str) -> str:
    """Return the key of the label that gives a namespace its subdomain."""
    return f"{domain}/dns"


def check_subdomains(parent: str, domain: str) -> Iterator[str]:
    """Yield the mistakes in --subdomains. A wrong domain is reported elsewhere."""
    if domain_name_problem(domain):
        return
    is_relative_name = not (is_subdomain(parent, domain) or domain_name_problem(f"x.{parent}.{domain}"))
    if parent != APEX and not is_relative_name:
        yield "--subdomains must be a lower-case name without the zone's domain, such as apps, or @ for the domain"
    if key_problem(name_label(domain)):
        yield f"--subdomains cannot be used here, because no label can be called {name_label(domain)}"
