"""Reads the values that Cloudflare spells differently from a zone file. Stored digests contain the results. Pure."""

from libdnsapi.dns.presentation import caa_parts, rdata_meaning, txt_octets


def _name(text: str) -> str:
    (name,) = text.lower().split()
    return name.removesuffix(".") or "."


def _mx(text: str) -> str:
    preference, exchange = text.split()
    return f"{int(preference)} {_name(exchange)}"


def _txt(text: str) -> str:
    """Read quoted strings. Older records are listed as their bare text."""
    return txt_octets(text).decode("latin-1") if text.startswith('"') else text


def _caa(text: str) -> str:
    flags, tag, value = caa_parts(text)
    return f"{flags} {tag} {value.decode('latin-1')}"


def _srv(text: str) -> str:
    """Parse an SRV value only if it came from `data`, and so ends with a dot. `content` may leave out the priority."""
    if not text.endswith("."):
        raise ValueError(text)
    return rdata_meaning("SRV", text)


READERS = {"TXT": _txt, "CNAME": _name, "MX": _mx, "CAA": _caa, "NS": _name, "SRV": _srv}
