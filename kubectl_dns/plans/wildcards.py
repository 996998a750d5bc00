"""Warns of records that take a host away from a new wildcard. Admission knows only the published wildcards."""

from collections import defaultdict

from kubectl_dns.objects.source_kinds import items
from kubectl_dns.plans.changes import PlannedAction
from kubectl_dns.plans.evaluation import Planned
from libdnsapi.api._domains import APEX
from libdnsapi.api._providers import wildcards_cover_empty_names
from libdnsapi.dns._wildcards import find_ended_wildcard, host_of


def warn_of_lost_hosts(planned: Planned) -> Planned:
    """Add a warning to each RecordSet that keeps a wildcard of the same plan from answering for its host."""
    changes, notes, domains = planned
    places = {one.key: one.place for one in changes if one.place and one.after and not one.is_refused}
    new = {places[one.key][:2] for one in changes if one.key in places and one.action is PlannedAction.CREATE}
    types: dict[tuple[str, str], dict[str, set[str]]] = defaultdict(lambda: defaultdict(set))
    for zone, name, type_ in places.values():
        types[zone][name].add(type_)
    judged = []
    for change in changes:
        warnings = []
        if (place := places.get(change.key)) and (host := host_of(place[1])) != APEX:
            covers = wildcards_cover_empty_names("".join(map(str, items(change.after, "provider", "name"))))
            wildcard = find_ended_wildcard(host, types[place[0]].__getitem__, covers_empty_names=covers)
            if (place[0], wildcard) in new:
                warnings.append(f"The wildcard {wildcard} will not answer for {host}, so that needs its own address.")
        judged.append(change.warned(*warnings))
    return judged, notes, domains
