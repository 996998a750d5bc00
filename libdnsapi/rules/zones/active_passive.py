"""What `spec.activePassive` may be, and which names it reserves. Admission, core and `plan` share these rules."""

from collections.abc import Iterator

from libdnsapi.api.dns.fields.active_passive import ActivePassive
from libdnsapi.api.dns.zone import ZoneSpec
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.status.active_passive import ACTIVE_RECORD_PREFIX, is_active_record
from libdnsapi.dns.names import fqdn, fqdn_problem
from libdnsapi.dns.problems import Problem
from libdnsapi.rules.access.patterns import matches_fully, pattern_problem
from libdnsapi.rules.access.placeholders import parse_pattern

FIELD = "spec.activePassive"


def check_active_passive(spec: ActivePassive | None, provider: str, domain: str = "") -> Iterator[Problem]:
    """Yield the problems of the field in a Zone, or in a pipeline, which has no domain."""
    if spec is None:
        return
    if any(row.group == provider and not row.can_be_passive for row in BUILT_IN):
        yield Problem(FIELD, f"is not supported by Provider {provider}")
    name = ACTIVE_RECORD_PREFIX + spec.group
    if wrong := fqdn_problem(name, domain):
        yield Problem(f"{FIELD}.group", f"the name of its record {name} {wrong}")
    if spec.own_names and (wrong := pattern_problem(spec.own_names)):
        yield Problem(f"{FIELD}.ownNames", wrong)
    elif (parsed := parse_pattern(spec.own_names or "")).placeholders or parsed.advice:
        yield Problem(f"{FIELD}.ownNames", "must not have a placeholder in braces; list the names: .+[.](blue|green)")


def is_own_name(own_names: str | None, name: str) -> bool:
    """Return True if `ownNames` has each cluster publish a relative name itself, whatever its role."""
    return bool(own_names and matches_fully(own_names, name))


def is_reserved_name(name: str, zone: ZoneSpec) -> bool:
    """Return True for the relative name of any group's record. A CNAME or NS there would block it, so no type may."""
    return zone.active_passive is not None and is_active_record(fqdn(name, zone.domain_name), "TXT", zone.domain_name)


def check_name_in_zone(name: str, zone: ZoneSpec) -> str | None:
    """Return why no RecordSet of a Zone can have this name, or None."""
    if is_reserved_name(name, zone):
        return f"must not begin with {ACTIVE_RECORD_PREFIX}: in a Zone with {FIELD}, that names the active cluster"
    return fqdn_problem(name, zone.domain_name)
