"""`kubectl dns move`: move a RecordSet to another namespace without a gap in DNS."""

import time

import click

from kubectl_dns import claims, output
from kubectl_dns.claims import Document, ZoneKey
from kubectl_dns.cluster import Cluster, collection
from kubectl_dns.errors import CommandError, ExitCode
from kubectl_dns.options import NAMESPACE, RECORD_SET, ConnectionOptions, connected, seconds
from kubectl_dns.validation import new_value_problem
from kubectl_dns.zone_actions import annotate, key_of, patch
from libdnsapi.api.dns.annotations import is_true
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import ZoneSpec
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION, API_VERSION, DELETION_POLICY_ANNOTATION
from libdnsapi.api.states import State, summarise
from libdnsapi.dns.policy import policy_refusal

PAUSE_SECONDS = 1.0


@click.command
@click.argument("recordset", metavar="[NAMESPACE/]RECORDSET", type=RECORD_SET)
@click.option("--to", "target", type=NAMESPACE, required=True, metavar="NAMESPACE", help="The new namespace.")
@click.option("--timeout", default="5m", show_default=True, help="How long to wait for each step.")
@click.option(
    "--dry-run", is_flag=True, help="Only check whether it may move, and print the steps as kubectl commands."
)
@connected
def command(connection: ConnectionOptions, *, recordset: str, target: str, timeout: str, dry_run: bool) -> int:
    """Move a RecordSet to another namespace. Its DNS record does not change.

    If the command is interrupted, run it again: it continues where it stopped.
    """
    old, patience = key_of(recordset, connection), seconds("--timeout", timeout)
    new = (target, old[1])
    if old == new:
        raise CommandError(f"RecordSet {'/'.join(old)} is in that namespace already")
    with connection.open() as cluster:
        before, after = cluster.find("recordsets", old), cluster.find("recordsets", new)
        if before is None and after is None:
            raise CommandError(f"there is no RecordSet {'/'.join(old)}")
        if before is None and after is not None and "adoption" not in after["spec"]:
            output.say(f"RecordSet {'/'.join(new)} is there already, and there is none to move.")
            return ExitCode.DONE
        if before is not None:
            _permitted(cluster, before, new)
            if after is not None and not _same(before, after):
                raise CommandError(f"there is another RecordSet {'/'.join(new)} already")
            if dry_run:
                from kubectl_dns.move_script import moving  # noqa: PLC0415 — only a dry run needs PyYAML

                click.echo("\n".join(moving(None if after else _copy(before, new), old, new, connection.flags)))
                output.say(f"RecordSet {'/'.join(old)} may move to {target}. Nothing was changed.")
                return ExitCode.DONE
            _hand_over(cluster, before, new, exists=after is not None)
        return _finish(cluster, old, new, patience)


def _copy(before: Document, new: ZoneKey) -> Document:
    """Return the new RecordSet, which takes over the record of the old one."""
    metadata = {"namespace": new[0], "name": new[1], "labels": before["metadata"].get("labels") or {}}
    return {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": _wanted(before)}


def _wanted(before: Document) -> Document:
    """Return the spec of the new RecordSet: the same record, with adoption."""
    namespace, name = claims.zone_of(before)
    return {**before["spec"], "zoneRef": {"namespace": namespace, "name": name}, "adoption": {"enabled": True}}


def _same(before: Document, after: Document) -> bool:
    """Whether a RecordSet is the copy that an earlier run has made."""
    return _wanted(before) == _wanted(after)


def _permitted(cluster: Cluster, before: Document, new: ZoneKey) -> None:
    """Refuse what would lose the name on the way: nothing is touched until the Zone's rules allow both ends."""
    if not before["metadata"].get("deletionTimestamp") and summarise(before).state is not State.LIVE:
        raise CommandError("the RecordSet is not live, so there is no record to hand over", "See: kubectl dns explain")
    if problem := new_value_problem(before["spec"]):
        raise CommandError(f"a new RecordSet cannot have this value: {problem}", "Correct the value, then move it.")
    zone_key = claims.zone_of(before)
    zone = cluster.get("zones", zone_key[1], zone_key[0])
    allowed = (zone["metadata"].get("annotations") or {}).get(ALLOW_RETAIN_ANNOTATION)
    if before["metadata"]["namespace"] != zone_key[0] and not is_true(allowed):
        raise CommandError(
            f"Zone {'/'.join(zone_key)} does not let RecordSets of other namespaces keep their records",
            f"Its owner can permit it: the annotation {ALLOW_RETAIN_ANNOTATION}=true, until this is done.",
        )
    if new[0] == zone_key[0]:
        return
    labels = cluster.get("namespaces", new[0], group="v1")["metadata"].get("labels") or {}
    rules = ZoneSpec.model_validate(zone["spec"]).allowed_record_sets or ()
    spec = before["spec"]
    if refused := policy_refusal(rules, labels, spec["name"], RecordType(spec["type"])):
        raise CommandError(f"{refused}: {new[0]}", "The Zone's owner can add a rule to spec.allowedRecordSets.")


def _hand_over(cluster: Cluster, before: Document, new: ZoneKey, *, exists: bool) -> None:
    old = (before["metadata"]["namespace"], before["metadata"]["name"])
    if not exists:
        cluster.request("POST", collection("recordsets", new[0]), _copy(before, new))
        output.say(f"RecordSet {'/'.join(new)} is created. It takes over the record next.")
    if not before["metadata"].get("deletionTimestamp"):
        annotate(cluster, "recordsets", old, {DELETION_POLICY_ANNOTATION: "Retain"})
        unchanged = {"preconditions": {"uid": before["metadata"]["uid"]}}
        cluster.request("DELETE", f"{collection('recordsets', old[0])}/{old[1]}", unchanged)
        output.say(f"RecordSet {'/'.join(old)} is being deleted. Its DNS record stays.")


def _finish(cluster: Cluster, old: ZoneKey, new: ZoneKey, patience: float) -> int:
    """Wait until the old one is gone and the new one is live, then remove the adoption, which has done its work."""
    until = time.monotonic() + patience
    while (left := cluster.find("recordsets", old)) is not None:
        if time.monotonic() > until:
            return _late(old, summarise(left).message)
        time.sleep(PAUSE_SECONDS)
    until = time.monotonic() + patience
    while (summary := summarise(cluster.get("recordsets", new[1], new[0]))).state is not State.LIVE:
        if time.monotonic() > until:
            return _late(new, summary.message)
        time.sleep(PAUSE_SECONDS)
    patch(cluster, "recordsets", new, {"spec": {"adoption": None}})
    output.say(f"RecordSet {'/'.join(new)} is live and owns the name.")
    return ExitCode.DONE


def _late(key: ZoneKey, message: str) -> int:
    output.say(f"Timed out; it may still succeed. RecordSet {'/'.join(key)}: {message or 'not decided yet'}")
    output.say("Run the same command again to go on.")
    return ExitCode.TIMEOUT
