"""RecordSet: asks for one record set in a Zone."""

from datetime import datetime

from pydantic import ConfigDict, Field

from libdnsapi.api.conditions import Condition, ConditionType, find_condition
from libdnsapi.api.deletions.retain_advice import CORRECT_RECORD_SET, REPLACE_RECORD_SET
from libdnsapi.api.dns.bodies import MAX_VALUES, RDATA_WORDS, TYPES_WITH_OWN_BODY, DomainName, RecordContent, RecordType
from libdnsapi.api.dns.fields.dnssec import MAX_ENTRIES, Text
from libdnsapi.api.dns.fields.notices import MAX_WARNINGS, Delegation, StatusWarning
from libdnsapi.api.dns.fields.waits_for import WaitsFor
from libdnsapi.api.dns.immutable import OTHER_ZONE, immutable_reference
from libdnsapi.api.dns.references import FullRef, LocalRef, ProviderPublic, ProviderRef
from libdnsapi.api.kubernetes.schema import CONDITIONS_LIST, OPEN_OBJECT, immutable_field, rule, validations
from libdnsapi.api.meta import JsonObject, KubernetesObject, ObjectKey, ResourceType, WireModel
from libdnsapi.api.names import GROUP, VERSION
from libdnsapi.api.status.followers import ORIGINAL_ANNOTATION, copy_name

RECORD_SETS = ResourceType(GROUP, VERSION, "RecordSet", "recordsets")


_ONLY_OWN_BODY = [
    rule(f"!has(self.{t.body}) || self.type == '{t.value}'", f"{t.body} may be set only when type is {t.value}", t.body)
    for t in TYPES_WITH_OWN_BODY
]
_BODY_REQUIRED = [
    rule(
        f"self.type != '{t.value}' || has(self.{t.body}){'' if t is RecordType.NS else ' || has(self.options)'}",
        f"{t.body} is required when type is {t.value}",
        t.body,
    )
    for t in (RecordType.CNAME, RecordType.MX, RecordType.CAA, RecordType.NS)
]
"""A Provider can make the TTL and the other three bodies optional, so only admission can require them.

The same holds for a record set with options, which may be an alias unless its type is NS.
"""
_RDATA = rule(
    f"self.type in {[t.value for t in TYPES_WITH_OWN_BODY]} ? !has(self.rdata) : has(self.rdata) || has(self.options)",
    f"must be absent for {', '.join(TYPES_WITH_OWN_BODY)}, which have their own fields; "
    "all other types need it or an alias",
    "rdata",
)

_DELEGATION = [
    rule("self.type == 'DS' || !has(self.rdata) || !has(self.rdata.fromZone)", RDATA_WORDS, "rdata"),
    rule(
        "self.type != 'NS' || !(self.name == '@' || self.name.startsWith('*'))",
        "an NS record set delegates a child name: neither @ nor a wildcard",
        "name",
    ),
    rule(
        "self.type != 'DS' || !(self.name == '@' || self.name.startsWith('*'))",
        "a DS record set belongs in the parent zone, at the name of a delegation: neither @ nor a wildcard",
        "name",
    ),
]
_KEEPS_SET_IDENTIFIER = rule(
    "has(self.setIdentifier) == has(oldSelf.setIdentifier)",
    f"setIdentifier cannot be added or removed: {REPLACE_RECORD_SET}",
    "setIdentifier",
)
"""The rule of an optional field runs only if the old and the new object both have the field."""
MAX_OLD_BYTES = 64 * 1024
"""The size of `LastEdit.old`. A team may not read its Zone's history, so that field is its way back."""


class RecordSetSpec(RecordContent):
    """The record set's zone, name, type and content."""

    model_config = ConfigDict(
        json_schema_extra=validations(*_ONLY_OWN_BODY, *_BODY_REQUIRED, _RDATA, *_DELEGATION, _KEEPS_SET_IDENTIFIER)
    )

    zone_ref: LocalRef = Field(
        json_schema_extra=validations(immutable_reference("zoneRef", correction=CORRECT_RECORD_SET, advice=OTHER_ZONE))
    )
    """The Zone to publish in. Its namespace defaults to the RecordSet's. Immutable."""
    provider: ProviderRef = Field(
        json_schema_extra=validations(rule("self == oldSelf", f"provider is immutable: {OTHER_ZONE}"))
    )
    """The Zone's Provider, and a version of it. The version defines the fields in options and adoption. Immutable."""
    type: RecordType = Field(json_schema_extra=immutable_field("type", advice=REPLACE_RECORD_SET))
    """The record type. Immutable."""
    name: str = Field(
        min_length=1, max_length=253, json_schema_extra=immutable_field("name", advice=REPLACE_RECORD_SET)
    )
    """The DNS name without the zone's domain: "www", "@" for the apex, "*" or "*.name" for wildcards. Immutable."""
    set_identifier: str | None = Field(
        default=None,
        min_length=1,
        max_length=128,
        json_schema_extra=immutable_field("setIdentifier", advice=REPLACE_RECORD_SET),
    )
    """Tells apart record sets of one name and type, such as weighted ones. The Provider must support it. Immutable."""


class ResolvedZone(WireModel):
    """The Zone that the RecordSet really belongs to."""

    ref: FullRef
    """Namespace and name of the Zone."""


class LastEdit(WireModel):
    """The last change of TTL, values or options, up to the status's observedGeneration."""

    time: datetime
    """When core saw the edit."""
    old: JsonObject | None = Field(default=None, json_schema_extra=OPEN_OBJECT)
    """The content that core had accepted before, as fields of the spec. Absent if it is unknown or too large."""
    reverts: bool | None = None
    """True if the edit brought back what the edit before it had replaced."""


class RecordSetStatus(WireModel):
    """The observed state of the record set."""

    observed_generation: int | None = Field(default=None, ge=0)
    """The metadata.generation that this status was computed from."""
    zone: ResolvedZone | None = None
    """The resolved Zone; absent while it is not found."""
    fqdn: str | None = Field(default=None, max_length=253)
    """The full DNS name without a final dot."""
    short_values: str | None = Field(default=None, max_length=128)
    """The values of the spec at observedGeneration, shortened for kubectl get. They may not be published."""
    provider: ProviderPublic | None = None
    """Provider-specific public data."""
    delegation: Delegation | None = None
    """For type NS: Served if the name servers belong to a Zone in this cluster, Abandoned once its zone is gone.

    For other types: Served if a delegation hides the name, and is known to lead to the Zone that it belongs to.
    """
    name_servers: tuple[DomainName, ...] | None = Field(default=None, max_length=MAX_VALUES)
    """With ns.fromZone: the name servers that were accepted last. Programmed says whether they are published."""
    ds: tuple[Text, ...] | None = Field(default=None, max_length=MAX_ENTRIES)
    """With rdata.fromZone: the values that were accepted last. Empty while the child Zone offers no DS."""
    conditions: tuple[Condition, ...] = Field(default=(), json_schema_extra=CONDITIONS_LIST)
    """Accepted (the object is valid and allowed) and Programmed (the provider matches it)."""
    warnings: tuple[StatusWarning, ...] | None = Field(default=None, max_length=MAX_WARNINGS)
    """Likely mistakes that no condition reports, such as a delegation that hides this name."""
    waits_for: WaitsFor | None = None
    """What the Programmed condition waits for, and whether a person must act."""
    last_edit: LastEdit | None = None
    """What the last edit replaced, for `kubectl dns undo`. Absent without an edit, or if dnsapi writes the spec."""


class RecordSet(KubernetesObject):
    """RecordSet publishes the values of one DNS name and type in a Zone."""

    spec: RecordSetSpec
    """The record set's zone, name, type and content."""
    status: RecordSetStatus = Field(default_factory=RecordSetStatus)
    """The observed state of the record set."""

    @property
    def zone_key(self) -> ObjectKey:
        """The key of the Zone."""
        return self.spec.zone_ref.key(self.metadata.namespace)

    @property
    def name_servers(self) -> tuple[str, ...]:
        """The name servers of a delegation: those in its spec or, with `ns.fromZone`, those that were accepted last."""
        return () if self.spec.ns is None else self.spec.ns.name_servers or self.status.name_servers or ()

    @property
    def child_key(self) -> ObjectKey | None:
        """The key of the Zone that `ns.fromZone` or `rdata.fromZone` names, or None."""
        body = self.spec.ns or self.spec.rdata
        reference = body.from_zone if body is not None else None
        return None if reference is None else reference.key(self.metadata.namespace)

    @property
    def shows_item(self) -> bool:
        """True if the status proves that it had a ledger item. Only a DS without values has Programmed without one."""
        return self.status.ds != () and find_condition(self.status.conditions, ConditionType.PROGRAMMED) is not None

    @property
    def has_copy_key(self) -> bool:
        """True if it has the key that a follower gives the copy of this record set."""
        zone, spec = self.zone_key, self.spec
        return self.key == (zone.namespace, copy_name(zone.name, spec.name, spec.type, spec.set_identifier))

    @property
    def original_key(self) -> ObjectKey | None:
        """The key of the leader's RecordSet if this is a follower's copy, else None."""
        original = self.metadata.annotations.get(ORIGINAL_ANNOTATION)
        return ObjectKey.parse(original) if original is not None and self.has_copy_key else None
