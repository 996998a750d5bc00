"""The rules for all imports. They run behind the readers, so that a record fares alike in every format.

What depends on the provider that gets the records is in `fitting.py`.
"""

from dataclasses import replace

from kubectl_dns.commands.import_ import FORMATS, acme_tokens, dnssec_records
from kubectl_dns.readers.found import Read
from kubectl_dns.terminal.errors import CommandError


def apply_common_rules(read: Read, name: str) -> Read:
    """Mark the record sets that no import takes. Raises CommandError if the input, called `name`, has no records."""
    if read.found and not any(imported.type for imported in read.found):
        message = f"{name} has no records in a known format: read as {read.format}, no entry has a type"
        raise CommandError(message, f"Known are: {', '.join(FORMATS)} (--format).")
    read = acme_tokens.without_tokens(read)
    return replace(read, found=dnssec_records.left_out(read))
