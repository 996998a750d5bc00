"""Warns where a follower would give other answers than its leader although it gets all records."""

from collections.abc import Collection, Iterator, Mapping

from kubectl_dns.shared.plans.changes import PlannedChange
from kubectl_dns.shared.plans.manifests import Key
from libdnsapi.api._domains import is_subdomain
from libdnsapi.api._providers import wildcards_cover_empty_names
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns._follower_answers import UNSIGNED_FOLLOWER
from libdnsapi.dns._followers import Classes, asks_signing, is_private
from libdnsapi.dns._wildcards import ancestors, find_covering_wildcard
from libdnsapi.dns.names import fqdn

UNWATCHED = (
    "The leader has no spec.dnssec, so its signing was not checked. Read this Zone's warnings before you delegate."
)


def warn_of_signing(change: PlannedChange, leader: Zone, follower: Zone, classes: Classes) -> PlannedChange:
    """Add a warning to the change of either Zone if only the leader is signed."""
    if leader.spec.domain_name != follower.spec.domain_name or is_private(follower, classes) or _signs(follower):
        return change
    if _signs(leader) or any(one.reason == WarningReason.UNSIGNED_FOLLOWER for one in follower.status.warnings or ()):
        return change.warned(UNSIGNED_FOLLOWER.format(leader=leader.key, follower=follower.key))
    is_unwatched = leader.status.name_servers and leader.spec.dnssec is None and leader.status.dnssec is None
    is_new = change.key[1:] == follower.key and follower.status.following is None
    return change.noted(UNWATCHED) if is_unwatched and is_new else change


def _signs(zone: Zone) -> bool:
    return asks_signing(zone) or (zone.status.dnssec is not None and bool(zone.status.dnssec.keys))


def find_uncovered_hosts(
    leader: Zone, follower: Zone, names: tuple[Collection[str], Collection[str]], edited: Mapping[Key, str] | None
) -> Iterator[tuple[Key, str]]:
    """Yield a warning for each host that only one provider answers from a wildcard, and the object that gets it.

    `names` are those of each Zone's own RecordSets. `edited` has the changed ones, or is None for a new follower.
    """
    strict = [one for one in (leader, follower) if not wildcards_cover_empty_names(one.spec.provider.name)]
    if len(strict) != 1:
        return
    zone, (originals, overrides) = strict[0], names
    present = {*originals, *(overrides if zone is follower else ())}
    for host in sorted({above for name in present for above in ancestors(name)}):
        if wildcard := find_covering_wildcard(host, present):
            note = (
                f"In Zone {zone.key}, the wildcard {wildcard} does not answer for {fqdn(host, zone.spec.domain_name)}, "
                "because there are records below it. At the other provider it does. Give that host its own record."
            )
            if edited is None:
                yield ("Zone", *follower.key), note
            else:
                yield from ((key, note) for key, name in edited.items() if name == wildcard or is_subdomain(name, host))
