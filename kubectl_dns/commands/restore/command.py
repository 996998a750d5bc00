"""`kubectl dns restore`: bring the ledger back from a backup. A list comes before any change."""

import sys
import time
from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass, field
from functools import partial

import click

from kubectl_dns.client.patience import PatientCluster, with_patience
from kubectl_dns.commands.restore import finishing, loading, new_rows, next_steps
from kubectl_dns.commands.restore.review import Action, Change, Review, read_reviews
from kubectl_dns.inputs.options import FILE, ConnectionOptions, connected, seconds
from kubectl_dns.objects import ledgers
from kubectl_dns.shared.takeovers.dialogue import NEW_ROWS
from kubectl_dns.shared.takeovers.survey import Survey
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.shared.takeovers.taking_over import TakeoverDialogue
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.deletions.retain_advice import LEDGER_TAKES_ZONE
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.status.states import CONDITIONS, State, summarise

PAUSE_SECONDS = 2.0
DEFAULT_TIMEOUT = "5m"


@dataclass
class RestoreDialogue(TakeoverDialogue):
    """Takes over what the backup does not prove."""

    options: dict[str, bool] = field(default_factory=dict)
    """Further options of the printed command."""
    has_finished: bool = False
    """True once a restore is finished. `restore` has no work in that Zone any more."""

    def spell_command(self, code: str = "") -> str:
        """Return the command that goes on with the list, with this --confirm."""
        name = "take-over" if self.has_finished else "restore"
        options = self.options | {"replace_other_types": self.replaces}
        return spell_dns(name, namespace=self.namespace, confirm=code, **options)


@click.command(cls=CommandWithExamples)
@click.argument("file", type=FILE, required=False)
@click.option(
    "--in-cluster",
    is_flag=True,
    help="Begin a restore with the ledger that Velero or an etcd snapshot has brought back.",
)
@click.option(
    "--adopt-matching",
    is_flag=True,
    help="When you finish a restore, adopt the records that equal a RecordSet, whoever wrote them.",
)
@click.option(
    "--confirm",
    "codes",
    metavar="CODE",
    multiple=True,
    help="Confirm the listed records that the backup does not prove, by the code of the list or of a row.",
)
@click.option(
    "--replace-other-types",
    is_flag=True,
    help="Also delete the listed unmanaged A, AAAA and CNAME records at names that get a record of another type.",
)
@click.option("--dry-run", is_flag=True, help="Only list what would be done.")
@click.option(
    "--all", "everything", is_flag=True, help="List every row with its code, instead of one line for similar rows."
)
@click.option("--yes", is_flag=True, help="Finish the restore of a backup without asking. It takes nothing over.")
@click.option(
    "--timeout", default=DEFAULT_TIMEOUT, show_default=True, help="How long to wait for the controllers, such as 90s."
)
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
    everything: bool,
    yes: bool,
    timeout: str,
) -> int:
    """Restore the ledger, the objects in which dnsapi remembers which records it owns.

    With FILE or --in-cluster, it begins a restore. Nothing is written at the provider. FILE is the output of
    `kubectl get zoneunits,zoneunitslices -A -o json`. You must be listed in the chart value webhook.ledgerWriters.

    Then apply your current manifests, and run the command again without FILE or --in-cluster. It lists what would
    change, and asks whether to finish the restore. It also asks about each record that the backup does not prove to be
    yours. Finishing frees the names of RecordSets that no longer exist, and their records stay at the provider.

    Exit status: 0 done; 1 something was left out, or you declined; 2 an error, or nothing to restore; 4 timed out.
    """
    patience = seconds("--timeout", timeout)
    if sum((file is not None, in_cluster, adopt_matching)) > 1:
        raise CommandError("FILE or --in-cluster begins a restore, and --adopt-matching finishes it: use one at a time")
    given_timeout = "" if timeout == DEFAULT_TIMEOUT else timeout
    spell_takeover = partial(
        spell_dns,
        "take-over",
        namespace=connection.namespace,
        dry_run=dry_run,
        confirm=codes,
        replace_other_types=replace_other_types,
        all=everything,
        timeout=given_timeout,
    )
    if file is not None and loading.is_dns_name(file):
        step = f"To take over the records of this DNS name, run: {spell_takeover(file)}"
        raise CommandError(f"there is no backup file {file}", step)
    if file is not None or in_cluster:
        if codes or replace_other_types:
            option = "--confirm" if codes else "--replace-other-types"
            raise CommandError(f"FILE or --in-cluster begins a restore, and {option} comes later: use one at a time")
        return _begin(connection, file, dry_run=dry_run)

    with connection.open() as cluster:
        found = ledgers.read_ledgers(with_patience(cluster, patience), connection.namespace)
        if not any(ledger.is_unfinished for ledger in found):
            where = f" in namespace {connection.namespace}" if connection.namespace else ""
            message = f"no restore is unfinished{where}, and no name is reserved for a missing RecordSet"
            raise CommandError(message, f"To take over existing records and zones, run: {spell_takeover()}")
        if not (yes or dry_run or codes or sys.stdin.isatty()):
            raise CommandError("without a terminal, use --dry-run, and then --yes")

        dialogue = RestoreDialogue(cluster, connection.namespace, patience, replace_other_types, everything)
        compared = ExitCode.DONE if dry_run else dialogue.compare_refusals()
        if codes and not (yes or dry_run):
            code = dialogue.confirm_codes(codes)
        else:
            code = _review(dialogue, codes, adopts=adopt_matching, dry_run=dry_run, yes=yes)
        dialogue.advise_on_roles()
        return max(code, compared)


def _review(dialogue: RestoreDialogue, codes: Collection[str], *, adopts: bool, dry_run: bool, yes: bool) -> ExitCode:
    """List everything, finish the restores of backups, and then take over what is confirmed."""
    reviews = _await_reviews(dialogue)
    ready = [review for review in reviews if review.is_ready]
    surveyed = dialogue.look(codes)
    listed = _select_takeovers(surveyed, reviews, adopts=adopts)

    code = _show_reviews(reviews, adopts=adopts, can_choose=dry_run or not yes)
    reviewed = {review.ledger.key for review in reviews}
    code = max(code, dialogue.show_survey(surveyed, listed, reviewed, is_fresh=not dry_run))
    if dry_run:
        dialogue.options = {"adopt_matching": adopts and bool(ready), "yes": bool(ready)}
        dialogue.say_how(listed)
        return code

    if ready:
        if not (yes or click.confirm(f"Finish the restore of {output.count(len(ready), 'Zone')}?", err=True)):
            output.say("Nothing was changed.")
            return ExitCode.NO
        now = ready if yes else _await_reviews(dialogue, {review.ledger.key for review in ready})
        code = max(code, _finish(dialogue, ready, now, adopts=adopts))
        # With a list, the questions below end with the rows that are new.
        if not listed and _have_new_offers(ready, now):
            listed = dialogue.look().listed
            if listed:
                output.say(NEW_ROWS)
                dialogue.show(listed)

    if not yes:
        return max(code, dialogue.ask(listed)) if listed else code
    if codes:
        return max(code, dialogue.confirm(codes, listed))
    dialogue.say_how(listed)
    return max(code, ExitCode.NO if listed and not ready else ExitCode.DONE)


def _have_new_offers(shown: list[Review], now: list[Review]) -> bool:
    before = {review.ledger.key: review for review in shown}
    return any(new_rows.has_new_offers(before[review.ledger.key], review) for review in now)


def _select_takeovers(surveyed: Survey, reviews: list[Review], *, adopts: bool) -> list[Takeover]:
    """Leave out the followers that must wait, and the equal records that the end of a restore adopts anyway."""
    waiting = {review.ledger.key for review in reviews if review.obstacle}
    adopting = {review.ledger.key for review in reviews if adopts and review.is_ready}
    selected = []
    for takeover in surveyed.listed:
        needs_confirmation = bool(takeover.wanted or takeover.removals or takeover.is_over_quota or takeover.harm)
        is_adopted = takeover.zone in adopting and not needs_confirmation
        if takeover.zone not in waiting and not is_adopted:
            selected.append(takeover)
    return selected


def _finish(dialogue: RestoreDialogue, shown: list[Review], now: list[Review], *, adopts: bool) -> ExitCode:
    """Finish restoring each Zone whose changes are still as shown, or harmless. A prompt may be open for hours."""
    current = {review.ledger.key: review for review in now if review.is_ready}
    done = 0
    for old in shown:
        new = current.get(old.ledger.key)
        added = None if new is None else new_rows.find_harmless_rows(old, new, adopts=adopts)
        if new is None or added is None:
            output.say(f"Zone {old.ledger.key} is left out: it changed meanwhile. Run the command again.")
            continue
        finishing.finish(dialogue.cluster, new, dialogue.patience, adopts=adopts)
        dialogue.has_finished = True
        done += 1
        if added:
            output.say(f"In Zone {new.ledger.key}, these rows are new since the list. They replace no record:")
            _show_rows(added)
    rest = f"To see what is left to do: {spell_dns('records', all_namespaces=True, problems=True)}"
    output.say(f"Finished the restore of {output.count(done, 'Zone')}. {rest}" if done else "Nothing was changed.")
    return ExitCode.DONE if done == len(shown) else ExitCode.NO


def _begin(connection: ConnectionOptions, file: str | None, *, dry_run: bool) -> ExitCode:
    saved = None if file is None else loading.parse(_read_file(file))
    with connection.open() as cluster:
        found = saved or ledgers.read_ledgers(cluster, connection.namespace)
        chosen = [ledger for ledger in found if connection.namespace in ("", ledger.key.namespace)]
        if not chosen:
            raise CommandError("there is no ZoneUnit to restore", "Check --namespace and the context.")
        begin = loading.load if saved else loading.distrust
        begun = 0
        for ledger in chosen:
            in_use = loading.find_unit_in_use(cluster, ledger.key) if saved else None
            if in_use is not None:
                output.say(f"Zone {ledger.key} is left out: it has a ledger already, which may be newer.")
                output.say(f"  {next_steps.advise_on_ledger(in_use, connection.namespace)}")
                continue
            if not dry_run:
                begin(cluster, ledger)
            output.line(f"Zone {ledger.key}: {output.count(len(list(ledger.items())), 'record set')}")
            begun += 1
    next_step = f"Nothing is written at the provider yet. {next_steps.advise_finish(connection.namespace)}"
    output.say(next_step if begun and not dry_run else "Nothing was changed.")
    return ExitCode.DONE if begun == len(chosen) else ExitCode.NO


def _read_file(file: str) -> bytes:
    try:
        with click.open_file(file, "rb") as stream:
            return bytes(stream.read())
    except OSError as error:
        raise CommandError(f"cannot read {file}: {error.strerror}") from None


def _await_reviews(dialogue: RestoreDialogue, only: Collection[ObjectKey] = ()) -> list[Review]:
    until = time.monotonic() + dialogue.patience
    cluster = PatientCluster(dialogue.cluster, until)
    is_first = True
    while True:
        found = read_reviews(cluster, dialogue.namespace)
        if only:
            found = [review for review in found if review.ledger.key in only]
        is_settled = all(review.lacks_zone or review.obstacle or review.is_complete for review in found)
        if is_settled or time.monotonic() >= until:
            return found
        if is_first:
            output.say("Waiting until the controllers have compared the ledger with the provider...")
        is_first = False
        time.sleep(PAUSE_SECONDS)


def _show_reviews(found: list[Review], *, adopts: bool, can_choose: bool) -> ExitCode:
    """Print what would change in each Zone, or why it is left out."""
    code = ExitCode.DONE
    for review in found:
        called = f"Zone {review.ledger.key}"
        if review.lacks_zone:
            output.say(
                f"{called} is left out: it does not exist. Apply it, or delete its ZoneUnit. {LEDGER_TAKES_ZONE}"
            )
            code = max(code, ExitCode.NO)
        elif review.obstacle:
            output.say(f"{called} is left out: {review.obstacle}")
            code = max(code, ExitCode.NO)
        elif not review.is_complete:
            output.say(f"{called} is left out: it is not compared with the provider yet. {finishing.advise_retry()}")
            code = ExitCode.TIMEOUT
        else:
            _show_changes(called, _sort_changes(review, adopts=adopts))
        state = summarise(review.zone.document, CONDITIONS["Zone"]) if review.zone else None
        if state is not None and state.state is not State.LIVE:
            output.line(f"{called} is {state.state}: {state.message}")
    if (adopts or can_choose) and any(review.is_ready and review.may_adopt(offered=adopts) for review in found):
        output.say(next_steps.ADOPTS if adopts else next_steps.MAY_ADOPT)
    return code


def _sort_changes(review: Review, *, adopts: bool) -> list[Change]:
    order = list(Action)
    changes = review.list_changes(adopts=adopts)
    return sorted(changes, key=lambda change: (order.index(change.action), change.record.name, change.record.owner))


def _show_changes(called: str, changes: list[Change]) -> None:
    counts = Counter(change.action for change in changes)
    shown = (action for action in Action if counts[action] or action is not Action.COMPARE)
    output.line(f"{called}: {', '.join(f'{counts[action]} to {action}' for action in shown)}")
    _show_rows(changes)


def _show_rows(changes: list[Change]) -> None:
    for action, record, note in changes:
        output.line(f"  {action:<7}  {record.name}  {record.title}  {record.shown}  {record.owner}")
        output.line(f"           {note}")
