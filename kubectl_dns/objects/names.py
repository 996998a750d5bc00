"""Spells a DNS name from a file, an argument or a source object as this API does."""

LONGEST_NAME = 1024
"""The maximum length of a name in any spelling. Converting a longer text to Punycode would be very slow."""


def canonical(name: str) -> str:
    """Return a name as this API writes it: lower case, ASCII, no final dot. Raises ValueError for an invalid name."""
    bare = name.strip().rstrip(".").lower()
    if bare.isascii():
        return bare
    if len(bare) > LONGEST_NAME:
        raise ValueError(name)
    import dns.exception  # noqa: PLC0415 — a slow import, for names that are not ASCII only
    import dns.name  # noqa: PLC0415

    try:
        return dns.name.from_unicode(bare, None, dns.name.IDNA_2008_Practical).to_text(omit_final_dot=True).lower()
    except (dns.exception.DNSException, UnicodeError) as error:
        raise ValueError(name) from error
