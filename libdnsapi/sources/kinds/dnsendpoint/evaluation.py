"""Evaluates ExternalDNS's DNSEndpoint objects, which list record sets in its own format. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.externaldns.dnsendpoint import DNSEndpoint, EndpointEntry
from libdnsapi.api.externaldns.open_endpoints import MOST_ENTRIES, MOST_MISTAKES
from libdnsapi.dns.hostnames import canonical
from libdnsapi.sources.objects.annotations import (
    MOST_REPORTED,
    NOTE_MAX_LENGTH,
    TTL_MAX,
    Annotations,
    SourceFinding,
    Subject,
    choice_problem,
    spelled_out,
    yes_or_no,
)
from libdnsapi.sources.objects.claimant import Claimant, Rules
from libdnsapi.sources.objects.cloudflare import (
    PROPERTY_NAMES,
    PROXIED,
    CloudflareOptions,
    find_setting,
    read_properties,
)
from libdnsapi.sources.objects.endpoint_entries import ADDRESS_TYPES, TYPES, digests, refusal, texts
from libdnsapi.sources.objects.endpoints import (
    ALIAS_TYPES,
    INVALID_HOSTNAME,
    TARGET_TYPES,
    EndpointOptions,
    MissingValue,
    SourceEndpoint,
    SourceEvaluation,
    endpoints_of,
    legal_hostnames,
    parse_alias,
    unpublished,
)
from libdnsapi.sources.objects.routing_options import PROPERTY, SETTINGS, RoutingOptions
from libdnsapi.sources.objects.size_limits import TooLargeError
from libdnsapi.sources.objects.targets import Targets, unite_targets

OPTIONS = {"alias": "alias", "aws/evaluate-target-health": "aws-evaluate-target-health"}
"""Properties that have the same meaning as the annotations with these names."""
PROPERTIES = frozenset(
    {*OPTIONS, *PROPERTY_NAMES, "aws/hosted-zone-id", "aws/target-hosted-zone", *(PROPERTY + name for name in SETTINGS)}
)
"""The supported names in providerSpecific, without the older ones of Cloudflare."""
_MISTAKES = frozenset({INVALID_HOSTNAME, "RecordTypeNotSupported", "Unreadable"})


def evaluate_dns_endpoint(claimant: Claimant, source: DNSEndpoint, rules: Rules) -> SourceEvaluation:
    """Return the endpoints of all entries, with findings for those that cannot be published."""
    entries = source.spec.endpoints
    if (dismissed := claimant.dismissed) is not None:
        names, _ = legal_hostnames(entry.dns_name for entry in entries)
        return dismissed.omitting(names, Difference.ENDPOINT_CONTROLLER)
    if len(entries) > MOST_ENTRIES:
        raise TooLargeError(f"the object has more than {MOST_ENTRIES:,} entries")
    if claimant.annotations.ask_for_dns:
        claimant = claimant.differing(Difference.ENDPOINT_ANNOTATIONS)

    options, of_annotations = claimant.options()
    findings = list(of_annotations)
    endpoints: list[SourceEndpoint] = []
    incomplete: set[Subject] = set()
    lost_types: set[RecordType] = set()
    mistakes = 0
    known_options: dict[tuple[object, ...], EndpointOptions] = {}
    for index, (entry, digest) in enumerate(zip(entries, digests(source), strict=True)):
        # Most entries have the same settings, and share their options.
        settings = _list_settings(entry)
        if settings not in known_options:
            known_options[settings] = _options(entry, options)
        like = SourceEndpoint(
            "",
            RecordType.A,
            (),
            claimant.key,
            claimant.created,
            known_options[settings],
            entry_digest=digest,
            entry=index,
        )
        of_entry, problems = _entry(entry, like, claimant, rules)
        findings += [replace(problem, entry=index) for problem in problems]
        endpoints += of_entry
        incomplete.update(_subject(endpoint) for endpoint in of_entry if _may_have_lost_values(endpoint, entry))
        reasons = {problem.reason for problem in problems}
        if INVALID_HOSTNAME in reasons:
            lost_types.update(_types(entry))
        mistakes += not reasons.isdisjoint(_MISTAKES)
        if mistakes > MOST_MISTAKES:
            first = [finding for finding in findings if finding.reason in _MISTAKES][:MOST_REPORTED]
            raise TooLargeError(f"more than {MOST_MISTAKES:,} entries have a wrong form, name or type", tuple(first))

    # Several entries can make one record set. The good ones alone must not withdraw the values of a bad one.
    for position, endpoint in enumerate(endpoints):
        if _subject(endpoint) in incomplete:
            endpoints[position] = replace(endpoint, incomplete=True)
    # An entry with an invalid name may have had any of the object's names, so its types stay at all of them.
    keeping = unpublished("", sorted(lost_types), claimant.key, claimant.created, options)

    left_out = _left_out(claimant, source, rules)
    evaluation = claimant.evaluation(tuple(endpoints), findings=tuple(findings), withheld=left_out)
    asked = tuple(Subject(canonical(entry.dns_name), entry.record_type, entry.set_identifier) for entry in entries)
    return replace(evaluation, entries=asked, keeping=keeping)


def _may_have_lost_values(endpoint: SourceEndpoint, entry: EndpointEntry) -> bool:
    """Return True if an entry is refused for a mistake, and its targets may be meant for the endpoint's type."""
    if endpoint.values or endpoint.lack is not None:
        return False
    return entry.record_type.strip().upper() in ("", endpoint.type)


def _subject(endpoint: SourceEndpoint) -> Subject:
    return Subject(endpoint.name, endpoint.type, endpoint.options.routing.identifier)


def _entry(
    entry: EndpointEntry, like: SourceEndpoint, claimant: Claimant, rules: Rules
) -> tuple[Sequence[SourceEndpoint], tuple[SourceFinding, ...]]:
    """Return the endpoints and findings of one entry. A refused entry has endpoints without values, so records stay.

    `like` has all that the entry's endpoints share.
    """
    names, findings = claimant.legal((entry.dns_name,))
    refused = refusal(entry)
    if refused is not None:
        findings += (SourceFinding(refused.reason, refused.note, lacks_targets=refused.lacks_targets),)
    else:
        findings += _remarks(entry)
    if not names:
        return (), findings

    like = replace(like, name=names[0])
    if refused is not None:
        lack = MissingValue.TARGET if refused.lacks_targets else None
        return [replace(like, type=type_, lack=lack) for type_ in _types(entry)], findings
    if entry.record_type not in ADDRESS_TYPES:
        type_ = RecordType(entry.record_type)
        return [replace(like, type=type_, values=texts(type_, entry.targets))], findings

    targets, problems = claimant.targets(entry.targets)
    by_type = endpoints_of(like, rules.nets.only(targets))
    problems += _misfits(entry, [endpoint for endpoint in by_type if not _fits(endpoint, entry)])
    if problems:
        # One bad target refuses the entry, as with all other types: the good ones alone would withdraw what it was.
        return [replace(like, type=type_) for type_ in _types(entry)], findings + problems
    return by_type, findings


def _left_out(claimant: Claimant, source: DNSEndpoint, rules: Rules) -> tuple[SourceEndpoint, ...]:
    """Return the addresses that the network filters exclude, by name."""
    if rules.nets.admits_all:
        return ()
    parts: dict[str, list[Targets]] = {}
    for entry in source.spec.endpoints:
        if entry.record_type in ADDRESS_TYPES:
            for name in claimant.legal((entry.dns_name,))[0]:
                parts.setdefault(name, []).append(claimant.targets(entry.targets)[0])
    return claimant.left_out({name: unite_targets(targets) for name, targets in parts.items()}, rules)


def _types(entry: EndpointEntry) -> tuple[RecordType, ...]:
    """Return the types that an entry may have been published as. If its type is invalid, that is any type."""
    if entry.record_type in ADDRESS_TYPES:
        return TARGET_TYPES
    return (RecordType(entry.record_type),) if entry.record_type in TYPES else tuple(RecordType)


def _fits(endpoint: SourceEndpoint, entry: EndpointEntry) -> bool:
    """Return True if the targets match the entry's type. An address record that is an alias has a host name."""
    if endpoint.type is RecordType.CNAME and endpoint.options.alias_types:
        return True
    return entry.record_type in ("", endpoint.type)


def _remarks(entry: EndpointEntry) -> tuple[SourceFinding, ...]:
    """Report the parts of an entry that have no effect: an invalid TTL, and unsupported properties."""
    shown = entry.dns_name[:80]
    found = []
    if not 0 <= entry.record_ttl <= TTL_MAX:
        found.append(
            SourceFinding("InvalidTTL", f"{shown}: recordTTL is {entry.record_ttl}, but must be 1 to {TTL_MAX} seconds")
        )
    names = {setting.name for setting in entry.provider_specific}
    unknown = sorted(name for name in names - PROPERTIES if find_setting(name) is None)
    if unknown:
        note = f"{shown}: not supported, ignored: {', '.join(unknown)}"
        found.append(SourceFinding("PropertyNotSupported", note[:NOTE_MAX_LENGTH]))
    for setting in entry.provider_specific:
        option = PROXIED if find_setting(setting.name) == PROXIED else OPTIONS.get(setting.name)
        if option is None:
            continue
        if problem := choice_problem(f"{shown}: {setting.name}", option, spelled_out(option, setting.value)):
            found.append(problem)
    return tuple(found)


def _misfits(entry: EndpointEntry, misfits: list[SourceEndpoint]) -> tuple[SourceFinding, ...]:
    return tuple(
        SourceFinding(
            "InvalidTarget",
            f"{entry.dns_name[:80]}: {endpoint.values[0]} is not a valid {entry.record_type} value;"
            f" it needs recordType: {endpoint.type}",
        )
        for endpoint in misfits
    )


def _list_settings(entry: EndpointEntry) -> tuple[object, ...]:
    """Return all that `_options` reads of an entry."""
    properties = tuple((setting.name, setting.value) for setting in entry.provider_specific)
    return entry.record_type, entry.record_ttl, entry.set_identifier, properties, _differs_in_final_dots(entry)


def _options(entry: EndpointEntry, options: EndpointOptions) -> EndpointOptions:
    """Return the object's options, overridden by the entry's own."""
    properties = {setting.name: setting.value for setting in entry.provider_specific}
    health = yes_or_no(properties.get("aws/evaluate-target-health"))
    alias, typed = parse_alias(properties.get("alias"))
    if alias is None:
        alias, typed = options.alias, options.alias_types
    if alias and entry.record_type in ALIAS_TYPES:
        typed = frozenset({RecordType(entry.record_type)})
    return replace(
        options,
        ttl=entry.record_ttl if 0 < entry.record_ttl <= TTL_MAX else options.ttl,
        alias=alias,
        alias_types=typed,
        alias_hosted_zone_id=properties.get("aws/target-hosted-zone", "").strip() or options.alias_hosted_zone_id,
        pinned_zone_id=properties.get("aws/hosted-zone-id", "").strip() or options.pinned_zone_id,
        evaluate_target_health=health if health is not None else options.evaluate_target_health,
        cloudflare=CloudflareOptions.read(read_properties(properties).get).over(options.cloudflare),
        routing=RoutingOptions.read(entry.set_identifier, PROPERTY, properties.get).over(options.routing),
        asked=True,
        differences=(*options.differences, *_differences(entry)),
    )


def _differences(entry: EndpointEntry) -> Iterator[Difference]:
    yield from Annotations({setting.name: setting.value for setting in entry.provider_specific}).prefix_differences
    if _differs_in_final_dots(entry):
        yield Difference.FINAL_DOTS


def _differs_in_final_dots(entry: EndpointEntry) -> bool:
    return any(entry.record_type == ("NS" if target.endswith(".") else "SRV") for target in entry.targets)
