"""The manifests that adopt kept records again, and what the user must know before applying them."""

import sys
from collections.abc import Iterator

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import followers, sharing, zone_facts
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.origins import is_made_by_source, is_named_by_a_source
from kubectl_dns.objects.zone_facts import allows
from kubectl_dns.shared.deletions.keeping import Hold, find_current
from kubectl_dns.shared.exports import manifests
from kubectl_dns.shared.exports.manifests import without_source
from kubectl_dns.terminal import output, yaml_output
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, ALLOW_RETAIN_ANNOTATION, DELETION_POLICY_ANNOTATION

SOURCE_COMMENT = "# A source made the next RecordSet. Apply it only if its Service, Ingress or route does not return."


def write(hold: Hold) -> None:
    """Print the manifests that adopt the kept records.

    A source's RecordSets are commented out, because applying them would take the name from the source.
    """
    zone = [manifests.of_zone(hold.zone)] if _goes_too(hold.zone) else []
    # The ledger has no labels, so only the name of a RecordSet that is gone tells who made it.
    of_sources = [*filter(is_made_by_source, hold.record_sets), *filter(is_named_by_a_source, hold.gone.record_sets)]
    source_keys = {claim.key for claim in of_sources}
    listed = (claim for claim in hold.listed if not _is_left_to_core(claim, hold.zone))
    yaml_output.write([*zone, *(_adopting(claim) for claim in listed if claim.key not in source_keys)])
    for claim in of_sources:
        lines = ["---", *yaml_output.text(_adopting(claim)).splitlines()]
        sys.stdout.write("\n".join([SOURCE_COMMENT, *(f"# {line}" for line in lines), ""]))
    sys.stdout.flush()


def remarks(hold: Hold, *, is_shared: bool) -> Iterator[str]:
    """Yield advice on what the user needs, besides the printed manifests, to manage the kept records again."""
    yield from _remarks_on_kept(hold)
    if copies := sum(_is_left_to_core(claim, hold.zone) for claim in hold.listed):
        yield (
            f"{output.count(copies, 'copy gets', 'copies get')} no manifest. Restore the originals, and core copies "
            f"them again: {spell_dns('undo', zone=str(hold.zone.leader_key), since='WHEN')}"
        )
    if not hold.reserves and (made := sum(map(is_made_by_source, hold.record_sets))):
        yield (
            f"Sources made {output.count(made, 'RecordSet')}; these manifests are comments. Bring their Services, "
            "Ingresses or routes back instead."
        )
    if is_shared and not hold.reserves and not allows(hold.zone, ALLOW_ADOPTION_ANNOTATION):
        yield f"The zone is shared. Before you apply the manifests, set {sharing.PERMISSION}."
    if _goes_too(hold.zone):
        yield "The Zone is being deleted too, so the manifests include it. It needs its ZoneClass and identity."
        if zone_facts.is_private(hold.zone):
            yield manifests.PRIVATE
    for claim in hold.record_sets:
        yield from _remarks_on(claim)
    if hold.others:
        yield (
            f"Not kept: {output.count(hold.others, 'other held deletion')}. These are ExternalDNS markers, "
            "delegations to deleted Zones, or RecordSets in namespaces that you may not list."
        )


def blocked_remarks(hold: Hold) -> Iterator[str]:
    """Yield the deleted RecordSets that wait for the permission to retain, and what to do."""
    if hold.blocked:
        yield (
            "These deleted RecordSets wait, because the Zone does not let them retain their records. To keep the "
            f"records, annotate the Zone with {ALLOW_RETAIN_ANNOTATION}=true. To delete the records, remove the "
            f"annotation {DELETION_POLICY_ANNOTATION} from the RecordSets:"
        )
        for claim in hold.blocked:
            yield f"  {claim.key}"


def _remarks_on_kept(hold: Hold) -> Iterator[str]:
    if hold.gone.record_sets:
        yield (
            "The manifests of RecordSets that are gone come from the ledger, without labels, annotations and fromZone. "
            "Prefer your own. Those that a source made are comments: restore the Service, Ingress or route instead."
        )
    if hold.gone.count and not hold.reserves:
        yield "The Zone is being deleted, so the kept records become unmanaged."
    for key in hold.gone.immediate:
        yield (
            f"Warning: RecordSet {key} was deleted with Immediate, so its target may be given up. It is kept "
            "too. To remove the record, apply its manifest and delete it again."
        )
    if any(claim.spec.type is RecordType.NS for claim in hold.gone.record_sets):
        yield "A kept NS record stays when its zone is deleted. Somebody else can then take over the name."
    if any(claim.spec.type is RecordType.DS for claim in hold.listed):
        yield "A kept DS record does not follow its child zone. If the keys there change, resolvers refuse that zone."
    if hold.gone.unseen:
        yield f"You may not read the ZoneUnit, so {output.count(hold.gone.unseen, 'waiting record')} get no manifest."
    if not hold.reserves and any(_needs_confirmation(claim, hold.zone) for claim in hold.listed):
        take_over = spell_dns("take-over", namespace=hold.zone.key.namespace)
        yield f"Teams and sources cannot adopt their records by themselves. When all are back, run: {take_over}"


def _needs_confirmation(claim: RecordSet, zone: Zone) -> bool:
    """Return True if a RecordSet does not get its unmanaged record back by itself. A source asks for no adoption."""
    return is_made_by_source(claim) or sharing.needs_permission(zone, claim.metadata.namespace)


def _remarks_on(claim: RecordSet) -> Iterator[str]:
    accepted = find_condition(claim.status.conditions, ConditionType.ACCEPTED)
    # A deletion raises the generation, and after it only the deletion policy is refused.
    is_about_spec = find_current(claim, ConditionType.ACCEPTED) is None
    if accepted is not None and accepted.is_false and is_about_spec:
        yield f"RecordSet {claim.key} was refused, so its manifest may differ from the record. Check it."
    if claim.spec.type is RecordType.NS and claim.child_key is not None:
        yield (
            f"RecordSet {claim.key} delegates to Zone {claim.child_key}. If that zone is deleted at the "
            "provider, remove the kept NS record there, or somebody else can take over the name."
        )


def _is_left_to_core(claim: RecordSet, zone: Zone) -> bool:
    return followers.has_copy_key(claim, zone) and not _goes_too(zone)


def _goes_too(zone: Zone) -> bool:
    return zone.metadata.deleting


def _adopting(claim: RecordSet) -> Document:
    made = manifests.adopting(claim)
    return made | {"metadata": without_source(made["metadata"])}
