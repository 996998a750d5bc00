"""Converts the names of zones: Cloudflare lists them in Unicode, and dnsapi has them in Punycode. Pure.

This is plain Punycode (RFC 3492) for each label. The IDNA codecs do not fit: that of 2003 turns ß into ss, which is
another domain, and that of 2008 refuses registered names with symbols.
"""

PREFIX = "xn--"


def to_ascii(name: str) -> str:
    """Return a name in lower case and Punycode."""
    labels = (label if label.isascii() else PREFIX + label.encode("punycode").decode() for label in name.split("."))
    return ".".join(labels).lower()


def to_unicode(name: str) -> str:
    """Return a name in Unicode. A label that only looks like Punycode stays as it is."""
    return ".".join(map(_decoded, name.split(".")))


def _decoded(label: str) -> str:
    if not label.startswith(PREFIX):
        return label
    try:
        text = label.removeprefix(PREFIX).encode().decode("punycode")
    except UnicodeError:
        return label
    return text if to_ascii(text) == label and not any("\ud800" <= char <= "\udfff" for char in text) else label
