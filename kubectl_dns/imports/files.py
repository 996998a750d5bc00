"""Reads files with any encoding and line ends, and detects their format."""

import codecs
import contextlib
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import PurePath
from typing import Any

from kubectl_dns.errors import CommandError
from kubectl_dns.imports import FORMATS, dnsendpoint, octodns, recordsets, route53, terraform
from kubectl_dns.imports.documents import JSON, documents
from kubectl_dns.imports.found import Read, canonical
from libdnsapi.dns._rdata import TYPES

_MARKS = (
    (codecs.BOM_UTF8, "utf-8"),
    (codecs.BOM_UTF32_LE, "utf-32-le"),
    (codecs.BOM_UTF32_BE, "utf-32-be"),
    (codecs.BOM_UTF16_LE, "utf-16-le"),
    (codecs.BOM_UTF16_BE, "utf-16-be"),
)
_SUSPECTS = {"\u00a0": "a no-break space, as text from web pages has", "\x1b": "colour codes of a terminal"}
_QUOTED = re.compile(r'"(?>.*?"").*"')
"""A line as spreadsheets save it where a cell has quotes."""
_TABLE = re.compile(r"[^\s,;:{]+([,;])[^,;]*\1")
_ZONE_FILE = re.compile(
    r"^(?:\$(?:ORIGIN|TTL|GENERATE|INCLUDE)\b|[^\s:#]*[ \t]+(?:\d\w*[ \t]+)?(?:(?:IN|CH|HS)[ \t]+)?(?:\d\w*[ \t]+)?"
    rf"(?:SOA|SRV|PTR|{'|'.join(TYPES)})[ \t]+\S)",
    re.MULTILINE | re.IGNORECASE,
)


def decoded(content: bytes) -> str:
    """Return a file's text with plain line ends: UTF-8 or UTF-16, else as Windows saves it."""
    for mark, encoding in _MARKS:
        if content.startswith(mark):
            text = content[len(mark) :].decode(encoding, errors="replace")
            break
    else:
        try:
            text = content.decode()
        except UnicodeDecodeError:
            text = content.decode("cp1252", errors="replace")
    return text.replace("\r\n", "\n").replace("\r", "\n")


def read(content: bytes, name: str, domain: str, form: str | None) -> Read:
    """Read a file of any format; `form` says which, None to look at the content."""
    text = decoded(content)
    if not text.strip():
        raise CommandError(f"{name} is empty")
    try:
        wanted = canonical(domain)
    except ValueError as error:
        raise CommandError(f"--domain {domain}: this is not a domain name") from error
    with hints(text):
        return _read(text, name, wanted, form)


@contextlib.contextmanager
def hints(text: str) -> Iterator[None]:
    """Add to an error about a text what most likely causes it."""
    try:
        yield
    except CommandError as error:
        raise CommandError(error.message, *error.hints, *_suspects(text), code=error.code) from error


@contextlib.contextmanager
def named(name: str) -> Iterator[None]:
    """Put the name of a file in front of an error about its content."""
    try:
        yield
    except CommandError as error:
        raise CommandError(f"{name}: {error.message}", *error.hints, code=error.code) from error


def _suspects(text: str) -> Iterator[str]:
    """Yield what in a text most likely keeps it from being read."""
    lines = text.split("\n")
    if text.startswith("```"):
        yield "Line 1 is a code fence of Markdown: remove it, and the one at the end."
    if text.startswith(("RESOURCERECORDSETS", "-----")):
        yield "This is a text or a table for people: save the answer of `aws` with --output json."
    if text.startswith("//"):
        yield "JSON has no comments: remove line 1."
    for sign, name in _SUSPECTS.items():
        number = next((number for number, line in enumerate(lines, 1) if sign in line), None)
        if number is not None:
            yield f"Line {number} has {name}. Replace it with a normal space."
    quoted = next((number for number, line in enumerate(lines, 1) if _QUOTED.fullmatch(line.rstrip())), None)
    if quoted is not None:
        yield f"Line {quoted} is in quotes, as spreadsheets save it. Remove the outer quotes and each second inner one."
    if _TABLE.match(text):
        yield "This looks like a table (CSV). Export the zone as a zone file instead."


def _read(text: str, name: str, wanted: str, form: str | None) -> Read:
    if form == "bind" or (form is None and not text.lstrip().startswith(JSON) and _ZONE_FILE.search(text)):
        from kubectl_dns.imports import bind  # noqa: PLC0415 — a slow import that the other formats do not need

        with named(name):
            return bind.read(text, wanted)
    found = documents(text, name, lists=True)
    if not found:
        raise CommandError(f"{name} is neither a zone file nor JSON or YAML with records")
    reader = form or _recognised(found, name)
    if reader == "octodns":
        wanted = wanted or _domain_of(name)
        found = documents(text, name, plain=True, lists=True)
    if len(found) > 1 and reader not in {"dnsendpoint", "manifests"}:
        raise CommandError(f"{name} has {len(found)} documents, but a {reader} file has one", "Import each by itself.")
    try:
        with named(name):
            return _READERS[reader](found, wanted)
    except ValueError as error:
        raise CommandError(f"{name}: {error}") from error
    except (AttributeError, KeyError, TypeError) as error:
        raise CommandError(f"{name} does not have the structure of a {reader} file") from error


_READERS: Mapping[str, Callable[[Sequence[Mapping[str, Any]], str], Read]] = {
    "route53": lambda documents, domain: route53.read(documents[0], domain),
    "octodns": lambda documents, domain: octodns.read(documents[0], domain),
    "terraform": lambda documents, domain: terraform.read(documents[0], domain),
    "dnsendpoint": dnsendpoint.read,
    "manifests": recordsets.read,
}


def _recognised(documents: Sequence[Mapping[str, Any]], name: str) -> str:
    """Return the format of a file, detected from its content."""
    document = documents[0]
    if "ResourceRecordSets" in document:
        return "route53"
    if "terraform_version" in document and "values" in document:
        return "terraform"
    if "terraform_version" in document:
        raise CommandError(f"{name} is a raw Terraform state: use the output of `terraform show -json`")
    if recordsets.among(documents):
        return "manifests"
    if str(document.get("kind")) in {"DNSEndpoint", "DNSEndpointList", "List"}:
        return "dnsendpoint"
    if all(isinstance(value, dict | list) for value in document.values()) and "apiVersion" not in document:
        return "octodns"
    raise CommandError(f"{name} has no records in a known format", f"Known are: {', '.join(FORMATS)} (--format).")


def _domain_of(name: str) -> str:
    """Return the domain that a file is named after: example.com.yaml."""
    stem = PurePath(name).name
    for ending in (".yaml", ".yml"):
        stem = stem.removesuffix(ending)
    try:
        return canonical(stem) if "." in stem.rstrip(".") else ""
    except ValueError:
        return ""
