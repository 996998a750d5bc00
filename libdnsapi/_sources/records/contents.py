"""The content of the record sets of one name: the endpoints of one pipeline and Zone, merged. Pure.

Targets of one type are combined. Where a CNAME excludes other records (`coexistence`), the live record wins
(`precedence`), otherwise the other records win, as in ExternalDNS. Of several host names the oldest object's is used.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime

from libdnsapi._sources.objects.annotations import SourceFinding, Subject
from libdnsapi._sources.objects.cloudflare import with_options
from libdnsapi._sources.objects.endpoints import EndpointOptions, SourceEndpoint, SourceKey, interchangeable
from libdnsapi._sources.objects.underscores import ALLOWED_WITH, owner_problem, target_problems
from libdnsapi._sources.pipelines.model import Pipeline
from libdnsapi._sources.pipelines.routing import ZonePlacement
from libdnsapi._sources.records.adjustments import may_adjust, not_adjusted
from libdnsapi._sources.records.coexistence import advise_on_conflict, select_excluded_by_cname
from libdnsapi._sources.records.precedence import precedence
from libdnsapi._sources.records.published import SetKey, leaves_alias_behind
from libdnsapi.api.dns.bodies import RecordContent, RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.externaldns._differences import Difference
from libdnsapi.api.externaldns.names import FOLLOWS_ALIAS_ANNOTATION
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns._alias_zones import AliasZone, alias_zone, hosted_zone_id
from libdnsapi.dns._endpoint_entries import body_of
from libdnsapi.dns.names import APEX, fqdn, record_name_problem
from libdnsapi.dns.records import content_problems
from libdnsapi.dns.records._new_values import new_value_problems
from libdnsapi.dns.validations import RecordSetValidation

_LATEST = datetime.max.replace(tzinfo=UTC)
_AT_CLOUDFLARE = frozenset({RecordSetValidation.FORBID_CNAME_APEX})
"""Validations that Cloudflare's Provider disables."""
_EXAMPLES = {RecordType.MX: "10 mail.example.com", RecordType.CAA: '0 issue "ca.example.net"'}
_ALIAS_NEEDS = (
    "the hosted zone for an alias is unknown. Set it in the annotation external-dns.kubernetes.io/alias-hosted-zone-id"
)
_NO_ALIASES = (
    "this zone's provider has no aliases. Give addresses instead, such as in the annotation"
    " external-dns.kubernetes.io/target"
)


@dataclass(frozen=True, slots=True)
class Content:
    """The type and spec of a record set, and the objects that it comes from."""

    type: RecordType
    fields: JsonObject
    contributors: tuple[SourceKey, ...]
    follows_alias: bool = False
    """True for an AAAA alias that no object asks for, and that was taken over with its A alias."""
    identifier: str = ""
    refusal: SourceFinding | None = None
    """Why this content must not be written, or None."""

    @property
    def key(self) -> SetKey:
        """The record type and set identifier of this content."""
        return SetKey(self.type, self.identifier)


@dataclass(slots=True)
class Merged:
    """The record sets of one name in one Zone, the findings, and the requests that cannot be published."""

    contents: list[Content] = field(default_factory=list)
    findings: list[tuple[SourceKey, SourceFinding]] = field(default_factory=list)
    refused: set[tuple[SourceKey, RecordType]] = field(default_factory=set)
    live: tuple[RecordSet, ...] = ()
    """The RecordSets that exist at the name. Their values may stay, even if a new RecordSet could not have them."""
    allows_any_name: bool = False
    """True if the pipeline publishes every name that a RecordSet may have."""

    def tell(self, sources: Iterable[SourceKey], reason: str, note: str, type_: str = "", step: str = "") -> None:
        """Add a finding for each of these objects. `type_` is the type that it is about, if it is about one."""
        finding = SourceFinding(reason, note, subject=Subject(type=type_), step=step)
        self.findings += [(source, finding) for source in dict.fromkeys(sources)]

    def refuse(
        self,
        sources: Iterable[SourceKey],
        type_: RecordType,
        reason: str,
        note: str,
        difference: Difference | None = None,
    ) -> None:
        """Report a mistake in a request. Its objects keep their values even in record sets that others still give."""
        refused = tuple(sources)
        finding = SourceFinding(reason, note, difference=difference, subject=Subject(type=type_))
        self.findings += [(source, finding) for source in dict.fromkeys(refused)]
        self.refused |= {(source, one) for source in refused for one in interchangeable(type_)}


def merge(
    name: str, placement: ZonePlacement, endpoints: Iterable[SourceEndpoint], live: Iterable[RecordSet] = ()
) -> Merged:
    """Return the record sets of a relative name; all endpoints have that name and one set identifier.

    They go to this placement. `live` are the RecordSets that exist there now.
    """
    merged = Merged(live=tuple(live), allows_any_name=placement.pipeline.reading.is_compatible)
    by_type: dict[RecordType, list[SourceEndpoint]] = {}
    asked = tuple(endpoints)
    unable = frozenset(one for one in asked if one.type is RecordType.CNAME and not _can_stand(name, placement, one))
    leading, findings = precedence(fqdn(name, placement.zone.domain), placement, asked, merged.live, unable)
    merged.findings += findings
    for endpoint in sorted(leading, key=age):
        by_type.setdefault(endpoint.type, []).append(endpoint)
    hosts = _leading_elsewhere(merged, fqdn(name, placement.zone.domain), by_type.pop(RecordType.CNAME, []))
    for type_, same in by_type.items():
        fitting = _fitting(merged, name, type_, same, placement.pipeline)
        _add(merged, name, placement, (type_, _fields(type_, fitting, placement.pipeline)), fitting)
    others = {content.type for content in merged.contents}
    able = [one for one in hosts if _is_able(merged, name, placement, one, others)]
    if able:
        _add_host(merged, name, placement, able, others)
    return merged


def _fitting(
    merged: Merged, name: str, type_: RecordType, same: list[SourceEndpoint], pipeline: Pipeline
) -> list[SourceEndpoint]:
    """Return the endpoints whose values fit into one record set, those of older objects first; others are refused.

    One object's mistake, or one value too many, does not affect the others. If none fits, all are returned.
    """
    by_source: dict[SourceKey, list[SourceEndpoint]] = {}
    for one in same:
        by_source.setdefault(one.source, []).append(one)
    if len(by_source) == 1 or _problem(merged, name, type_, _fields(type_, same, pipeline)) is None:
        return same
    fitting: list[SourceEndpoint] = []
    refused: list[tuple[SourceKey, str]] = []
    for source, own in by_source.items():
        more = [*fitting, *own]
        problem = _problem(merged, name, type_, _fields(type_, more, pipeline))
        if problem is None:
            fitting = more
        else:
            refused.append((source, problem))
    if not fitting:
        return same
    for source, problem in refused:
        merged.refuse((source,), type_, "InvalidRecord", f"{name} {type_}: {problem}")
    return fitting


def _fields(type_: RecordType, same: list[SourceEndpoint], pipeline: Pipeline) -> JsonObject:
    values = tuple(dict.fromkeys(value for endpoint in same for value in endpoint.values))
    return {"ttl": _ttl(same, pipeline), type_.body: body_of(type_, values)}


def _can_stand(name: str, placement: ZonePlacement, one: SourceEndpoint) -> bool:
    """Return True if a host name target can be published at a name. At the apex, it must be an alias."""
    if _mistyped_zone(placement, one.options) is not None:
        return False
    target = one.values[0]
    return name != APEX or placement.zone.is_cloudflare or _alias(name, placement, one.options, target) is not None


def _is_able(merged: Merged, name: str, placement: ZonePlacement, one: SourceEndpoint, others: set[RecordType]) -> bool:
    """Whether a host name target can be published at a name; if not, add a finding."""
    target, options = one.values[0], one.options
    if (mistyped := _mistyped_zone(placement, options)) is not None:
        note = f"{name}: the hosted zone {mistyped[:40]!r} is not an id such as Z2FDTNDATAQYW2"
        merged.refuse((one.source,), RecordType.CNAME, "InvalidRecord", note)
        return False
    if name != APEX or others or placement.zone.is_cloudflare or _is_alias_within(placement, options, target):
        return True
    if _alias(name, placement, options, target) is None:
        way_out = _ALIAS_NEEDS if placement.zone.is_route53 else _NO_ALIASES
        note = f"{target} is not published: a zone's apex cannot have a CNAME, and {way_out}"
        merged.refuse((one.source,), RecordType.CNAME, "ApexNeedsAlias", note)
        return False
    return True


def _leading_elsewhere(merged: Merged, own: str, hosts: list[SourceEndpoint]) -> list[SourceEndpoint]:
    """Return the host name targets without the name itself, which would be a loop."""
    loops = [one.source for one in hosts if own in one.values]
    if loops:
        merged.refuse(loops, RecordType.CNAME, "TargetIsItself", f"{own} is not published with itself as its target")
    others = [replace(one, values=tuple(value for value in one.values if value != own)) for one in hosts]
    return [one for one in others if one.values]


def _add_host(
    merged: Merged, name: str, placement: ZonePlacement, hosts: list[SourceEndpoint], others: set[RecordType]
) -> None:
    """Add the alias or the CNAME of one host name target."""
    target, same = _chosen(merged, hosts)
    options, sources = same[0].options, [one.source for one in same]
    if (alias := _alias(name, placement, options, target)) is not None:
        _add_aliases(merged, name, placement, (target, alias, same), others)
    elif _is_alias_within(placement, options, target):
        note = f"{name}: the alias to {target} waits until Zone {placement.zone.key} has its hosted zone in its status"
        merged.refuse(sources, RecordType.CNAME, "AliasZoneUnknown", note)
    else:
        _add_cname(merged, name, placement, (target, same), others)


def _add_cname(
    merged: Merged,
    name: str,
    placement: ZonePlacement,
    chosen: tuple[str, list[SourceEndpoint]],
    others: set[RecordType],
) -> None:
    """Add a CNAME, unless the name has records that exclude it."""
    target, same = chosen
    sources = [one.source for one in same]
    if same[0].options.alias and placement.zone.is_route53:
        note = (
            f"{target} is requested as a CNAME: the hosted zone for an alias is unknown. Set it in the annotation"
            " external-dns.kubernetes.io/alias-hosted-zone-id"
        )
        merged.tell(sources, "AliasZoneUnknown", note)
    if excluding := select_excluded_by_cname(placement, others):
        shown = ", ".join(sorted(excluding))
        step = advise_on_conflict(placement, excluding, "Remove those records, or give an IP address as the target")
        note = (
            f"{target} is not published: a CNAME cannot coexist with this namespace's {shown} records for the name."
            f" {step}"
        )
        merged.tell(sources, "RecordTypesConflict", note, RecordType.CNAME, step)
    else:
        fields: JsonObject = {"ttl": _ttl(same, placement.pipeline), "cname": {"target": target}}
        _add(merged, name, placement, (RecordType.CNAME, fields), same)


def _mistyped_zone(placement: ZonePlacement, options: EndpointOptions) -> str | None:
    """Return the annotated hosted zone of an alias if it is not a valid id."""
    given = options.alias_hosted_zone_id
    if given is None or options.alias is False or not placement.zone.is_route53:
        return None
    return given if hosted_zone_id(given) is None else None


def _chosen(merged: Merged, hosts: list[SourceEndpoint]) -> tuple[str, list[SourceEndpoint]]:
    """Return the one host name target: the first of the oldest object, and the endpoints that agree with it."""
    target = hosts[0].values[0]
    others = [one for one in hosts if set(one.values) != {target}]
    if others:
        note = (
            f"a name can have only one host name as its target. That of {hosts[0].source} is used; others are ignored"
        )
        merged.tell((one.source for one in others), "SeveralHostnameTargets", note)
    return target, [one for one in hosts if target in one.values]


def _alias(name: str, placement: ZonePlacement, options: EndpointOptions, target: str) -> AliasZone | None:
    """Return the hosted zone if the target becomes an alias, or None if it stays a CNAME.

    A pipeline that prefers CNAMEs creates an alias only on request and at the apex, where a CNAME is not allowed.
    """
    if not placement.zone.is_route53 or options.alias is False:
        return None
    asked = options.alias or options.alias_hosted_zone_id is not None or name == APEX
    if placement.pipeline.prefer_cname and not asked:
        return None
    if (known := alias_zone(target, options.alias_hosted_zone_id)) is not None:
        return known
    if placement.zone.hosted_zone_id and _is_alias_within(placement, options, target):
        return AliasZone(placement.zone.hosted_zone_id)
    return None


def _is_alias_within(placement: ZonePlacement, options: EndpointOptions, target: str) -> bool:
    """Whether an object asks for an alias to a name of the same Zone."""
    asked = placement.zone.is_route53 and options.alias and options.alias_hosted_zone_id is None
    is_allowed = placement.pipeline.reading.is_compatible or "_" not in target
    return bool(asked) and is_allowed and placement.pipeline.leads_into(placement.zone, target)


def _add_aliases(
    merged: Merged,
    name: str,
    placement: ZonePlacement,
    chosen: tuple[str, AliasZone, list[SourceEndpoint]],
    others: set[RecordType],
) -> None:
    """Add an A alias, and an AAAA alias if the target has IPv6 addresses or an object requests it.

    An object that names the type of its alias gets only that type.
    """
    target, zone, same = chosen
    asked = next((o.options.evaluate_target_health for o in same if o.options.evaluate_target_health is not None), None)
    evaluates = placement.pipeline.evaluate_target_health if asked is None else asked
    alias: JsonObject = {
        "dnsName": f"{target}.",
        "hostedZoneID": zone.hosted_zone_id,
        "evaluateTargetHealth": evaluates and zone.health_can_be_evaluated,
    }
    types = sorted({type_ for one in same for type_ in _alias_types(one.options, zone)})
    only_ipv4 = types == [RecordType.A] and RecordType.AAAA not in others
    is_left = only_ipv4 and any(map(leaves_alias_behind, merged.live))
    if not others.issuperset(types):
        timed = dict.fromkeys(one.source for one in same if one.options.ttl is not None)
        merged.findings += [(source, _no_ttl(name, target)) for source in timed]
    for type_ in types:
        if type_ in others:
            note = f"the {type_} alias to {target} is not published: other objects give addresses for the name"
            merged.tell((one.source for one in same), "RecordTypesConflict", note)
        else:
            _add(merged, name, placement, (type_, {"options": {"alias": alias}}), same)
    is_taken = any(FOLLOWS_ALIAS_ANNOTATION in one.metadata.annotations for one in merged.live)
    if only_ipv4 and (is_taken or (is_left and placement.pipeline.take_over is not None)):
        sources = tuple(sorted({one.source for one in same}, key=str))
        merged.contents.append(Content(RecordType.AAAA, {"options": {"alias": alias}}, sources, follows_alias=True))
    elif is_left:
        merged.findings += [(one.source, _left_ipv6(fqdn(name, placement.zone.domain), target)) for one in same]


def _left_ipv6(name: str, target: str) -> SourceFinding:
    """Report the AAAA alias that a takeover leaves behind. ExternalDNS creates one beside every A alias."""
    note = (
        f"{name}: only the A alias to {target} is taken over. The AAAA alias of that name is not updated: take it "
        'over with the annotation external-dns.kubernetes.io/dualstack: "true", or delete it'
    )
    return SourceFinding(WarningReason.ALIAS_LEFT_BEHIND, note)


def _no_ttl(name: str, target: str) -> SourceFinding:
    note = f"{name} is an alias and has the TTL of {target}; the requested TTL is ignored"
    return SourceFinding("TTLWithoutEffect", note, warning=False)


def _alias_types(options: EndpointOptions, zone: AliasZone) -> Iterable[RecordType]:
    if options.alias_types:
        return options.alias_types
    return (RecordType.A, RecordType.AAAA) if zone.dualstack or options.dualstack else (RecordType.A,)


def _add(
    merged: Merged,
    name: str,
    placement: ZonePlacement,
    content: tuple[RecordType, JsonObject],
    same: list[SourceEndpoint],
) -> None:
    """Add a record set, or a finding if the RecordSet API would refuse it."""
    type_, fields = content
    sources = tuple(sorted({one.source for one in same}, key=str))
    problem = _problem(merged, name, type_, fields, _AT_CLOUDFLARE if placement.zone.is_cloudflare else frozenset())
    if problem is None:
        merged.contents.append(_for_cloudflare(merged, name, placement, Content(type_, fields, sources), same))
    elif _problem(replace(merged, allows_any_name=True), name, type_, fields) is None:
        note = f"{name} {type_}: {problem}{ALLOWED_WITH}"
        merged.refuse(sources, type_, "InvalidRecord", note, Difference.UNUSUAL_NAMES)
    else:
        merged.refuse(sources, type_, "InvalidRecord", f"{name} {type_}: {problem}")


def _for_cloudflare(
    merged: Merged, name: str, placement: ZonePlacement, content: Content, same: list[SourceEndpoint]
) -> Content:
    """Return a record set with Cloudflare's options, if its Zone is there."""
    if not placement.zone.is_cloudflare:
        return content
    pipeline, shown = placement.pipeline, f"{name} {content.type}"
    wishes = (*(one.options.cloudflare for one in same), pipeline.cloudflare)
    fields, adjusted = with_options(content.type, content.fields, wishes)
    if adjusted and not may_adjust(pipeline, placement.zone.key, content.key, merged.live):
        return replace(content, fields=fields, refusal=not_adjusted(shown, pipeline, adjusted))
    for change in adjusted:
        merged.tell(content.contributors, "OptionAdjusted", f"{shown} is requested, but {change}", content.type)
    return replace(content, fields=fields)


def _problem(
    merged: Merged, name: str, type_: RecordType, fields: JsonObject, disabled: frozenset[str] = frozenset()
) -> str | None:
    wrong = record_name_problem(name, type_) or (None if merged.allows_any_name else owner_problem(name, type_))
    return wrong or _content_problem(merged, name, type_, fields, disabled)


def _content_problem(
    merged: Merged, name: str, type_: RecordType, fields: JsonObject, disabled: frozenset[str]
) -> str | None:
    if "options" in fields:
        return None
    try:
        content = RecordContent.model_validate(fields)
    except ValueError:
        example = f"; write each like {_EXAMPLES[type_]}" if type_ in _EXAMPLES else ""
        return f"its values do not have the form of this type, or there are too many of them{example}"
    stored = (one.spec for one in merged.live)
    problems = (
        *content_problems(name, type_, content, disabled),
        *(() if merged.allows_any_name else target_problems(content)),
        *new_value_problems(content, stored),
    )
    return str(problems[0]) if problems else None


def _ttl(endpoints: list[SourceEndpoint], pipeline: Pipeline) -> int:
    """Return the smallest TTL that any object asks for, else the pipeline's."""
    return min((one.options.ttl for one in endpoints if one.options.ttl is not None), default=pipeline.ttl)


def age(endpoint: SourceEndpoint) -> tuple[datetime, str]:
    """Return the sort key that puts the endpoints of older objects first."""
    return endpoint.created or _LATEST, str(endpoint.source)
