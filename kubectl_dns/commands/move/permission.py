"""Checks a move before anything changes. The Zone must allow both the old and the new RecordSet."""

from collections.abc import Sequence

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.move.selection import Move, wanted
from kubectl_dns.inputs.validation import new_value_problem
from kubectl_dns.objects import claims, ledgers, members, rivals, sharing, unclaimed, waiting
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.origins import is_made_by_source
from kubectl_dns.objects.zone_facts import allows, is_protected
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import ZoneSpec
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, ALLOW_RETAIN_ANNOTATION
from libdnsapi.api.states import State, summarise
from libdnsapi.dns._addresses import ADDRESS_TYPES, ONE_NAMESPACE
from libdnsapi.dns._rdata import body_field
from libdnsapi.dns.policy import policy_refusal


def check(cluster: Cluster, moves: Sequence[Move]) -> None:
    """Raise CommandError unless all RecordSets can move. They have one Zone and name."""
    pending = [(one, one.before) for one in moves if one.before is not None]
    for one, before in pending:
        _check_object(one, before)
    if not pending:
        return
    olds, target = [before for _, before in pending], moves[0].new[0]
    zone = cluster.get("zones", *claims.zone_of(olds[0])[::-1])
    for before in {one["spec"]["type"]: one for one in olds}.values():
        _check_zone(cluster, zone, before, target)
    if not any("deletionTimestamp" in one["metadata"] for one in olds):  # else it is too late to stop
        _check_name(cluster, zone, olds, target)


def _check_name(cluster: Cluster, zone: Document, olds: Sequence[Document], target: str) -> None:
    source = olds[0]["metadata"]["namespace"]
    listed = claims.widest(cluster, "recordsets", source)[0]
    if not is_protected(zone):
        rivals.refuse(olds, listed, target)  # a core that knows no protection also ignores `move-to`
        return
    for one in (one for one in listed if rivals.place(one) == rivals.place(olds[0]) and claims.has_name(one)):
        key, type_ = claims.key_of(one), one["spec"]["type"]
        if key[0] not in {source, target} and {type_, olds[0]["spec"]["type"]} <= ADDRESS_TYPES:
            message = f"RecordSet {'/'.join(key)} has {type_} at this name, and {ONE_NAMESPACE}"
            raise CommandError(message, f"First delete that RecordSet, or move it to {source}.")
    _check_ledger(cluster, olds, target)


def _check_ledger(cluster: Cluster, olds: Sequence[Document], target: str) -> None:
    """Raise CommandError if a record without a RecordSet would keep the name from the new namespace."""
    if (ledger := ledgers.readable(cluster, claims.zone_of(olds[0]))) is None:
        return
    for one in (*waiting.of(ledger), *unclaimed.reserved(ledger)):
        if claims.key_of(one)[0] != target and any(_belong_together(one["spec"], old["spec"]) for old in olds):
            record = claims.record(one, ledger.domains)
            confirm = spell_dns("confirm", "/".join(ledger.key), record.name)
            raise CommandError(
                f"the deleted RecordSet {'/'.join(record.owner)} still has {record.title} at this name "
                f"({record.why_unclaimed}), so {target} cannot get the name",
                "Nothing was changed. Apply that RecordSet again, so that it moves too.",
                *([f"Or delete its record first: {confirm}"] if record.due_at else []),
            )


def _belong_together(spec: Document, other: Document) -> bool:
    """Return True for two address types of a name, and for two members of a group."""
    if spec["name"] != other["name"]:
        return False
    if spec["type"] == other["type"]:
        return members.identifier(spec) != members.identifier(other)
    return {spec["type"], other["type"]} <= ADDRESS_TYPES


def _check_object(move: Move, before: Document) -> None:
    if not before["metadata"].get("deletionTimestamp") and summarise(before).state is not State.LIVE:
        message = f"RecordSet {'/'.join(move.old)} is not live, so there is no record to hand over"
        explain = spell_dns("explain", f"rset/{move.old[1]}", namespace=move.old[0])
        raise CommandError(message, *filter(None, [summarise(before).message]), f"See: {explain}")
    if move.after is None and is_made_by_source(before):
        raise CommandError(
            f"RecordSet {'/'.join(move.old)} is made by a source, which would create it again",
            "Move the Service, Ingress, route or DNSEndpoint instead.",
        )
    if claims.has_tokens(before):
        message = f"RecordSet {'/'.join(move.old)} is made from a Challenge, and ends with it"
        raise CommandError(message, "Move the Certificate instead.")
    if problem := new_value_problem(before["spec"]):
        raise CommandError(f"a new RecordSet cannot have this value: {problem}", "Correct the value, then move it.")
    child = claims.child_of(before["spec"], move.old[0])
    if child is not None and move.new[0] not in {child[0], claims.zone_of(before)[0]}:
        body = body_field(before["spec"]["type"])
        raise CommandError(
            f"spec.{body}.fromZone: a RecordSet in {move.new[0]} may not follow Zone {'/'.join(child)}",
            "It must be in the namespace of the child Zone or of the parent Zone.",
        )
    if move.after is not None and wanted(move.after) != move.spec:
        raise CommandError(f"another RecordSet {'/'.join(move.new)} already exists")


def _check_zone(cluster: Cluster, zone: Document, before: Document, target: str) -> None:
    key = claims.zone_of(before)
    if before["metadata"]["namespace"] != key[0] and not allows(zone, ALLOW_RETAIN_ANNOTATION):
        raise CommandError(
            f"Zone {'/'.join(key)} does not let RecordSets of other namespaces keep their records",
            f"Its owner can permit it with the annotation {ALLOW_RETAIN_ANNOTATION}=true until the move is done.",
        )
    if not allows(zone, ALLOW_ADOPTION_ANNOTATION) and sharing.is_shared(cluster, zone):
        raise CommandError(
            f"Zone {'/'.join(key)} is shared with other clusters, so the new RecordSet may not take over the record",
            f"Its owner can permit it until this is done: {sharing.PERMISSION}.",
        )
    if target == key[0]:
        return
    labels = cluster.get("namespaces", target, group="v1")["metadata"].get("labels") or {}
    rules = ZoneSpec.model_validate(zone["spec"]).allowed_record_sets or ()
    if refused := policy_refusal(rules, labels, before["spec"]["name"], RecordType(before["spec"]["type"]), target):
        raise CommandError(f"{refused}: {target}", "The Zone's owner can add a rule to spec.allowedRecordSets.")
