"""`kubectl dns move`: move a RecordSet to another namespace without a gap in DNS."""

import time
from collections.abc import Sequence

import click

from kubectl_dns.client.cluster import Cluster, collection
from kubectl_dns.commands.move import permission
from kubectl_dns.commands.move.selection import Move, with_siblings
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import NAMESPACE, RECORD_SET, ConnectionOptions, connected, namespace_of, seconds
from kubectl_dns.objects import claims, followers, sharing
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.zone_actions import annotate, patch
from kubectl_dns.objects.zone_facts import allows
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.api.states import State, summarise

PAUSE_SECONDS = 1.0


@click.command
@click.argument("recordset", metavar="[NAMESPACE/]RECORDSET", type=RECORD_SET)
@click.option("--to", "target", type=NAMESPACE, required=True, metavar="NAMESPACE", help="The new namespace.")
@click.option("--group", "whole", is_flag=True, help="Also move the other members of its name and type.")
@click.option("--timeout", default="5m", show_default=True, help="How long to wait for each step.")
@click.option(
    "--dry-run", is_flag=True, help="Only check whether the move is allowed, and print the steps as kubectl commands."
)
@connected
def command(
    connection: ConnectionOptions, *, recordset: str, target: str, whole: bool, timeout: str, dry_run: bool
) -> int:
    """Move a RecordSet to another namespace. Its DNS record does not change.

    In a protected Zone, the A, AAAA, HTTPS and SVCB RecordSets of its name move together.

    If the command is interrupted, run it again: it continues where it stopped.
    """
    text, patience = typed_names.without_kind("recordsets", recordset), seconds("--timeout", timeout)
    old = claims.named(text, "" if "/" in text else namespace_of(connection))
    if old[0] == target:
        raise CommandError(f"RecordSet {'/'.join(old)} is in that namespace already")
    with connection.open() as cluster:
        if "." in text and cluster.find("recordsets", (target, old[1])) is None:  # else an earlier run is resumed
            old = typed_names.record_set(cluster, recordset, old[0])
        new = (target, old[1])
        moves = _moves(cluster, old, new, whole=whole)
        if not moves:
            output.say(f"RecordSet {'/'.join(new)} already exists. There is nothing to move.")
            return ExitCode.DONE
        permission.check(cluster, moves)
        if dry_run:
            from kubectl_dns.commands.move.script import moving  # noqa: PLC0415 — only a dry run needs PyYAML

            click.echo("\n".join(moving(moves)))
            output.say(f"RecordSet {'/'.join(old)} may move to {target}. Nothing was changed.")
            return ExitCode.DONE
        _hand_over(cluster, moves)
        return _finish(cluster, moves, patience)


def _moves(cluster: Cluster, old: ZoneKey, new: ZoneKey, *, whole: bool) -> list[Move]:
    """Return the moves that are not done yet."""
    named = Move(old, new, cluster.find("recordsets", old), cluster.find("recordsets", new))
    if named.before is None and named.after is None:
        raise CommandError(f"there is no RecordSet {'/'.join(old)}")
    followers.refuse_copy(named.before, "Move")
    moves = [one for one in with_siblings(cluster, named) if not one.is_done]
    if not whole and (
        others := [one.old[1] for one in moves if one is not named and one.spec["type"] == named.spec["type"]]
    ):
        raise CommandError(
            f"RecordSet {'/'.join(old)} is a member of a group, and a group belongs to one namespace",
            f"To move it together with {', '.join(others)}, add --group.",
        )
    return moves


def _hand_over(cluster: Cluster, moves: Sequence[Move]) -> None:
    """Create all copies before any deletion, so that a refused copy leaves the whole group with its old owner."""
    for one in (one for one in moves if one.after is None):
        cluster.request("POST", collection("recordsets", one.new[0]), one.copy)
        output.say(f"RecordSet {'/'.join(one.new)} is created. It takes over the record next.")
    for one in moves:
        if one.before is not None and not one.before["metadata"].get("deletionTimestamp"):
            annotate(cluster, "recordsets", one.old, one.annotations)
            unchanged = {"preconditions": {"uid": one.before["metadata"]["uid"]}}
            cluster.request("DELETE", f"{collection('recordsets', one.old[0])}/{one.old[1]}", unchanged)
            output.say(f"RecordSet {'/'.join(one.old)} is being deleted. Its DNS record stays.")


def _finish(cluster: Cluster, moves: Sequence[Move], patience: float) -> int:
    """Wait until the old RecordSets are gone and the new ones are live, then remove `adoption` from the new ones."""
    until = time.monotonic() + patience
    for one in moves:
        while (left := cluster.find("recordsets", one.old)) is not None:
            if time.monotonic() > until:
                return _late(one.old, summarise(left).message)
            time.sleep(PAUSE_SECONDS)
    until = time.monotonic() + patience
    for one in moves:
        while (summary := summarise(claim := cluster.get("recordsets", *one.new[::-1]))).state is not State.LIVE:
            _check_adoption(cluster, claim)
            if time.monotonic() > until:
                return _late(one.new, summary.message)
            time.sleep(PAUSE_SECONDS)
        patch(cluster, "recordsets", one.new, {"spec": {"adoption": None}})
        output.say(f"RecordSet {'/'.join(one.new)} is live and owns the name.")
    return ExitCode.DONE


def _check_adoption(cluster: Cluster, claim: Document) -> None:
    """Raise CommandError if the cluster is passive or a shared Zone allows no adoption: waiting would not help.

    Only the provider's controller can see that another tool has tagged the zone as shared.
    """
    if (summary := summarise(claim)).state is State.PASSIVE:
        raise CommandError("the new RecordSet gets no record", summary.message, code=ExitCode.NO)
    zone = claims.readable_zone(cluster, claims.zone_of(claim)) if summary.waits_for == WaitCause.SHARED_ZONE else None
    if zone is not None and not allows(zone, ALLOW_ADOPTION_ANNOTATION):
        raise CommandError(
            f"the zone is shared, so RecordSet {'/'.join(claims.key_of(claim))} may not take over its record yet",
            f"The record stays in DNS. Set {sharing.PERMISSION}, and run the same command again.",
            code=ExitCode.NO,
        )


def _late(key: ZoneKey, message: str) -> int:
    output.say(f"Timed out; it may still succeed. RecordSet {'/'.join(key)}: {message or 'not decided yet'}")
    output.say("Run the same command again to continue.")
    return ExitCode.TIMEOUT
