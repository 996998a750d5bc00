"""Turns --owner into a rule of the Zone. The rule admits the names that `import` gives to the same --owner."""

from kubectl_dns.client.cluster import Document
from kubectl_dns.imports.target import ImportOwner, given_owner
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api._domains import is_subdomain, relative_name
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.references import is_namespace_name
from libdnsapi.dns.names import record_name_problem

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
