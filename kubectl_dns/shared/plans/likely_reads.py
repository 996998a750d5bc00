"""Guesses what the checks of a plan will read, so that these requests can travel together."""

from collections.abc import Iterable, Sequence

from kubectl_dns.client.cluster import object_path
from kubectl_dns.client.kind_reader import MOST_NARROW_REQUESTS
from kubectl_dns.objects.models import RecordSet, Zone, ZoneGrant
from kubectl_dns.objects.reading import make_list_path
from kubectl_dns.shared.plans.changes import PlannedChange
from kubectl_dns.shared.plans.draft import is_made
from libdnsapi.api.meta import is_object_name


def list_paths(changes: Sequence[PlannedChange], *, may_list_zones: bool) -> list[str]:
    """Return the paths for the changed RecordSets. A user who may not list all Zones reads namespace by namespace."""
    made = [change for change in changes if is_made(change)]
    record_sets = [change.new_record_set or change.old_record_set for change in made]
    changed = [claim for claim in record_sets if claim is not None]
    if not changed:
        return []
    zones = {claim.zone_key for claim in changed}

    paths = [make_list_path(RecordSet)]
    for key in sorted(zones)[:MOST_NARROW_REQUESTS]:
        if all(map(is_object_name, key)):
            paths.append(object_path("zones", key.name, key.namespace))
    for name in _choose_first(claim.spec.provider.name for claim in changed):
        paths.append(object_path("providers", name))
    if may_list_zones:
        return paths

    for team in _choose_first(claim.metadata.namespace for claim in changed):
        paths += [make_list_path(model, team) for model in (ZoneGrant, RecordSet, Zone)]
    for namespace in _choose_first(key.namespace for key in zones):
        paths.append(make_list_path(Zone, namespace))
    return paths


def _choose_first(names: Iterable[str]) -> list[str]:
    """Return a few valid names. For more, `KindReader` lists all objects."""
    return sorted(filter(is_object_name, set(names)))[:MOST_NARROW_REQUESTS]
