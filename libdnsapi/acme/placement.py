"""Chooses the name and the Zone for the TXT record of a challenge, or says why a namespace cannot have it. Pure."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from pydantic import ConfigDict, Field, ValidationError

from libdnsapi.acme.challenge import Challenge, ChallengeSolver
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.references import LocalRef
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.domains import is_subdomain, relative_name
from libdnsapi.api.externaldns.dnsprovider import short_hash
from libdnsapi.api.meta import ObjectKey, WireModel, unfit_fields
from libdnsapi.dns.names import target_name_problem
from libdnsapi.dns.targets import normalized
from libdnsapi.rules.access.open_rules import selects_all
from libdnsapi.rules.access.policy import NAME_EXCEPTED, zone_refusal
from libdnsapi.rules.warnings.full_names import admits_namespace
from libdnsapi.rules.zones.other_zones import ZoneVisibility, visibility_of

MAX_TOKENS = 60
"""The maximum number of ACME tokens at one name.

Further Challenges wait. This many fit into a record set at every provider, and into an answer of 4,096 bytes.
"""
TOKEN_TTL = 60
"""The TTL of ACME tokens in seconds, unless the solver's `config.ttl` sets another."""
_READABLE_LENGTH = 40


class _ZoneRef(LocalRef):
    model_config = ConfigDict(extra="forbid")


class _Config(WireModel):
    """A solver's `config`. A misspelt field is an error, because without it another Zone could be chosen."""

    model_config = ConfigDict(extra="forbid")

    zone_ref: _ZoneRef | None = None
    record_name: str = ""
    ttl: int = Field(default=TOKEN_TTL, ge=1, le=86400, strict=True)


@dataclass(frozen=True, slots=True)
class Unsolvable:
    """Why nothing is published, in words for the team."""

    message: str
    refused: PlacedRecord | None = field(default=None, compare=False)
    """Where the record would be if the Zone's rules allowed it."""


@dataclass(frozen=True, slots=True)
class ChallengeRecord:
    """The TXT record that a namespace needs. `zone` is None if the issuer names no Zone."""

    namespace: str
    fqdn: str
    zone: LocalRef | None = None
    is_delegated: bool = False
    """True if the issuer names the record, as the target of a CNAME."""
    ttl: int = TOKEN_TTL

    @property
    def zone_key(self) -> ObjectKey | None:
        """The key of the Zone that the issuer names."""
        return self.zone.key(self.namespace) if self.zone else None


@dataclass(frozen=True, slots=True)
class PlacedRecord:
    """A challenge's record in one Zone."""

    record: ChallengeRecord
    zone: Zone

    @property
    def name(self) -> str:
        """The name relative to the Zone."""
        return relative_name(self.record.fqdn, self.zone.spec.domain_name)

    @property
    def key(self) -> ObjectKey:
        """The key of the RecordSet. Its hash covers the fields that a RecordSet cannot change."""
        readable = "-".join(re.findall("[a-z0-9]+", self.record.fqdn[:_READABLE_LENGTH])) or "acme"
        identity = f"{self.zone.key}|{self.zone.spec.provider.name}|{self.name}|{self.record.fqdn}"
        return ObjectKey(self.record.namespace, f"{readable}-{short_hash(identity)}")


def record_of(challenge: Challenge) -> ChallengeRecord | Unsolvable:
    """Return the record that a Challenge needs."""
    if not re.fullmatch("[A-Za-z0-9_=-]{1,255}", challenge.spec.key):
        return Unsolvable("The Challenge's spec.key is not a DNS-01 token.")
    return record_for(challenge.metadata.namespace, challenge.spec.dns_name, challenge.spec.solver)


def record_for(namespace: str, dns_name: str, solver: ChallengeSolver) -> ChallengeRecord | Unsolvable:
    """Return the record that proves a name or its wildcard."""
    try:
        config = _Config.model_validate((solver.ours and solver.ours.config) or {})
    except ValidationError as error:
        paths = ", ".join(f"config.{path}".removesuffix(".") for path in unfit_fields(error))
        return Unsolvable(
            f"The issuer's solver has a mistake at {paths}. "
            "Its config may have zoneRef (with namespace and name), recordName and ttl (1 to 86400 seconds)."
        )
    fqdn = normalized(config.record_name or f"_acme-challenge.{dns_name.removeprefix('*.')}")
    if problem := target_name_problem(fqdn, underscores=True):
        return Unsolvable(f"The name of the TXT record, {fqdn}, {problem}.")
    return ChallengeRecord(namespace, fqdn, config.zone_ref, bool(config.record_name), config.ttl)


def place_record(
    record: ChallengeRecord, zones: Sequence[Zone], labels: Mapping[str, str], named: Zone | None = None
) -> PlacedRecord | Unsolvable:
    """Choose among the Zones whose domain contains the record. A follower counts only if the issuer names it.

    `labels` are those of the record's namespace. `named` is the Zone of `zoneRef`, whatever its domain.
    """
    if record.zone is None:
        meant = [zone for zone in zones if zone.leader_key is None]
    else:
        meant = [zone for zone in zones if zone.key == record.zone_key]
    places = [PlacedRecord(record, zone) for zone in meant if not zone_problem(zone)]
    if places:
        return _choose_place(record, places, labels)

    if record.zone is None:
        # Any Zone that could answer is a follower, or it would be among the places.
        return _without_zone(record, has_follower=not all(map(zone_problem, zones)))
    without_ref = place_record(replace(record, zone=None), zones, labels)
    return _wrong_zone_ref(record, meant[0] if meant else named, without_ref, contains=bool(meant))


def _choose_place(
    record: ChallengeRecord, places: Sequence[PlacedRecord], labels: Mapping[str, str]
) -> PlacedRecord | Unsolvable:
    """Choose the Zone with the longest domain. Zones that admit the namespace come before all others."""
    refusals = {
        place.zone.key: zone_refusal(place.zone, record.namespace, labels, place.name, RecordType.TXT)
        for place in places
    }
    admitting = [place for place in places if admits_namespace(refusals[place.zone.key])]
    best = max(admitting or places, key=lambda place: len(place.zone.spec.domain_name))

    domain = best.zone.spec.domain_name
    tied = [str(place.zone.key) for place in admitting if place.zone.spec.domain_name == domain]
    if len(tied) > 1:
        names = " and ".join(sorted(tied))
        return Unsolvable(
            f"Zones {names} contain {record.fqdn}. Choose one with config.zoneRef in the issuer's solver."
        )
    if refusal := refusals[best.zone.key]:
        return _not_allowed(best, is_excepted=refusal == NAME_EXCEPTED)
    return best


def zone_problem(zone: Zone) -> str:
    """Return why a Zone can answer no challenge, or ""."""
    problems = {
        ZoneVisibility.PRIVATE: "is private, so a certificate authority cannot read it",
        ZoneVisibility.UNKNOWN: "is not Programmed",
    }
    return "is being deleted" if zone.metadata.deleting else problems.get(visibility_of(zone), "")


def gets_tokens_of(zone: Zone, leader: Zone) -> bool:
    """Return True for a public follower of the same domain."""
    is_alike = zone.spec.domain_name == leader.spec.domain_name and visibility_of(zone) is ZoneVisibility.PUBLIC
    return is_alike and zone.leader_key == leader.key


def _without_zone(record: ChallengeRecord, *, has_follower: bool) -> Unsolvable:
    if has_follower:
        return Unsolvable(
            f"The Zone for {record.fqdn} follows another. To use it, name it in config.zoneRef of the issuer's solver."
        )
    return Unsolvable(f"No public Zone that is Programmed contains {record.fqdn}. {_outside_hint(record)}")


def _outside_hint(record: ChallengeRecord) -> str:
    if record.is_delegated:
        return "The solver's config.recordName must be a full name."
    return "Delegation by CNAME needs config.recordName."


def _wrong_zone_ref(
    record: ChallengeRecord, named: Zone | None, fitting: PlacedRecord | Unsolvable, *, contains: bool
) -> Unsolvable:
    """Name the mistake in `zoneRef`. Only a Zone that allows the namespace this record is proposed instead."""
    subject = f"Cannot publish {record.fqdn}: Zone {record.zone_key} (the solver's config.zoneRef)"
    better = fitting.zone if isinstance(fitting, PlacedRecord) else None
    ref = f"{{namespace: '{better.key.namespace}', name: '{better.key.name}'}}" if better else ""
    remedy = f"The issuer's owner must {f'set zoneRef: {ref}' if better else 'name a public Zone that contains it.'}"
    if named is None:
        return Unsolvable(f"{subject} does not exist. {_why_missing(record, better)}{remedy}")
    if not contains:
        other = f"The issuer needs a solver for this name with zoneRef: {ref}" if better else _outside_hint(record)
        return Unsolvable(f"{subject} is for another domain. {other}")
    if visibility_of(named) is ZoneVisibility.UNKNOWN and not named.metadata.deleting:
        remedy = "Its status tells its owner why."
    return Unsolvable(f"{subject} {zone_problem(named)}. {remedy}")


def _why_missing(record: ChallengeRecord, better: Zone | None) -> str:
    given, key = record.zone, record.zone_key
    if given is None or key is None:
        return ""
    if given.namespace is None and not (better and better.key.namespace == key.namespace):
        return "Without a namespace, zoneRef means the Certificate's. "
    if better and better.key.name == given.name:
        return "A Zone of that name is in another namespace. "
    if is_subdomain(record.fqdn, normalized(given.name)):
        return "zoneRef takes the name of the Zone object, not its domain. "
    return ""


def _not_allowed(place: PlacedRecord, *, is_excepted: bool) -> Unsolvable:
    namespace, pattern = place.record.namespace, place.name.replace(".", r"\.")
    option = f"to add --owner {namespace}={place.name} to kubectl dns init"
    request = f"Ask the Zone's owner {option}, or for this rule in spec.allowedRecordSets"
    if is_excepted:
        request = (
            "The rule for this namespace has an exception for that name. If the host is yours, ask the Zone's owner "
            f"{option}, or for this rule in spec.allowedRecordSets"
        )
    elif any(selects_all(rule.namespaces) for rule in place.zone.spec.allowed_record_sets or ()):
        request = (
            "Its rule for all namespaces must not allow that, or every team could get this certificate. Use an issuer "
            f"with HTTP-01. Or ask the Zone's owner {option}, for your own subdomain (--subdomains), or for this "
            "separate rule in spec.allowedRecordSets"
        )
    return Unsolvable(
        f"Zone {place.zone.key} does not allow namespace {namespace} the TXT record {place.record.fqdn}. {request}: "
        f"{{namespaces: {{selector: {{matchLabels: {{kubernetes.io/metadata.name: '{namespace}'}}}}}}, "
        f"records: [{{name: {{pattern: '{pattern}'}}, types: [TXT]}}]}}",
        place,
    )
