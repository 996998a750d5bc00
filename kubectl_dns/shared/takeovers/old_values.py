"""Warns of the records that keep a value of the lost cluster, because no RecordSet asks for them."""

from collections import defaultdict
from collections.abc import Sequence

from kubectl_dns.objects import inventory
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.shared.takeovers import unowned
from kubectl_dns.shared.takeovers.folding import Note
from kubectl_dns.shared.takeovers.takeovers import Takeover
from libdnsapi.api.meta import ObjectKey


def list_warnings(view: View, namespace: str, listed: Sequence[Takeover]) -> list[Note]:
    """Return the warnings for the Zones of a namespace, or for "" of all."""
    offers = defaultdict[ObjectKey, list[Takeover]](list)
    for takeover in listed:
        if takeover.owner is not None:
            offers[takeover.zone].append(takeover)

    # One load balancer serves the names of many Zones, and Git may have lost all names of one.
    replaced: set[str] = set()
    notes: list[Note] = []
    for key in sorted(offers.keys() & view.zones.keys()):
        replaced |= unowned.find_replaced_values(view, key, offers[key])
        taken = sum(bool(offer.found) for offer in offers[key])
        has_others = (inventory.count_unowned(view.cluster, view.zones[key]) or 0) > taken
        if has_others:
            notes += unowned.name_unlisted(view, key)

    for key in sorted(view.zones):
        if replaced and namespace in ("", key.namespace):
            notes += unowned.find_unowned(view, key, offers[key], replaced).at_old_values
    return notes
