"""`kubectl dns move`: move a RecordSet to another namespace without a gap in DNS."""

import time
from collections.abc import Sequence

import click

from kubectl_dns.client.cluster import Cluster, collection
from kubectl_dns.client.patience import PatientCluster, with_patience
from kubectl_dns.commands.move import permission
from kubectl_dns.commands.move.selection import Move, add_siblings
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import (
    NAMESPACE,
    RECORD_SET,
    ConnectionOptions,
    check_namespace,
    connected,
    namespace_of,
    seconds,
)
from kubectl_dns.objects import claims, followers, reading, sharing
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.zone_actions import annotate, patch
from kubectl_dns.objects.zone_facts import allows
from kubectl_dns.shared.diagnosis.outlooks import Surroundings, judge_published
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.api.status.states import State, Summary, summarise
from libdnsapi.api.status.waits import WaitCause

PAUSE_SECONDS = 1.0


@click.command(cls=CommandWithExamples)
@click.argument("recordset", metavar="[NAMESPACE/]RECORDSET", type=RECORD_SET)
@click.option("--to", "target", type=NAMESPACE, required=True, metavar="NAMESPACE", help="The new namespace.")
@click.option(
    "--group",
    "whole",
    is_flag=True,
    help="Also move the other members of its routing group, which have the same name and type.",
)
@click.option("--timeout", default="5m", show_default=True, help="How long to wait for each step.")
@click.option(
    "--dry-run", is_flag=True, help="Only check whether the move is allowed, and print the steps as kubectl commands."
)
@connected
def command(
    connection: ConnectionOptions, *, recordset: str, target: str, whole: bool, timeout: str, dry_run: bool
) -> int:
    """Move a RecordSet to another namespace. Its DNS record does not change.

    The A, AAAA, HTTPS and SVCB RecordSets of its name move together.

    If the command is interrupted, run it again: it continues where it stopped.

    Exit status: 0 moved, or with --dry-run allowed; 1 it is a follower's copy, or the new RecordSet cannot take the
    record over; 2 an error, or the move is not allowed; 4 timed out.
    """
    check_namespace("--to", target)
    text = typed_names.without_kind("recordsets", recordset)
    patience = seconds("--timeout", timeout)
    old = claims.parse_key(text, "" if "/" in text else namespace_of(connection))
    if old.namespace == target:
        raise CommandError(f"RecordSet {old} is in that namespace already")
    with connection.open() as cluster:
        patient = with_patience(cluster, patience)
        # If the target has a RecordSet of this name, an earlier run is resumed.
        if "." in text and reading.find_object(patient, RecordSet, ObjectKey(target, old.name)) is None:
            old = typed_names.record_set(patient, recordset, old.namespace)
        new = ObjectKey(target, old.name)
        moves = _list_moves(patient, old, new, whole=whole)
        if not moves:
            output.say(f"RecordSet {new} already exists. There is nothing to move.")
            return ExitCode.DONE
        permission.check(cluster, moves)
        if dry_run:
            from kubectl_dns.commands.move.script import moving  # noqa: PLC0415 — only a dry run needs PyYAML

            click.echo("\n".join(moving(moves)))
            output.say(f"RecordSet {old} may move to {target}. Nothing was changed.")
            return ExitCode.DONE
        _hand_over(cluster, moves)
        return _finish(cluster, moves, patience)


def _list_moves(cluster: Cluster, old: ObjectKey, new: ObjectKey, *, whole: bool) -> list[Move]:
    """Return the moves that are not done yet. Raises CommandError if there is no such RecordSet."""
    before = reading.find_object(cluster, RecordSet, old)
    after = reading.find_object(cluster, RecordSet, new)
    named = Move(old, new, before, after)
    type_ = named.claim.spec.type
    followers.refuse_copy(before, "Move")

    moves = [move for move in add_siblings(cluster, named) if not move.is_done]
    other_members = [move.old.name for move in moves if move is not named and move.claim.spec.type == type_]
    if other_members and not whole:
        raise CommandError(
            f"RecordSet {old} is a member of a group, and a group belongs to one namespace",
            f"To move it together with {', '.join(other_members)}, add --group.",
        )
    return moves


def _hand_over(cluster: Cluster, moves: Sequence[Move]) -> None:
    """Create all copies before any deletion, so that a refused copy leaves the whole group with its old owner."""
    for move in moves:
        if move.after is None:
            cluster.request("POST", collection("recordsets", move.new.namespace), move.copy)
            output.say(f"RecordSet {move.new} is created. It takes over the record next.")
    for move in moves:
        if move.before is not None and not move.before.metadata.deleting:
            annotate(cluster, "recordsets", move.old, move.annotations)
            unchanged = {"preconditions": {"uid": move.before.metadata.uid}}
            cluster.request("DELETE", f"{collection('recordsets', move.old.namespace)}/{move.old.name}", unchanged)
            output.say(f"RecordSet {move.old} is being deleted. Its DNS record stays.")


def _finish(cluster: Cluster, moves: Sequence[Move], patience: float) -> int:
    """Wait until the old RecordSets are gone and the new ones are live, then remove `adoption` from the new ones."""
    cluster = PatientCluster(cluster, time.monotonic() + patience)
    for move in moves:
        while (left := reading.find_object(cluster, RecordSet, move.old)) is not None:
            if time.monotonic() > cluster.until:
                return _report_timeout(move.old, summarise(left.document).message)
            time.sleep(PAUSE_SECONDS)

    cluster.until = time.monotonic() + patience
    for move in moves:
        while True:
            claim = reading.get_object(cluster, RecordSet, move.new)
            summary = summarise(claim.document)
            if summary.state is State.LIVE:
                break
            _check_adoption(cluster, claim, summary)
            if time.monotonic() > cluster.until:
                return _report_timeout(move.new, summary.message)
            time.sleep(PAUSE_SECONDS)
        patch(cluster, "recordsets", move.new, {"spec": {"adoption": None}})
        # A move changes no record, so a problem is not its failure.
        outlook = judge_published(claim, Surroundings(SourceReader(cluster, skips_failed_kinds=True)))
        if outlook.problem:
            output.say(f"RecordSet {move.new} owns the name, but needs attention. {outlook.message}")
        else:
            output.say(f"RecordSet {move.new} is live and owns the name.")
    return ExitCode.DONE


def _check_adoption(cluster: Cluster, claim: RecordSet, summary: Summary) -> None:
    """Raise CommandError if the cluster is passive or a shared Zone allows no adoption: waiting would not help.

    Only the provider's controller can see that another tool has tagged the zone as shared.
    """
    if summary.state is State.PASSIVE:
        raise CommandError("the new RecordSet gets no record", summary.message, code=ExitCode.NO)
    if summary.waits_for != WaitCause.SHARED_ZONE:
        return
    zone = reading.find_readable(cluster, Zone, claim.zone_key)
    if zone is not None and not allows(zone, ALLOW_ADOPTION_ANNOTATION):
        raise CommandError(
            f"the zone is shared, so RecordSet {claim.key} may not take over its record yet",
            f"The record stays in DNS. Set {sharing.PERMISSION}, and run the same command again.",
            code=ExitCode.NO,
        )


def _report_timeout(key: ObjectKey, message: str) -> int:
    output.say(f"Timed out; it may still succeed. RecordSet {key}: {message or 'not decided yet'}")
    output.say("Run the same command again to continue.")
    return ExitCode.TIMEOUT
