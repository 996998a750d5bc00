"""The whole table, and the row of a name."""

from kubectl_dns.commands.migrate.external_dns.table import clouds, general, providers
from kubectl_dns.commands.migrate.external_dns.table.rows import Row

SECTIONS = {
    "Names, types and policy": general.NAMES,
    "Ownership": general.MARKERS,
    "Sources": general.SOURCES,
    "Route 53": providers.AWS,
    "Cloudflare": providers.CLOUDFLARE,
    "DNS servers": providers.RFC2136,
    **clouds.SECTIONS,
    "The process": general.PROCESS,
}
FLAGS = {name: row for rows in SECTIONS.values() for row in rows for name in row.names.split()}
VARIABLES = {name: row for row in providers.VARIABLES for name in row.names.split()}


def row_of(flag: str) -> Row:
    """Return the translation table's row for an ExternalDNS flag. An unknown flag gets a fallback row."""
    return FLAGS.get(flag, providers.OF_ANOTHER if flag.startswith(providers.OTHER_PROVIDERS) else providers.UNKNOWN)
