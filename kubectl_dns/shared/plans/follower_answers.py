"""Warns where a follower would give other answers than its leader although it gets all records."""

from collections.abc import Iterator, Mapping

from kubectl_dns.shared.plans.changes import Place, PlannedChange
from kubectl_dns.shared.plans.follower_copies import Copier
from kubectl_dns.shared.plans.manifests import ManifestKey
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.domains import is_subdomain
from libdnsapi.api.provider_table import wildcards_cover_empty_names
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns.names import fqdn
from libdnsapi.dns.wildcards import ancestors, find_covering_wildcard
from libdnsapi.rules.zones.followers import UNSIGNED_FOLLOWER, Classes, asks_signing, is_private

UNWATCHED = (
    "The leader has no spec.dnssec, so its signing was not checked. Read this Zone's warnings before you delegate."
)


def warn_of_signing(change: PlannedChange, leader: Zone, follower: Zone, classes: Classes) -> PlannedChange:
    """Add a warning to the change of either Zone if only the leader is signed."""
    if leader.spec.domain_name != follower.spec.domain_name or is_private(follower, classes) or _is_signed(follower):
        return change
    is_warned = any(warning.reason == WarningReason.UNSIGNED_FOLLOWER for warning in follower.status.warnings or ())
    if _is_signed(leader) or is_warned:
        return change.warned(UNSIGNED_FOLLOWER.format(leader=leader.key, follower=follower.key))
    is_unwatched = leader.status.name_servers and leader.spec.dnssec is None and leader.status.dnssec is None
    is_new = change.key.object_key == follower.key and follower.status.following is None
    return change.with_notes(UNWATCHED) if is_unwatched and is_new else change


def _is_signed(zone: Zone) -> bool:
    return asks_signing(zone) or (zone.status.dnssec is not None and bool(zone.status.dnssec.keys))


def find_uncovered_hosts(
    copier: Copier, edited: Mapping[ManifestKey, Place] | None
) -> Iterator[tuple[ManifestKey, str]]:
    """Yield a warning for each host that only one provider answers from a wildcard, and the object that gets it.

    `edited` has the leader's changed RecordSets, or is None for a new follower.
    """
    zones = (copier.leader, copier.follower)
    strict = [zone for zone in zones if not wildcards_cover_empty_names(zone.spec.provider.name)]
    if len(strict) != 1:
        return
    (zone,) = strict
    present = set(copier.originals)
    if zone is copier.follower:
        present.update(copier.overrides)
    hosts: set[str] = set()
    for name in present:
        hosts.update(ancestors(name))

    for host in sorted(hosts):
        wildcard = find_covering_wildcard(host, present)
        if not wildcard:
            continue
        note = (
            f"In Zone {zone.key}, the wildcard {wildcard} does not answer for {fqdn(host, zone.spec.domain_name)}, "
            "because there are records below it. At the other provider it does. Give that host its own record."
        )
        if edited is None:
            yield ManifestKey("Zone", *copier.follower.key), note
            continue
        for key, place in edited.items():
            if place.name == wildcard or is_subdomain(place.name, host):
                yield key, note
