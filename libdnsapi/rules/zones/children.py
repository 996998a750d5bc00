"""The child Zone that `fromZone` names: who may name it, whether it fits the delegation, and its name servers."""

from collections.abc import Collection

from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.fields.child_report import ChildReport, server_names
from libdnsapi.api.dns.fields.dnssec import DNSSEC, DNSSECStatus
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.provider_table import lacks_signing_reports
from libdnsapi.api.reasons import Reason
from libdnsapi.dns.dnssec import fits
from libdnsapi.rules.zones.other_zones import has_condition

_LOST = frozenset({Reason.EXTERNAL_RESOURCE_NOT_FOUND, Reason.EXTERNAL_RESOURCE_MISMATCH})


def child_mismatch(child: Zone, domain: str, body: str = "ns") -> str | None:
    """Return why a Zone cannot be the child for a delegated domain, or None. The text is for readers of that Zone."""
    named = f"spec.{body}.fromZone: Zone {child.key}"
    if child.spec.domain_name != domain:
        return f"{named} has the domain {child.spec.domain_name}, but this RecordSet delegates {domain}."
    if child.status.visibility is not None:
        return f"{named} is private and needs no delegation. Name a public Zone, or delete this RecordSet."
    return None


def explain_impossible_ds(child: Zone) -> str | None:
    """Return why `rdata.fromZone` can never get a DS from a Zone, with the way that works. None if it can."""
    if not lacks_signing_reports(child.spec.provider.name):
        return None
    step = "Write the DS into spec.rdata.values instead"
    if child.spec.dnssec is not None:
        step += ", and remove that Zone's spec.dnssec"  # with it, the written DS would wait for the keys too
    return f"spec.rdata.fromZone gets no DS, because the provider of Zone {child.key} reports no keys. {step}."


def name_servers(child: Zone) -> tuple[str, ...]:
    """Return the name servers in a Zone's status, spelt as in a RecordSet and sorted."""
    return tuple(sorted(server_names(child.status.name_servers)))


def with_vanity_servers(servers: Collection[str] | None, dnssec: DNSSEC | None) -> tuple[str, ...]:
    """Return all names under which a delegation reaches a zone. A zone without servers has none."""
    vanity = dnssec.vanity_name_servers if dnssec and servers else None
    return (*(servers or ()), *(vanity or ()))


def is_failing(child: Zone) -> bool:
    """Return True if a Zone is not accepted or its hosted zone was lost, so its name servers may not serve it."""
    programmed = find_condition(child.status.conditions, ConditionType.PROGRAMMED)
    return not has_condition(child, ConditionType.ACCEPTED) or (programmed is not None and programmed.reason in _LOST)


def has_wrong_ds(report: ChildReport, servers: Collection[str], signing: DNSSECStatus | None) -> bool:
    """Return True if a parent delegates to these name servers with a DS that fits none of their zone's keys."""
    ds = report.dnssec.ds if report.dnssec is not None and report.reaches(servers) else None
    if not ds or signing is None or signing.keys is None:
        return False
    return not fits(report.domain_name, ds, signing.keys)


def is_gone(child: Zone) -> bool:
    """Return True if the provider does not find a Zone's hosted zone. The status still has its name servers."""
    programmed = find_condition(child.status.conditions, ConditionType.PROGRAMMED)
    return programmed is not None and programmed.reason == Reason.EXTERNAL_RESOURCE_NOT_FOUND


def may_name_child(namespace: str, child: ObjectKey, parent: ObjectKey) -> bool:
    """Return True if a RecordSet of this namespace, in the Zone `parent`, may follow the Zone `child`."""
    return namespace in {child.namespace, parent.namespace}
