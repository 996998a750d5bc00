"""Warnings about a record set that is valid but probably wrong. Admission, status and Events use the same texts."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.domains import is_subdomain, relative_name
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns import generic
from libdnsapi.dns.mail.policy_texts import policy_text_advice
from libdnsapi.dns.names import fqdn, is_address
from libdnsapi.rules.warnings._white_space import trimmed, white_space_advice
from libdnsapi.rules.warnings.full_names import DELETE_FIRST

KNOWN_CAA_TAGS = frozenset({"issue", "issuewild", "issuemail", "issuevmc", "iodef", "contactemail", "contactphone"})
"""The registered properties (IANA, Certification Authority Restriction Properties)."""
ESCAPED = re.compile(r'\\[;"]')
"""Characters that zone files and similar tools escape."""

SHARED = frozenset({RecordType.TXT, RecordType.MX, RecordType.CAA})
"""Types for which several teams often need values at the same name, such as site verifications."""
_HOST_TYPES = frozenset({RecordType.A, RecordType.AAAA, RecordType.MX})
"""The types in which BIND's `check-names` requires host names, which have no underscores."""


@dataclass(frozen=True, slots=True)
class Advice:
    """A warning: a reason for machines and a sentence for people."""

    reason: WarningReason
    message: str


def content_advice(spec: RecordSetSpec) -> Iterator[str]:
    """Yield warnings that depend only on the content."""
    yield from _tag_advice(spec)
    for path, value in _texts(spec):
        text = trimmed(value)
        if text.startswith('"') and text.endswith('"'):
            yield f"spec.{path}: the quotes are published too; values are written without quotes"
        if ESCAPED.search(value):
            yield f"spec.{path}: the backslashes are published too; values are written without escapes"
        yield from (f"spec.{path}: {advice}" for advice in white_space_advice(value))
    yield from _underscore_advice(spec)
    if spec.type is RecordType.SRV and not spec.name.startswith(("_", "*")):
        yield "spec.name: clients look for SRV records at names such as _sip._tcp; are the underscores missing?"
    for path, target in (*spec.targets(), *_rdata_targets(spec)):
        if "." not in target:
            yield f'spec.{path}: "{target}" is a full name of one label, not relative to the Zone; is the rest missing?'
    if spec.txt is not None:
        yield from policy_text_advice(spec.name, spec.txt.values)


def _underscore_advice(spec: RecordSetSpec) -> Iterator[str]:
    for path, name in (("name", spec.name), *spec.targets()) if spec.type in _HOST_TYPES else ():
        if "_" in name:
            yield f'spec.{path}: host names have no "_"; BIND refuses one by default, and so do some clients'


def _tag_advice(spec: RecordSetSpec) -> Iterator[str]:
    for position, record in enumerate(spec.caa.records if spec.caa else ()):
        if record.tag not in KNOWN_CAA_TAGS:
            yield f'spec.caa.records[{position}].tag: "{record.tag}" is not a registered CAA property; is it misspelt?'


def name_advice(spec: RecordSetSpec, domain: str) -> Iterator[str]:
    """Yield warnings about the name in its zone: a full name instead of a relative one, or a CNAME to itself."""
    full = fqdn(spec.name, domain)
    if is_subdomain(spec.name, domain):
        relative = relative_name(spec.name, domain)
        yield f"spec.name is relative to the Zone, so this is {full}; for {spec.name} write {relative}. {DELETE_FIRST}"
    if spec.type is RecordType.PTR and domain.endswith(".in-addr.arpa") and is_address(spec.name):
        remedy = f"write only the numbers that the Zone lacks, reversed. {DELETE_FIRST}"
        yield f"spec.name is an address, so this is {full}; {remedy}"
    if spec.cname is not None and spec.cname.target == full:
        yield f"spec.cname.target is the record's own name {full}: resolvers will find no answer"


def shared_set_advice(type_: RecordType, owner: ObjectKey) -> str:
    """Return a sentence for teams that both need values at one name. It begins with a space. Empty for other types."""
    if type_ not in SHARED:
        return ""
    return f" One RecordSet holds all values of a name and type; ask the owner of {owner} to add yours."


def _texts(spec: RecordSetSpec) -> Iterator[tuple[str, str]]:
    """Yield the texts that the provider writes in quotes, with their paths."""
    for position, value in enumerate(spec.txt.values if spec.txt else ()):
        yield f"txt.values[{position}]", value
    for position, record in enumerate(spec.caa.records if spec.caa else ()):
        yield f"caa.records[{position}].value", record.value


def _rdata_targets(spec: RecordSetSpec) -> Iterator[tuple[str, str]]:
    """Yield the names in valid values of `rdata`, with their paths.

    A final dot is kept, because it shows the intent.
    """
    texts = spec.rdata.values if spec.rdata and spec.type.has_rdata else ()
    for position, text in enumerate(() if generic.size_problem(texts) else texts):
        if generic.problem(spec.type, text) is None and (name := generic.target(generic.parse(spec.type, text))):
            yield f"rdata.values[{position}]", f"{name}." if f"{name}." in text.lower().split() else name
