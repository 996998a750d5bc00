"""The record bodies, which RecordSets and ledger items share."""

from collections.abc import Iterator
from enum import StrEnum
from typing import Annotated

from pydantic import AfterValidator, ConfigDict, Field, WithJsonSchema
from pydantic.config import JsonDict

from libdnsapi.api.dns.references import LocalRef
from libdnsapi.api.kubernetes.schema import OPEN_OBJECT, claim_validations, rule, spoken
from libdnsapi.api.meta import JsonObject, WireModel

MAX_VALUES = 400
"""The maximum number of values in one record set. It is Route 53's limit and applies to every provider."""
MAX_TXT_OCTETS = 4000
_MAX_RDATA_LENGTH = 4000
DOMAIN_NAME_MAX_LENGTH = 253
TTL_MAX = 2147483647
_TAG_PATTERN = "^[a-z0-9]+$"
TAG_WORDS = "must be lower-case letters and digits, such as issue"
NS_WORDS = "must have exactly one of nameServers and fromZone"
RDATA_WORDS = "must have values or, for type DS, fromZone, but not both"


class RecordType(StrEnum):
    """The record types. The first seven have a body of their own, and the others share `rdata`."""

    A = "A"
    AAAA = "AAAA"
    TXT = "TXT"
    CNAME = "CNAME"
    MX = "MX"
    CAA = "CAA"
    NS = "NS"
    SRV = "SRV"
    PTR = "PTR"
    DS = "DS"
    HTTPS = "HTTPS"
    SVCB = "SVCB"
    TLSA = "TLSA"
    SSHFP = "SSHFP"
    NAPTR = "NAPTR"
    CERT = "CERT"
    LOC = "LOC"
    OPENPGPKEY = "OPENPGPKEY"
    SMIMEA = "SMIMEA"
    URI = "URI"

    @property
    def has_rdata(self) -> bool:
        """True if the type's body is `rdata`."""
        return self not in TYPES_WITH_OWN_BODY

    @property
    def body(self) -> str:
        """The name of the body's field: `rdata`, or the type in lower case."""
        return "rdata" if self.has_rdata else self.value.lower()


TYPES_WITH_OWN_BODY = tuple(map(RecordType, ("A", "AAAA", "TXT", "CNAME", "MX", "CAA", "NS")))
RDATA_TYPES = tuple(type_ for type_ in RecordType if type_.has_rdata)


def _address(family: int, example: str) -> JsonDict:
    """Return the rule that a text is an IP address of one family.

    Kubernetes' own parser checks it, which refuses zones and mapped addresses.
    """
    return claim_validations(
        rule(f"isIP(self) && ip(self).family() == {family}", f"must be an IPv{family} address such as {example}")
    )


IPv4Address = Annotated[
    str, Field(min_length=1, max_length=64, json_schema_extra=_address(4, "192.0.2.1 (dotted quad)"))
]
IPv6Address = Annotated[str, Field(min_length=1, max_length=64, json_schema_extra=_address(6, "2001:db8::1"))]
"""The length limit exceeds any address, so that the rule reports the problem with its more helpful message.

Its message is more helpful than one about the length.
"""
DomainName = Annotated[str, Field(min_length=1, max_length=DOMAIN_NAME_MAX_LENGTH)]


class ABody(WireModel):
    """The body of an A record set."""

    addresses: tuple[IPv4Address, ...] = Field(min_length=1, max_length=MAX_VALUES)
    """IPv4 addresses such as 192.0.2.1, without duplicates."""


class AAAABody(WireModel):
    """The body of an AAAA record set."""

    addresses: tuple[IPv6Address, ...] = Field(min_length=1, max_length=MAX_VALUES)
    """IPv6 addresses such as 2001:db8::1. They are stored as written. Two spellings of one address are refused."""


class TXTBody(WireModel):
    """The body of a TXT record set."""

    values: tuple[Annotated[str, Field(min_length=1, max_length=MAX_TXT_OCTETS)], ...] = Field(
        min_length=1, max_length=MAX_VALUES
    )
    """TXT values of up to 4000 bytes each. Write each as one string without quotes: dnsapi quotes and splits it."""


class CNAMEBody(WireModel):
    """The body of a CNAME record set."""

    target: DomainName
    """The full name that the CNAME points to: lower-case ASCII without a final dot."""


class MXRecord(WireModel):
    """One mail exchange."""

    preference: int = Field(ge=0, le=65535)
    """Lower values are tried first."""
    exchange: DomainName
    """The mail server's name without a final dot, or "." for a null MX."""


class MXBody(WireModel):
    """The body of an MX record set."""

    model_config = ConfigDict(
        json_schema_extra=claim_validations(
            rule(
                "!self.records.exists(x, x.exchange == '.')"
                " || (size(self.records) == 1 && self.records[0].preference == 0)",
                "exchange . (null MX) must be the only record and have preference 0",
                "records",
            )
        )
    )

    records: tuple[MXRecord, ...] = Field(min_length=1, max_length=MAX_VALUES)
    """Mail exchanges; the null MX (RFC 7505) is one entry with preference 0 and exchange "."."""


class CAARecord(WireModel):
    """One certification authority authorisation (RFC 8659)."""

    flags: int = Field(ge=0, le=255)
    """Flags; 128 marks the property as critical."""
    tag: str = Field(
        min_length=1, max_length=255, pattern=_TAG_PATTERN, json_schema_extra=spoken(_TAG_PATTERN, TAG_WORDS)
    )
    """The property, such as issue, issuewild or iodef."""
    value: str = Field(min_length=1, max_length=1024)
    """The property's value without quotes. A new or changed entry must have a value in printable ASCII."""


class CAABody(WireModel):
    """The body of a CAA record set."""

    records: tuple[CAARecord, ...] = Field(min_length=1, max_length=MAX_VALUES)
    """The CAA records, without duplicates."""


class NSBody(WireModel):
    """The body of a delegation: either its name servers, or the Zone that has them."""

    model_config = ConfigDict(
        json_schema_extra=claim_validations(rule("has(self.nameServers) != has(self.fromZone)", NS_WORDS))
    )

    name_servers: tuple[DomainName, ...] = Field(default=(), min_length=1, max_length=MAX_VALUES)
    """The child zone's name servers without a final dot."""
    from_zone: LocalRef | None = None
    """The child Zone, whose name servers are published. Only the parent Zone's namespace may name another namespace."""


class _ResolvedNSBody(WireModel):
    """The body of a delegation."""

    name_servers: tuple[DomainName, ...] = Field(min_length=1, max_length=MAX_VALUES)
    """The child zone's name servers without a final dot."""


def _resolved(body: NSBody) -> NSBody:
    if body.from_zone is not None or not body.name_servers:
        message = "a ledger item must have nameServers and no fromZone"
        raise ValueError(message)
    return body


ResolvedNSBody = Annotated[NSBody, AfterValidator(_resolved), WithJsonSchema(_ResolvedNSBody.model_json_schema())]
"""The body in a ledger item. Core resolves `fromZone`, so providers see only name servers."""


_RdataValue = Annotated[str, Field(min_length=1, max_length=_MAX_RDATA_LENGTH)]


class RdataBody(WireModel):
    """The body of every type that has none of its own, such as SRV, PTR, DS or HTTPS."""

    model_config = ConfigDict(
        json_schema_extra=claim_validations(rule("has(self.values) != has(self.fromZone)", RDATA_WORDS))
    )

    values: tuple[_RdataValue, ...] = Field(default=(), min_length=1, max_length=MAX_VALUES)
    """One record each, as in a zone file: "10 5 5060 sip.example.com." for SRV. Names in them are full names."""
    from_zone: LocalRef | None = None
    """For type DS: the child Zone, whose status.dnssec.ds is published. Its namespace is limited as in ns.fromZone."""


class _ResolvedRdataBody(WireModel):
    """The body of every type that has none of its own, such as SRV, PTR, DS or HTTPS."""

    values: tuple[_RdataValue, ...] = Field(min_length=1, max_length=MAX_VALUES)
    """One record each, as in a zone file: "10 5 5060 sip.example.com." for SRV. Names in them are full names."""


def _with_values(body: RdataBody) -> RdataBody:
    if body.from_zone is not None or not body.values:
        message = "a ledger item must have values and no fromZone"
        raise ValueError(message)
    return body


ResolvedRdataBody = Annotated[
    RdataBody, AfterValidator(_with_values), WithJsonSchema(_ResolvedRdataBody.model_json_schema())
]


class RecordContent(WireModel):
    """The content of a record set: TTL, one body, provider options and adoption."""

    ttl: int | None = Field(default=None, ge=1, le=TTL_MAX)
    """The TTL: how many seconds resolvers may cache the answer. Required, except with an alias or an automatic TTL."""
    a: ABody | None = None
    """The values for type A."""
    aaaa: AAAABody | None = None
    """The values for type AAAA."""
    txt: TXTBody | None = None
    """The values for type TXT."""
    cname: CNAMEBody | None = None
    """The value for type CNAME."""
    mx: MXBody | None = None
    """The values for type MX."""
    caa: CAABody | None = None
    """The values for type CAA."""
    ns: NSBody | None = None
    """The values for type NS: a delegation to a child zone."""
    rdata: RdataBody | None = None
    """The values for all other types, such as SRV, PTR, DS or HTTPS."""
    options: JsonObject | None = Field(default=None, json_schema_extra=OPEN_OBJECT)
    """Options of the DNS provider, such as an alias at Route 53. The Provider version defines the fields."""
    adoption: JsonObject | None = Field(default=None, json_schema_extra=OPEN_OBJECT)
    """Takes over a record set that already exists at the DNS provider. The Provider version defines the fields."""

    def bodies(self) -> frozenset[RecordType]:
        """Return the types of the bodies that are present. `rdata` stands for all types that share it."""
        own = frozenset(t for t in TYPES_WITH_OWN_BODY if getattr(self, t.body) is not None)
        return own if self.rdata is None else own.union(RDATA_TYPES)

    def targets(self) -> Iterator[tuple[str, str]]:
        """Yield the names that a body of CNAME, MX or NS refers to, each after its path."""
        if self.cname is not None:
            yield "cname.target", self.cname.target
        for position, record in enumerate(self.mx.records if self.mx else ()):
            yield f"mx.records[{position}].exchange", record.exchange
        for position, server in enumerate(self.ns.name_servers if self.ns else ()):
            yield f"ns.nameServers[{position}]", server


CONTENT_FIELDS = tuple(RecordContent.model_fields)
"""The fields that a RecordSet and its ledger item share."""
