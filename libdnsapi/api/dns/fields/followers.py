"""A Zone that follows another: what it asks for, and how far it is."""

from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from libdnsapi.api.dns.fields.notices import WARNING_MAX_LENGTH
from libdnsapi.api.kubernetes.schema import rule, validations
from libdnsapi.api.meta import NAMESPACE_MAX_LENGTH, OBJECT_NAME_MAX_LENGTH, WireModel
from libdnsapi.api.status.followers import MAX_EXAMPLES, FollowerState

_Sentence = Annotated[str, Field(max_length=WARNING_MAX_LENGTH)]
ServerName = Annotated[str, Field(max_length=253)]
MAX_SERVERS = 32
_KEEPS_LEADER = rule("self == oldSelf", "cannot be changed: remove spec.follows first, then add it again")


class Follows(WireModel):
    """The Zone whose published records are copied into this one."""

    name: str = Field(min_length=1, max_length=OBJECT_NAME_MAX_LENGTH, json_schema_extra=validations(_KEEPS_LEADER))
    """The Zone whose records are copied, called the leader. It must not follow another Zone itself."""
    namespace: str | None = Field(default=None, min_length=1, max_length=NAMESPACE_MAX_LENGTH)
    """If set, it must be this Zone's namespace."""
    serve: Literal["Standby", "Together"] | None = None
    """Standby, the default, only copies the records.

    Together also lists the name servers of both DNS providers in the apex NS of both zones, once the records are equal.
    """
    aliases: Literal["Skip", "CNAME"] | None = None
    """What to do with an alias that this Zone's DNS provider cannot have. Skip, the default, does not copy it.

    CNAME copies it as a CNAME, where that gives the same answers.
    """


class Following(WireModel):
    """How a follower compares with its leader."""

    state: FollowerState
    """Filling: first copies are under way. Behind: something differs. Equal. Serving and Leaving: see serve."""
    since: datetime
    """When this state began."""
    equal: int = Field(default=0, ge=0)
    """How many of the leader's record sets are live in both zones, or are replaced by a RecordSet of this Zone."""
    differing: int = Field(default=0, ge=0)
    """How many record sets differ."""
    examples: tuple[_Sentence, ...] | None = Field(default=None, max_length=MAX_EXAMPLES)
    """Some that differ, each as "name type: cause"."""
    message: _Sentence | None = None
    """What the Zone waits for, apart from single records."""
    name_servers: tuple[ServerName, ...] | None = Field(default=None, max_length=MAX_SERVERS)
    """From Serving on: the name servers of both providers. Delegate to these."""
    until: datetime | None = None
    """When Leaving ends. Absent until the servers are removed everywhere."""


class UnmanagedRecords(WireModel):
    """Record sets at the provider that no RecordSet owns. A follower does not get them."""

    count: int = Field(ge=0)
    """How many there are, without SOA, the apex NS, a signer's records and ExternalDNS's markers."""
    examples: tuple[_Sentence, ...] | None = Field(default=None, max_length=MAX_EXAMPLES)
    """The first ones, each as relative name and type."""


class ApexServers(WireModel):
    """The name servers of other providers in a zone's apex NS."""

    added: tuple[ServerName, ...] = Field(default=(), max_length=MAX_SERVERS)
    """Those of spec.zone.additionalNameServers that are live, and former ones that may still be."""
    cached_until: datetime | None = None
    """After a removal: until when resolvers may still have the removed servers."""
    problem: _Sentence | None = None
    """Why the apex NS cannot be changed."""


class ZoneAnswers(WireModel):
    """What the zone of a leader or follower answers apart from its items, whoever has caused it."""

    name_servers: tuple[ServerName, ...] | None = Field(default=None, max_length=MAX_SERVERS)
    """The whole apex NS, as last read."""
    primary: ServerName | None = None
    """The server that the SOA names."""
    signed: bool | None = None
    """Whether the zone is signed, also without spec.dnssec. Absent if that could never be read."""
    uncovered: int | None = Field(default=None, ge=0)
    """How many hosts get no answer from a wildcard only because there are records below them."""
    uncovered_examples: tuple[_Sentence, ...] | None = Field(default=None, max_length=MAX_EXAMPLES)
    """The relative names of the first ones."""
