"""Whether resolvers get from a public Zone to a Zone below it. Pure."""

from collections.abc import Iterable

from libdnsapi.api.domains import is_below
from libdnsapi.sources.pipelines.model import TargetZone
from libdnsapi.sources.pipelines.visibility import Visibility


def is_above(parent: TargetZone, child: TargetZone) -> bool:
    """Return True if a Zone may need a delegation in another. Private zones answer without one."""
    return is_below(child.domain, parent.domain) and Visibility.PRIVATE not in (parent.visibility, child.visibility)


def delegates(parent: TargetZone, child: TargetZone, known: Iterable[TargetZone] = ()) -> bool | None:
    """Return True if the parent sends resolvers on towards the child, and None while that is unknown.

    If it delegates to a zone in between that is not among the `known`, its own records are hidden in any case.
    """
    report = next((child_report for child_report in parent.children if child_report.domain_name == child.domain), None)
    if report is None or not child.name_servers:
        return None
    if not report.is_indirect:
        return report.leads_to(child.name_servers)
    between = next((zone for zone in known if zone.domain == report.delegated_at and is_above(parent, zone)), None)
    return between is None or delegates(parent, between)
