"""`kubectl dns restore`: bring the ledger back, with or without a backup. A list comes before any change."""

import sys
import time
from collections import Counter
from collections.abc import Collection
from functools import partial

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.restore import finishing, next_steps, review
from kubectl_dns.commands.restore.review import Review
from kubectl_dns.inputs.options import FILE, ConnectionOptions, connected, seconds
from kubectl_dns.objects import active_passive, ledgers
from kubectl_dns.objects.claims import ZoneKey
from kubectl_dns.shared.takeovers import over_quota, questions, takeovers
from kubectl_dns.shared.takeovers.questions import Dialogue
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.states import CONDITIONS, State, summarise

PAUSE_SECONDS = 2.0
ACTIONS = ("write", "delete", "release", "compare", "leave")


@click.command
@click.argument("file", type=FILE, required=False)
@click.option("--in-cluster", is_flag=True, help="Begin with the ledgers that Velero or etcd has brought back.")
@click.option("--adopt-matching", is_flag=True, help="Adopt records that equal a RecordSet, whoever wrote them.")
@click.option("--confirm", "codes", metavar="CODE", multiple=True, help="Take over what a list showed with this code.")
@click.option("--replace-other-types", is_flag=True, help="Also remove the listed A, AAAA and CNAME of wanted names.")
@click.option("--dry-run", is_flag=True, help="Only list what would be done.")
@click.option("--yes", is_flag=True, help="Finish the restore of a backup without asking. It takes nothing over.")
@click.option("--timeout", default="5m", show_default=True, help="How long to wait for the controllers, such as 90s.")
@partial(connected, namespace_help="Only the Zones of this namespace. Default: all.")
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    file: str | None,
    in_cluster: bool,
    adopt_matching: bool,
    codes: tuple[str, ...],
    replace_other_types: bool,
    dry_run: bool,
    yes: bool,
    timeout: str,
) -> int:
    """Take over zones and records that exist at the provider, or restore a backup.

    Without FILE, it lists the zones and records that your Zones, RecordSets and source objects ask for, and that exist
    already. It takes over those that you confirm, and overwrites them if they differ. That needs no backup, only the
    right to edit the Zones.

    With FILE or --in-cluster, it begins to restore the ledger, which knows the records that belong to dnsapi. Nothing
    is written at the provider. FILE is the output of `kubectl get zoneunits,zoneunitslices -A -o json`. You must be
    one of webhook.ledgerWriters.

    Then apply today's manifests, and run it again without them. It lists what would change and asks whether to finish.
    That also releases the names of RecordSets that do not exist. Their records stay at the provider.

    Exit status: 0 done; 1 something was left out, or the answer was no; 4 timed out.
    """
    patience = seconds("--timeout", timeout)
    begins = file is not None or in_cluster
    if sum((file is not None, in_cluster, adopt_matching)) > 1:
        raise CommandError("FILE or --in-cluster begins a restore, and --adopt-matching finishes it: use one at a time")
    if begins and (codes or replace_other_types):
        option = "--confirm" if codes else "--replace-other-types"
        raise CommandError(f"FILE or --in-cluster begins a restore, and {option} comes later: use one at a time")
    if begins:
        return _begin(connection, file, dry_run=dry_run)
    if not (yes or dry_run or codes or sys.stdin.isatty()):
        raise CommandError("without a terminal, use --dry-run, and then --yes or --confirm")
    with connection.open() as cluster:
        dialogue = Dialogue(cluster, connection.namespace, patience, replace_other_types)
        compared = (
            ExitCode.DONE if dry_run else over_quota.compare_zones_with_refusals(cluster, dialogue.namespace, patience)
        )
        if codes and not (yes or dry_run):
            found = dialogue.look(codes)
            questions.show(takeovers.named_by(codes, found.listed)[0])
            questions.warn_of_old_owner(found)
            over_quota.tell_of_refusals(found.quotas, is_fresh=True)
            show_rest = (
                questions.show_obstacles if found.quotas.pending or found.quotas.blocked else questions.show_staying
            )
            code = max(show_rest(found), dialogue.confirm(codes, found.listed))
        else:
            code = _review(dialogue, codes, adopts=adopt_matching, dry_run=dry_run, yes=yes)
        if any("token" in active_passive.read_role(zone) for zone in cluster.list("zones", connection.namespace)):
            activate = spell_dns("activate", namespace=connection.namespace)
            output.say(f"Some Zones are not active here. To publish them after the restore, run: {activate}")
        return max(code, compared)


def _review(dialogue: Dialogue, codes: Collection[str], *, adopts: bool, dry_run: bool, yes: bool) -> ExitCode:
    """List everything, finish the restores of backups, and then take over what is confirmed."""
    cluster, namespace, patience = dialogue.cluster, dialogue.namespace, dialogue.patience
    found = _compared(cluster, namespace, patience)
    ready, surveyed = [one for one in found if one.is_ready], dialogue.look(codes)
    adopting = {one.ledger.key for one in ready if adopts}
    waiting = {one.ledger.key for one in found if one.obstacle}
    listed = [one for one in surveyed.listed if one.zone not in waiting]
    listed = [one for one in listed if one.wanted or one.removals or one.is_over_quota or one.zone not in adopting]
    code = _show(found, adopts=adopts, can_choose=dry_run or not yes)
    questions.show(listed)
    questions.warn_of_old_owner(surveyed)
    over_quota.tell_of_refusals(surveyed.quotas, is_fresh=not dry_run)
    code = max(code, questions.show_obstacles(surveyed, {one.ledger.key for one in found}))
    if not (found or listed or surveyed.staying):
        output.say("No restore waits, no name is reserved for a missing RecordSet, and nothing can be taken over.")
    if dry_run:
        dialogue.say_how(listed, adopt_matching=adopts and bool(ready), yes=bool(ready))
        return code
    if ready and not (yes or click.confirm(f"Finish the restore of {output.count(len(ready), 'Zone')}?", err=True)):
        output.say("Nothing was changed.")
        return ExitCode.NO
    if ready:
        now = ready if yes else _compared(cluster, namespace, patience, {one.ledger.key for one in ready})
        code = max(code, _finish(cluster, ready, now, patience, adopts=adopts))
    if not yes:
        return max(code, dialogue.ask(listed))
    if codes:
        return max(code, dialogue.confirm(codes, listed))
    dialogue.say_how(listed)
    return max(code, ExitCode.NO if listed and not ready else ExitCode.DONE)


def _finish(cluster: Cluster, shown: list[Review], now: list[Review], patience: float, *, adopts: bool) -> ExitCode:
    """Finish restoring each Zone whose changes are still as shown. The prompt may have been open for hours."""
    current, done = {one.ledger.key: one for one in now if one.is_ready}, 0
    for old in shown:
        new = current.get(old.ledger.key)
        if new is None or _listed(new, adopts=adopts) != _listed(old, adopts=adopts):
            output.say(f"Zone {'/'.join(old.ledger.key)} is left out: it changed meanwhile. Run the command again.")
            continue
        finishing.finish(cluster, new, patience, adopts=adopts)
        done += 1
    rest = f"To see what is left to do: {spell_dns('records', all_namespaces=True, problems=True)}"
    output.say(f"Finished the restore of {output.count(done, 'Zone')}. {rest}" if done else "Nothing was changed.")
    return ExitCode.DONE if done == len(shown) else ExitCode.NO


def _begin(connection: ConnectionOptions, file: str | None, *, dry_run: bool) -> ExitCode:
    from kubectl_dns.commands.restore import loading  # noqa: PLC0415 — commands start without pydantic

    saved = None if file is None else loading.parse(_content(file))
    with connection.open() as cluster:
        found = saved or ledgers.read(cluster, connection.namespace)
        chosen, begun = [one for one in found if connection.namespace in ("", one.key[0])], 0
        if not chosen:
            raise CommandError("there is no ZoneUnit to restore", "Check --namespace and the context.")
        for one in chosen:
            if saved and not loading.can_load(cluster, one):
                output.say(f"Zone {'/'.join(one.key)} is left out: it has a ledger already, which may be newer.")
                for text in next_steps.with_ledger(
                    cluster.get("zoneunits", one.key[1], one.key[0]), connection.namespace
                ):
                    output.say(text)
                continue
            if not dry_run:
                (loading.load if saved else loading.distrust)(cluster, one)
            output.line(f"Zone {'/'.join(one.key)}: {output.count(len([*one.pairs()]), 'record set')}")
            begun += 1
    next_step = f"Nothing is written at the provider yet. {next_steps.advise_finish(connection.namespace)}"
    output.say(next_step if begun and not dry_run else "Nothing was changed.")
    return ExitCode.DONE if begun == len(chosen) else ExitCode.NO


def _content(file: str) -> bytes:
    try:
        with click.open_file(file, "rb") as stream:
            return bytes(stream.read())
    except OSError as error:
        raise CommandError(f"cannot read {file}: {error.strerror}") from None


def _compared(cluster: Cluster, namespace: str, patience: float, only: Collection[ZoneKey] = ()) -> list[Review]:
    until, is_first = time.monotonic() + patience, True
    while True:
        found = [one for one in review.read(cluster, namespace) if not only or one.ledger.key in only]
        if all(one.lacks_zone or one.obstacle or one.is_complete for one in found) or time.monotonic() >= until:
            return found
        if is_first:
            output.say("Waiting until the controllers have compared the ledger with the provider...")
        is_first = False
        time.sleep(PAUSE_SECONDS)


def _show(found: list[Review], *, adopts: bool, can_choose: bool) -> ExitCode:
    """Print what would change in each Zone, or why it is left out."""
    code = ExitCode.DONE
    for one in found:
        called = f"Zone {'/'.join(one.ledger.key)}"
        state = summarise(one.zone, CONDITIONS["Zone"]) if one.zone else None
        if one.lacks_zone:
            output.say(f"{called} is left out: it does not exist. Apply it, or delete its ZoneUnit.")
            code = max(code, ExitCode.NO)
        elif one.obstacle:
            output.say(f"{called} is left out: {one.obstacle}")
            code = max(code, ExitCode.NO)
        elif not one.is_complete:
            output.say(f"{called} is left out: it is not compared with the provider yet. {finishing.advise_retry()}")
            code = ExitCode.TIMEOUT
        else:
            _show_rows(called, _listed(one, adopts=adopts))
        if state is not None and state.state is not State.LIVE:
            output.line(f"{called} is {state.state}: {state.message}")
    if (adopts or can_choose) and any(one.is_ready and one.may_adopt(offered=adopts) for one in found):
        output.say(next_steps.ADOPTS if adopts else next_steps.MAY_ADOPT)
    return code


def _listed(one: Review, *, adopts: bool) -> list[review.Row]:
    rows = one.rows(adopts=adopts)
    return sorted(rows, key=lambda row: (ACTIONS.index(row.action), row.record.name, row.record.owner))


def _show_rows(called: str, rows: list[review.Row]) -> None:
    counts = Counter(row.action for row in rows)
    shown = (action for action in ACTIONS if counts[action] or action != "compare")
    output.line(f"{called}: {', '.join(f'{counts[action]} to {action}' for action in shown)}")
    for action, record, note in rows:
        output.line(f"  {action:<7}  {record.name}  {record.title}  {record.shown}  {'/'.join(record.owner)}")
        output.line(f"           {note}")
