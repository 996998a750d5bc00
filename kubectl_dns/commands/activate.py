"""`kubectl dns activate`: make this cluster the one that publishes. A list comes before any change."""

import sys
from collections.abc import Collection
from functools import partial

import click

from kubectl_dns.activation.listing import Listing, read_listing
from kubectl_dns.activation.progress import run_switches
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected, seconds
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, ExitCode, RequestError


@click.command
@click.argument("zone", metavar="[[NAMESPACE/]ZONE]", type=ZONE, required=False)
@click.option("--confirm", "codes", metavar="CODE", multiple=True, help="Do what a list showed with this code.")
@click.option("--dry-run", is_flag=True, help="Only compare, and list what would be done.")
@click.option("--timeout", default="5m", show_default=True, help="How long to wait for each step, such as 90s.")
@partial(connected, namespace_help="Only the Zones of this namespace. Default: all.")
def command(
    connection: ConnectionOptions, *, zone: str | None, codes: tuple[str, ...], dry_run: bool, timeout: str
) -> int:
    """Make this cluster publish a Zone, or all Zones with spec.activePassive. The other clusters become passive.

    It compares each Zone with its provider, lists what would change, and asks. The other clusters need not run.

    Exit status: 0 active and live; 1 something was left out, or the answer was no; 4 timed out.
    """
    patience = seconds("--timeout", timeout)
    if not (dry_run or codes or sys.stdin.isatty()):
        raise CommandError("without a terminal, use --dry-run, and then --confirm")
    with connection.open() as cluster:
        try:
            key = None if zone is None else typed_names.zone(cluster, zone, connection)
            namespace = key[0] if key else connection.namespace
            listing = read_listing(cluster, namespace, key, patience)
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
            hint = "If you own the Zones of one namespace, name it with --namespace."
            raise CommandError("only a Zone's owner can activate it", error.message, hint) from error
        listing.show()
        left_out = ExitCode.NO if listing.left_out else ExitCode.DONE
        if listing.needs_consent and not (dry_run or codes):
            codes = _ask(listing)
            if not codes or read_listing(cluster, namespace, key, patience).code != listing.code:
                output.say("The list is outdated. Run the command again." if codes else "Nothing was changed.")
                return ExitCode.NO
        if listing.needs_consent and (dry_run or not _is_confirmed(listing, codes)):
            again = spell_dns("activate", *(key[1:] if key else ()), namespace=namespace, confirm=listing.code)
            output.say("Nothing was changed. To activate this cluster as listed, run")
            output.say(f"  {again}")
            return left_out if dry_run else ExitCode.NO
        return left_out if dry_run else max(left_out, run_switches(cluster, namespace, listing.choose(codes), patience))


def _ask(listing: Listing) -> tuple[str, ...]:
    if not click.confirm(f"Activate this cluster for {output.count(len(listing.switches), 'Zone')}?", err=True):
        return ()
    agreed = (
        row.code for row in listing.doubtful if click.confirm(f"Also take {row.name} {row.title} over?", err=True)
    )
    return listing.code, *agreed


def _is_confirmed(listing: Listing, codes: Collection[str]) -> bool:
    unknown = set(codes) - {listing.code, *(row.code for row in listing.doubtful)}
    for code in sorted(unknown):
        output.say(f"The code {code} confirms nothing: it is mistyped, used, or its list has changed.")
    return listing.code in codes and not unknown
