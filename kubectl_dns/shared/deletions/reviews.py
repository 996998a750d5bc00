"""The effect of `confirm`, to be shown before it acts."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, reading, zone_facts
from kubectl_dns.objects.choices import count_namespaces, list_namespaces
from kubectl_dns.objects.claimed_record import KEPT, ClaimedRecord
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.deletions import deletions, heirs, unsaved
from kubectl_dns.shared.deletions.deletions import Deletions
from kubectl_dns.shared.deletions.parts import Part
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.output import count
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason


@dataclass(frozen=True, slots=True)
class Confirmation:
    """What confirming would delete."""

    deletions: Deletions
    records: Sequence[ClaimedRecord]
    notes: Sequence[str]


def confirmation(cluster: Cluster, key: ObjectKey, name: str) -> Confirmation:
    """Read a Zone's deletions at a full name, or all of them if it is ""."""
    zone = reading.get_object(cluster, Zone, key)
    going = deletions.read_deletions(cluster, zone, name)
    if going.count:
        warning = unsaved.warning(going.record_sets, zone, "confirming")
        notes = [*heirs.describe_takeovers(cluster, zone, going.record_sets), *_list_notes(going, zone), *warning]
        if not name:
            notes += _advise_on_followers(cluster, key)
        if not name and not warning:  # records that somebody has tried to save are no previews
            notes += _advise_on_previews(going, zone)
    elif name:
        notes = [f"No deletion of {name} waits in Zone {key}."]
    elif zone_facts.delays_deletions(zone):
        notes = [f"No deletions are held or waiting in Zone {key}."]
    else:
        notes = [f"No deletions are held in Zone {key}."]
    return Confirmation(going, claims.describe_records(going.record_sets, claims.index_domains([zone])), notes)


def review_part(cluster: Cluster, zone: Zone, part: Part) -> Confirmation:
    """Describe what confirming a part of a Zone's deletions does."""
    going = Deletions(len(part.confirmed), part.token, None, [*part.confirmed.values()])
    notes = [*heirs.describe_takeovers(cluster, zone, going.record_sets), *_list_notes(going, zone)]
    notes += unsaved.warning([*going.record_sets, *part.released.values()], zone, "confirming")
    if kept := list_namespaces(claim for claim in going.record_sets if claim.unclaimed == KEPT):
        notes.append(f"Confirming also deletes the records that were kept after their namespace ended: {kept}.")
    if part.released:
        released = list_namespaces(part.released.values())
        notes.append(f"To be released, and deleted after the Zone's delay (at least five minutes): {released}.")
    elif not part.confirmed:
        notes.append("No deletion can be released.")
    if part.still_held:
        notes.append(f"Still held afterwards: {count(part.still_held, 'deletion')}.")
    if WarningReason.RESTORE_UNFINISHED in zone_facts.warnings(zone):
        notes.append(f"Deletions from a backup cannot be chosen or released. See `{spell_dns('restore')}`.")
    return Confirmation(going, claims.describe_records(going.record_sets, claims.index_domains([zone])), notes)


def _advise_on_followers(cluster: Cluster, leader: ObjectKey) -> Iterator[str]:
    for zone in reading.list_readable(cluster, Zone, [leader.namespace]):
        if zone.leader_key == leader:
            name = str(zone.key)
            yield (
                f"The follower {name} has its own guard, which may hold the same deletions. "
                f"When the records are gone here, run: {spell_dns('confirm', name)}"
            )


def _advise_on_previews(going: Deletions, zone: Zone) -> Iterator[str]:
    """Yield how to prevent the next hold, if disposable namespaces would have prevented this one."""
    other_causes = {WarningReason.RESTORE_UNFINISHED, WarningReason.OTHER_CLUSTER_ACTIVE}
    if not going.since or zone.metadata.deleting or not other_causes.isdisjoint(zone_facts.warnings(zone)):
        return
    if zone_facts.why_held(zone):
        return
    # A follower's copies are as disposable as their originals, and the records of a Zone's own namespace never are.
    if zone.leader_key is not None or count_namespaces(going.record_sets).keys() == {zone.key.namespace}:
        return

    if names := [quota.name for quota in zone.spec.quotas or () if quota.disposable]:
        step = f"give their namespaces the labels that the disposable quota {names[0]} selects"
    else:
        label = "dns-preview"
        entry = f'{{name: previews, namespaces: {{selector: {{matchLabels: {{{label}: "true"}}}}}}, disposable: true}}'
        step = (
            f"add `{entry}` to spec.quotas of the Zone, or of the pipeline that made it, and create their "
            f"namespaces with the label {label}=true"
        )
    yield (
        f"If these are preview environments, they need not start a hold: {step}. Only new records become "
        "disposable, so delete the remaining previews before you confirm."
    )


def _name_namespaces(going: Deletions, zone: Zone) -> Iterator[str]:
    if going.record_sets:
        yield f"Deletions by namespace: {list_namespaces(going.record_sets)}."
    if delayed := list_namespaces(claim for claim in going.record_sets if claim.due_at):
        yield f"Confirming ends the deletion delay of: {delayed}."
    held = zone.status.held_deletions
    if not going.since or held is None:
        return
    if len(going.record_sets) < going.count and (summary := zone_facts.sum_up_hold(zone)):
        yield f"The list is incomplete. The Zone holds deletions of {summary}."
    if max(held.namespace_count or 0, len(count_namespaces(going.record_sets))) > 1:
        yield f"To confirm only some, run: {spell_dns('confirm', str(zone.key), only='NAMESPACE')}"


def _warn_of_delegations(going: Deletions, zone: Zone) -> Iterator[str]:
    delegations = [claim for claim in going.record_sets if claim.spec.type is RecordType.NS]
    if names := sorted(claims.full_name(claim, claims.index_domains([zone])) for claim in delegations):
        yield f"Warning: without their delegation, these names and all below them stop resolving: {', '.join(names)}."


def _list_notes(going: Deletions, zone: Zone) -> Iterator[str]:
    if why := zone_facts.why_held(zone):
        keep = spell_dns("keep", str(zone.key))
        yield f"The deletions are held{why}. To keep the records, do not confirm, but run: {keep}"
    yield from _name_namespaces(going, zone)
    yield from _warn_of_delegations(going, zone)
    yield from going.notes
    if len(going.record_sets) > going.count:
        yield (
            f"The list has {len(going.record_sets)} RecordSets, and the token covers only {going.count} of them. "
            "If they were deleted just now, repeat this command in a few seconds."
        )
    markers = zone.status.markers
    if going.since and markers is not None and markers.removing:
        yield "The held deletions include the TXT markers of ExternalDNS that are to be removed from this Zone."
    if zone_facts.is_paused(zone):
        yield "The Zone is paused, so nothing is deleted until you resume it."
