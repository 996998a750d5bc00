"""Names and values as zone files write them (RFC 1035, section 5). Whatever they hold, each stays one field."""

import ipaddress
import re

import dns.exception
import dns.name

from kubectl_dns.claims import ALIAS
from libdnsapi.dns.presentation import caa_text, txt_text

_CAA = re.compile(r'(\d+) ([a-z0-9]+) (".*")', re.DOTALL)


def name(text: str) -> str:
    """Return a name with escapes and a final dot. Raises ValueError if DNS cannot hold it."""
    labels = () if text == "." else text.encode().split(b".")
    try:
        return dns.name.Name((*labels, b"")).to_text()
    except dns.exception.DNSException as error:
        raise ValueError(text) from error


def rdata(type_: str, value: str) -> str:
    """Return a value of a ClaimedRecord with escapes. Raises ValueError if it is no value of this type."""
    if value.startswith(ALIAS):
        raise ValueError(value)
    match type_:
        case "A":
            return str(ipaddress.IPv4Address(value))
        case "AAAA" if ipaddress.IPv6Address(value).scope_id is None:
            return value
        case "CNAME" | "NS":
            return name(value)
        case "MX":
            preference, exchange = value.split(" ", 1)
            return f"{int(preference)} {name(exchange)}"
        case "TXT":
            return txt_text(plain(value))
        case "CAA":
            return caa_text(*authorisation(value))
        case _:
            raise ValueError(value)


def authorisation(value: str) -> tuple[int, str, str]:
    """Return flags, tag and text of a CAA value. Raises ValueError if it is none."""
    found = _CAA.fullmatch(value)
    if found is None:
        raise ValueError(value)
    return int(found[1]), found[2], plain(found[3])


def plain(value: str) -> str:
    """Undo the quotes of a text."""
    return re.sub(r"\\(.)", r"\1", value[1:-1])
