"""`kubectl dns confirm`: confirm deletions that the controller holds because they are unusually many."""

import sys

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.keeping import selection, unsaved
from kubectl_dns.objects import claims
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.zone_actions import annotate
from kubectl_dns.restores import ledgers
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION
from libdnsapi.api.reasons import WarningReason

SHOWN = 20


@click.command
@click.argument("zone", metavar="[NAMESPACE/]ZONE", type=ZONE)
@click.option("--yes", is_flag=True, help="Do not ask for confirmation; requires --held.")
@click.option("--held", "token", default="", metavar="TOKEN", help="The token that --dry-run has shown.")
@click.option("--dry-run", is_flag=True, help="Only list the held deletions.")
@click.option("--all", "everything", is_flag=True, help="List all record sets.")
@output_option("text", "json", "yaml")
@connected
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions, *, zone: str, yes: bool, token: str, dry_run: bool, everything: bool, shape: str
) -> int:
    """Confirm held deletions of a Zone. The provider's records are then deleted.

    The list shows the values of the RecordSets. A record that somebody has edited at the provider is deleted too.

    In a script, use --yes --held TOKEN. The token is only valid for the deletions that --dry-run has shown.
    """
    with connection.open() as cluster:
        key = typed_names.zone(cluster, zone, connection)
        found = cluster.get("zones", key[1], key[0])
        deletions = (found.get("status") or {}).get("heldDeletions")
        if not deletions:
            if shape == "json":
                none: claims.Document = {
                    "zone": "/".join(key),
                    "token": None,
                    "since": None,
                    "count": 0,
                    "recordSets": [],
                }
                output.document("HeldDeletions", none)
            output.say(f"No deletions are held in Zone {'/'.join(key)}.")
            return ExitCode.DONE
        going = [one for one in selection.listed_in(cluster, key) if one["metadata"].get("deletionTimestamp")]
        records = claims.records([*going, *_only_in_ledger(cluster, found, going)], claims.domains([found]))
        if zone not in {key[1], "/".join(key)}:
            output.say(f"{zone} is Zone {'/'.join(key)}.")
        _show(deletions, records, "/".join(key), shape, everything=everything)
        if (found["status"].get("markers") or {}).get("removing"):
            output.say(
                "The held deletions include the TXT markers of ExternalDNS that are to be removed from this Zone."
            )
        unsaved.warn(going, found, "confirming")
        if dry_run:
            return ExitCode.DONE
        if not _agreed(deletions["token"], token, deletions["count"], yes=yes):
            output.say("Nothing was confirmed.")
            return ExitCode.NO
        annotate(cluster, "zones", key, {CONFIRM_DELETIONS_ANNOTATION: deletions["token"]})
    output.say(f"{output.count(deletions['count'], 'deletion')} confirmed.")
    return ExitCode.DONE


def _only_in_ledger(cluster: Cluster, zone: claims.Document, going: list[claims.Document]) -> list[claims.Document]:
    """Return the deletions that a restored ledger asks for. They have no deleted RecordSet."""
    if all(one["reason"] != WarningReason.RESTORE_UNFINISHED for one in zone["status"].get("warnings") or ()):
        return []
    output.say("This Zone was restored. Records may have been retained since; `kubectl dns restore` keeps them.")
    key, listed = claims.key_of(zone), set(map(claims.key_of, going))
    found = ((one, item) for one in ledgers.read(cluster, key[0]) if one.key == key for item, _ in one.pairs())
    return [
        one.as_claim(item) for one, item in found if item.get("deletionRequested") and ledgers.owner(item) not in listed
    ]


def _show(deletions: dict[str, str], records: list[ClaimedRecord], zone: str, shape: str, *, everything: bool) -> None:
    if shape == "json":
        fields = {"zone": zone, "token": deletions["token"], "since": deletions["since"], "count": deletions["count"]}
        output.document("HeldDeletions", {**fields, "recordSets": [one.as_json() for one in records]})
        return
    count = output.count(int(deletions["count"]), "deletion")
    output.line(f"{count} held since {deletions['since']}, token {deletions['token']}")
    shown = records if everything else records[:SHOWN]
    for one in shown:
        output.line(f"  {one.name}  {one.type}  {', '.join(one.values)}  {'/'.join(one.owner)}")
    if len(shown) < len(records):
        output.line(f"  ... {len(records) - len(shown)} more (--all)")


def _agreed(current: str, token: str, count: int, *, yes: bool) -> bool:
    """Return True if the user confirms exactly these deletions."""
    if token and token != current:
        raise CommandError(
            "the token is wrong, or the held deletions have changed since it was shown",
            "Look at them again with --dry-run.",
        )
    if yes:
        if not token:
            raise CommandError("--yes needs --held TOKEN, so that only what you have seen is deleted")
        return True
    if not sys.stdin.isatty():
        raise CommandError("without a terminal, use --yes --held TOKEN")
    return click.confirm(f"Delete these {output.count(count, 'record set')} at the provider?", err=True)
