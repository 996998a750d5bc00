"""`kubectl dns keep`: keep the records of held deletions, and print the manifests that adopt them again."""

import sys

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.patience import with_patience
from kubectl_dns.commands.keep import manifests
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected, seconds
from kubectl_dns.objects import claims, ledgers, sharing, unclaimed, zone_facts
from kubectl_dns.objects.choices import ONLY_HELP
from kubectl_dns.shared.deletions import keeping, kept_delays
from kubectl_dns.shared.deletions.deletions import read_only
from kubectl_dns.shared.deletions.keeping import Hold
from kubectl_dns.shared.deletions.release import release
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.names import ALLOW_RETAIN_ANNOTATION, DELETION_POLICY_ANNOTATION

SHOWN = 20


@click.command(cls=CommandWithExamples)
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@click.option("--only", multiple=True, metavar="NAMESPACE|NAME", help=ONLY_HELP)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
@click.option("--dry-run", is_flag=True, help="Only print the manifests.")
@click.option("--all", "everything", is_flag=True, help="List all record sets.")
@click.option("--timeout", default="3m", show_default=True, help="How long to wait for each step, such as 90s.")
@connected
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    zone: str,
    only: tuple[str, ...],
    yes: bool,
    dry_run: bool,
    everything: bool,
    timeout: str,
) -> int:
    """Keep the records of a Zone's held deletions at the DNS provider. Their RecordSets are removed.

    Use it if many RecordSets were deleted by mistake, and dnsapi holds the deletions. You need the RBAC permission to
    patch the Zone.

    Standard output has the manifests that adopt the records again, so save it in a file. All manifests are printed
    before anything changes.

    It also keeps the records of RecordSets that block a deleted namespace because the Zone refuses their annotation
    `deletion-policy`.

    Each record is reserved for its namespace, unless the Zone is being deleted. In a protected Zone, the command also
    keeps the records that wait for their deletion delay. It leaves out a record that stays only because the new
    RecordSet for its name is blocked.

    Exit status: 0 kept, or no deletions are held; 1 nothing was kept, or the delay of a record ended first; 2 an error;
    4 timed out.
    """
    patience = seconds("--timeout", timeout)
    if not (yes or dry_run or sys.stdin.isatty()):
        raise CommandError("without a terminal, use --yes")
    with connection.open() as cluster:
        key = typed_names.zone(with_patience(cluster, patience), zone, connection)
        hold = keeping.find_hold(cluster, key, patience)
        if only:
            hold = keeping.narrow_hold(cluster, hold, read_only(only, hold.zone))
        for remark in manifests.blocked_remarks(hold):
            output.say(remark)
        number = len(hold.record_sets) + hold.gone.count
        if not number and not hold.others:
            _say_nothing_is_held(hold, only)
            return ExitCode.DONE
        _check_zone(cluster, hold)
        _show(hold, only, everything=everything)
        for remark in manifests.remarks(hold, is_shared=sharing.is_shared(cluster, hold.zone)):
            output.say(remark)
        count = output.count(number, "record set")
        if not number or not (yes or dry_run or click.confirm(f"Keep {count} at the provider?", err=True)):
            output.say("Nothing was changed.")
            return ExitCode.NO
        manifests.write(hold)
        if dry_run:
            return ExitCode.DONE
        output.say("All manifests are printed. Save them: a second run prints only what is still held then.")
        return _keep(cluster, hold, patience)


def _check_zone(cluster: Cluster, hold: Hold) -> None:
    """Raise CommandError if the records are held because their zone is deleted at the provider."""
    if hold.listed or not hold.zone.metadata.deleting:
        return
    if going := unclaimed.going_with_zone(ledgers.find_readable(cluster, hold.zone.key)):
        message = f"the ZoneClass deletes this zone at the provider, with {output.count(len(going), 'held record set')}"
        raise CommandError(message, f"Nothing was changed. {unclaimed.RETAIN_ZONE}", code=ExitCode.NO)


def _keep(cluster: Cluster, hold: Hold, patience: float) -> int:
    """Keep the held records, and return the exit code. Waiting records come first, because they may become due."""
    key = hold.zone.key
    uids = {claim.metadata.uid for claim in hold.record_sets}
    # Afterwards, only a reservation in the ledger tells a kept record from a deleted one.
    ended = 0 if hold.reserves and not hold.gone.unseen else kept_delays.count_ended(cluster, key, hold.gone)
    left = kept_delays.keep_waiting(cluster, key, hold.gone, patience)
    if not left:
        left = release(cluster, key, uids | hold.gone.entries, patience)
    if left:
        check = spell_dns("check")
        output.say(f"Timed out with {output.count(left, 'RecordSet')} left. Check the controllers: {check}")
        return ExitCode.TIMEOUT

    lost = kept_delays.list_lost(cluster, hold.zone, hold.gone) if hold.reserves else []
    for claim in lost:
        output.say(f"Too late: the record of {claim.key} is gone. Apply its manifest now.")
    if ended:
        output.say(f"Too late for {output.count(ended, 'record set')}, which may be deleted. Apply the manifests now.")
    count = output.count(len(uids) + hold.gone.count - len(lost) - ended, "record set")
    if hold.reserves:
        output.say(f"Kept {count}, each reserved for its namespace. To manage the records again, apply the manifests.")
    else:
        output.say(f"Kept {count} at the provider, unmanaged. To adopt the records again, apply the manifests.")
    return ExitCode.NO if lost or ended else ExitCode.DONE


def _say_nothing_is_held(hold: Hold, only: tuple[str, ...]) -> None:
    if only:
        output.say(f"No deletions of {', '.join(only)} are held or waiting, so nothing was kept.")
        return
    zone = str(hold.zone.key)
    output.say(f"No deletions are held for a confirmation in Zone {zone}, so nothing was kept.")
    if hold.zone.status.waiting_deletions is not None:
        output.say("To keep a record that waits for a successor, apply its RecordSet again and delete the successor.")
    if zone_facts.is_paused(hold.zone):
        listing = spell_dns("records", all_namespaces=True, zone=zone, problems=True)
        target = "recordsets.dns.appthrust.io", "NAME", "-n", "NAMESPACE"
        retain = f"{DELETION_POLICY_ANNOTATION}=Retain"
        output.say(f"It is paused: deletions wait until you resume it. To list them: {listing}")
        output.say("To keep a record, annotate its deleted RecordSet before you resume:")
        output.say(f"  {spell_kubectl('annotate', *target, '--overwrite', retain, '--field-manager=dnsapi')}")
        output.say(f"For RecordSets of other namespaces, the Zone needs the annotation {ALLOW_RETAIN_ANNOTATION}=true.")


def _show(hold: Hold, only: tuple[str, ...], *, everything: bool) -> None:
    """List the held records on standard error, because standard output is for the manifests."""
    records = claims.describe_records(hold.listed, claims.index_domains([hold.zone]))
    number = len(records) + hold.gone.unseen + hold.others
    verb = "delays" if hold.gone.count and not zone_facts.held_deletions(hold.zone) else "holds"
    whose = f" of {', '.join(only)}" if only else ""
    why = zone_facts.why_held(hold.zone)
    output.say(f"{zone_facts.title(hold.zone)} {verb} {output.count(number, 'deletion')}{whose}{why}:")
    shown = records if everything else records[:SHOWN]
    for record in shown:
        output.say(f"  {record.name}  {record.title}  {record.shown}  {record.owner}")
    if len(shown) < len(records):
        output.say(f"  ... {len(records) - len(shown)} more (--all)")
