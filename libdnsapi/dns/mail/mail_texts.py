"""Checks one TXT value without DNS: how it was pasted, SPF, DMARC (RFC 7489 and 9989) and DKIM (RFC 6376 and 8463).

No library fits admission: checkdmarc and pyspf query DNS as they parse. Most commands import this module and check
nothing, so patterns are compiled at their first use.
"""

import base64
import re
from collections.abc import Mapping

from libdnsapi.dns.mail import spf

DMARC, DKIM = "v=dmarc1", "v=dkim1"
_PASTED = {
    r"(\S+\s+){0,2}(IN\s+(\d+\s+)?TXT\s|TXT\s+[\"(v])": "this is a whole line of a zone file; write only its text",
    r"[a-z ]{1,20}:\s+\"?v=(spf|dmarc|dkim)1": "this has a label before the policy; write only the text from v= on",
    r"['`].*['`]$|[\u2018-\u201f\u00ab]|\(\s*\"": "the quotes are published too; values are written without quotes",
    r'("?[vkp]=[^"]*|[^"]*)(?<!=)"\s*"': "the quotes between its parts are published too; join the parts without them",
    r"v[=:-]spf(\s|1[^\s\d;])|(v[:-]|=)?spf1\s|(include|ip[46]):\S": "an SPF policy must begin with v=spf1 and a space",
}
_REQUEST = ("none|quarantine|reject", "none, quarantine or reject")
_URI = r"(mailto:[^\s,@:]+@[^\s,@]+|(?!mailto:)[a-z][a-z0-9+.-]*://[^\s,]+)"
_DMARC_TAGS = {
    **dict.fromkeys(("p", "sp", "np"), _REQUEST),
    **dict.fromkeys(("rua", "ruf"), (rf"{_URI}(\s*,\s*{_URI})*", "like mailto:a@example.com,mailto:b@example.com")),
    **dict.fromkeys(("adkim", "aspf"), ("[rs]", "r or s")),
    "fo": (r"[01ds](\s*:\s*[01ds])*", "0, 1, d or s, with colons between several"),
    "pct": (r"0?\d?\d|100", "a number from 0 to 100"),
    "psd": ("[ynu]", "y, n or u"),
    "rf": (r"[a-z0-9: -]+", "a format such as afrf"),
    "ri": (r"\d+", "a number of seconds"),
    "t": ("[yn]", "y or n"),
}
"""The pattern of each tag's value, and the same in words."""
_KEY_OCTETS = {"rsa": range(64, 4000), "ed25519": range(32, 33)}


def read_version(value: str) -> str:
    """Return the version with which a value begins, in lower case and without white space, or ""."""
    found = re.match(r"v\s*=\s*([a-z0-9]+)([;\s]|$)", value.strip('" '), re.IGNORECASE)
    return f"v={found[1].lower()}" if found else ""


def read_kind(name: str, value: str) -> str:
    """Return the version of the policy that a value is meant to be, or "". A DKIM key may omit its version."""
    if (version := read_version(value)) in {spf.VERSION, DMARC, DKIM}:
        return version
    by_name = DKIM if "._domainkey." in f"{name}." else DMARC if name.partition(".")[0] == "_dmarc" else ""
    return by_name if by_name and re.search(r"\bp\s*=|^MI[GI]", value) else version


def find_pasting_mistake(value: str) -> str:
    """Return a warning if a value has more or less than the text that was to be copied, or ""."""
    return next((advice for form, advice in _PASTED.items() if re.match(form, value, re.IGNORECASE)), "")


def find_policy_mistake(name: str, kind: str, value: str) -> str:
    """Return the first reason why a policy does not work as written, or ""."""
    if kind == spf.VERSION:
        if name.partition(".")[0] == "_dmarc" or "._domainkey." in f"{name}.":
            return "receivers look for an SPF policy at the domain that sends the mail, not at this name"
        return spf.find_problem(re.sub(r"^[vV]\s*=\s*", "v=", value))  # such white space has its own warning
    if kind not in {DMARC, DKIM}:
        return ""
    if not re.search(r"^\*|_dmarc" if kind == DMARC else r"^\*|\._domainkey|_dkim", name):
        place = "a DMARC policy at _dmarc" if kind == DMARC else "a DKIM key at SELECTOR._domainkey"
        return f"receivers look for {place}.DOMAIN; at another name it works only as the target of a CNAME"
    return _check_tags(name, kind, value)


def _check_tags(name: str, kind: str, value: str) -> str:
    tags = dict[str, str]()
    for part in filter(str.strip, value.split(";")):
        tag, equals, content = map(str.strip, part.partition("="))
        tag = tag.lower() if kind == DMARC else tag
        if not (equals and tag.isidentifier()) or (tag != "n" and re.search(r"\s[a-z]+=[^\s=]", content)):
            return f"{part.strip()[:60]!a} is not one tag; write TAG=VALUE, with semicolons between the tags"
        if tag in tags:
            return f"the tag {tag[:60]!a} may appear only once"
        tags[tag] = content
    version = kind.removeprefix("v=").upper()
    if (kind == DMARC or "v" in tags) and next(iter(tags.items())) != ("v", version):
        return f'this text must begin with exactly "v={version};"'
    tags.pop("v", None)
    return _check_dmarc(name, tags) if kind == DMARC else _check_dkim(tags)


def _check_dmarc(name: str, tags: Mapping[str, str]) -> str:
    for tag, content in tags.items():
        if tag not in _DMARC_TAGS:
            return f"receivers ignore the unknown DMARC tag {tag[:60]!a}; is it misspelt?"
        form, words = _DMARC_TAGS[tag]
        if not re.fullmatch(form, content.lower()):
            return f"the DMARC tag {tag}= must be {words}"
    if tags.keys().isdisjoint({"p", "rua"}) and "_report._dmarc" not in name:
        return "this DMARC policy has no p=; add p=none, p=quarantine or p=reject"
    return ""


def _check_dkim(tags: Mapping[str, str]) -> str:
    if "p" not in tags:
        return "this DKIM record has no key; add p= with the public key"
    if (sizes := _KEY_OCTETS.get(tags.get("k", "rsa").lower())) is None:
        return "the DKIM tag k= must be rsa or ed25519"
    letters = "".join(tags["p"].split()).rstrip("=")  # white space is allowed, and padding is optional
    try:
        key = base64.b64decode(letters + "=" * (-len(letters) % 4), validate=True)
    except ValueError:
        return "the DKIM key in p= is not valid base64; copy it again"
    # An RSA key begins with its own length (DER). An empty key is a revoked one.
    stated = {b"\x30\x81": 3 + int.from_bytes(key[2:3]), b"\x30\x82": 4 + int.from_bytes(key[2:4])}.get(key[:2], 0)
    if key and (len(key) not in sizes or (stated in sizes and stated != len(key))):
        return "the DKIM key in p= has the wrong length; copy the whole key again"
    return ""
