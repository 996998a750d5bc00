"""`kubectl dns keep`: keep the records of held deletions, and print the manifests that adopt them again."""

import sys

import click

from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected, seconds
from kubectl_dns.keeping import manifests, selection
from kubectl_dns.keeping.release import release
from kubectl_dns.keeping.selection import Hold
from kubectl_dns.objects import claims, sharing, zone_facts
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION, DELETION_POLICY_ANNOTATION

SHOWN = 20
PAUSED = (
    "It is paused: deletions wait until you resume it. To list them: kubectl dns records -A --zone {zone} --problems",
    "To keep a record, annotate its deleted RecordSet before you resume:",
    f"  kubectl annotate recordsets.dns.appthrust.io NAME -n NAMESPACE --overwrite {DELETION_POLICY_ANNOTATION}=Retain",
    f"For RecordSets of other namespaces, the Zone needs the annotation {ALLOW_RETAIN_ANNOTATION}=true.",
)


@click.command
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@click.option("--dry-run", is_flag=True, help="Only print the manifests.")
@click.option("--all", "everything", is_flag=True, help="List all record sets.")
@click.option("--timeout", default="3m", show_default=True, help="How long to wait for each step, such as 90s.")
@connected
def command(
    connection: ConnectionOptions, *, zone: str, yes: bool, dry_run: bool, everything: bool, timeout: str
) -> int:
    """Keep the records of a Zone's held deletions at the provider. Their RecordSets are removed.

    Standard output has the manifests that adopt the records again. Save it: `keep ZONE >> kept.yaml`. It is complete
    before anything changes. You need the right to patch the Zone.

    It also keeps the RecordSets that block a deleted namespace because the Zone refuses their deletion-policy.

    Exit status: 0 kept, or no deletions are held; 1 nothing was kept; 4 timed out.
    """
    patience = seconds("--timeout", timeout)
    if not (yes or dry_run or sys.stdin.isatty()):
        raise CommandError("without a terminal, use --yes")
    with connection.open() as cluster:
        key = typed_names.zone(cluster, zone, connection)
        hold = selection.find(cluster, key, patience)
        for remark in manifests.blocked_remarks(hold):
            output.say(remark)
        if not hold.record_sets and not hold.others:
            _say_nothing_is_held(hold)
            return ExitCode.DONE
        _show(hold, everything=everything)
        for remark in manifests.remarks(hold, is_shared=sharing.is_shared(cluster, hold.zone)):
            output.say(remark)
        count = output.count(len(hold.record_sets), "record set")
        if not hold.record_sets or not (yes or dry_run or click.confirm(f"Keep {count} at the provider?", err=True)):
            output.say("Nothing was changed.")
            return ExitCode.NO
        manifests.write(hold)
        if dry_run:
            return ExitCode.DONE
        output.say("The manifests are complete. Keep them: a second run prints only what is still held then.")
        left = release(cluster, key, {one["metadata"]["uid"] for one in hold.record_sets}, patience)
    if left:
        output.say(f"Timed out with {output.count(left, 'RecordSet')} left. Check the controllers: kubectl dns check")
        return ExitCode.TIMEOUT
    output.say(f"Kept {count} at the provider, unmanaged. To adopt the records again, apply the manifests.")
    return ExitCode.DONE


def _say_nothing_is_held(hold: Hold) -> None:
    zone = "/".join(claims.key_of(hold.zone))
    output.say(f"No deletions are held for a confirmation in Zone {zone}, so nothing was kept.")
    for line in PAUSED if zone_facts.is_paused(hold.zone) else ():
        output.say(line.format(zone=zone))


def _show(hold: Hold, *, everything: bool) -> None:
    """List the held records on standard error, because standard output is for the manifests."""
    records = claims.records(hold.record_sets, claims.domains([hold.zone]))
    output.say(f"{zone_facts.title(hold.zone)} holds {output.count(len(records) + hold.others, 'deletion')}:")
    shown = records if everything else records[:SHOWN]
    for one in shown:
        output.say(f"  {one.name}  {one.title}  {one.shown}  {'/'.join(one.owner)}")
    if len(shown) < len(records):
        output.say(f"  ... {len(records) - len(shown)} more (--all)")
