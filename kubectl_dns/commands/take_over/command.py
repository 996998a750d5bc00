"""`kubectl dns take-over`: give existing records and zones to the objects that ask for them. A list comes first."""

import sys
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial

import click

from kubectl_dns.commands.take_over import empty_list
from kubectl_dns.commands.take_over.finding import find_target
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import FULL_NAME, ConnectionOptions, connected, seconds
from kubectl_dns.objects.ledgers import Ledger
from kubectl_dns.shared.takeovers.taking_over import TakeoverDialogue
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.meta import ObjectKey


@dataclass(kw_only=True)
class ScopedDialogue(TakeoverDialogue):
    """Prints commands with the name and namespace that were typed, so that they find the same list."""

    typed_namespace: str

    def spell_command(self, code: str = "") -> str:
        """Return the running command, with this --confirm."""
        names = [self.scope.name] if self.scope.name else []
        return spell_dns(
            "take-over", *names, namespace=self.typed_namespace, confirm=code, replace_other_types=self.replaces
        )


@click.command(cls=CommandWithExamples)
@click.argument("name", type=FULL_NAME, required=False)
@click.option(
    "--confirm",
    "codes",
    metavar="CODE",
    multiple=True,
    help="Take over the list or the row that was shown with this confirmation code.",
)
@click.option(
    "--replace-other-types",
    is_flag=True,
    help="Also delete the listed unmanaged A, AAAA and CNAME records at names that get a record of another type.",
)
@click.option("--dry-run", is_flag=True, help="Only list what would be done, with the codes for --confirm.")
@click.option(
    "--all", "everything", is_flag=True, help="List every row with its code, instead of one line for similar rows."
)
@click.option("--timeout", default="5m", show_default=True, help="How long to wait for the controllers, such as 90s.")
@partial(connected, namespace_help="Only the Zones of this namespace, or its records if it has none. Default: all.")
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    name: str | None,
    codes: tuple[str, ...],
    replace_other_types: bool,
    dry_run: bool,
    everything: bool,
    timeout: str,
) -> int:
    """Take over records and zones that exist at the DNS provider, such as those made by hand.

    It lists the existing records and zones that your RecordSets, Ingresses, other source objects and Zones ask for. It
    takes over those that you confirm, and overwrites them if they differ. You need the permission to edit the Zones.
    NAME is a full DNS name, and limits the list to that name.

    It also lists the teams' new records that would change the answers of other people's names, and publishes those
    that you allow.

    Exit status: 0 done; 1 something was left out, you declined, or NAME has no live record and nothing to take over;
    2 an error; 4 timed out.
    """
    patience = seconds("--timeout", timeout)
    full_name = "" if name is None else _read_name(name)
    if not (dry_run or codes or sys.stdin.isatty()):
        raise CommandError("without a terminal, add --dry-run, and then run the command with --confirm that it prints")

    with connection.open() as cluster:
        target = find_target(cluster, full_name, connection.namespace)
        restoring = _leave_out_restores(target.ledgers)
        dialogue = ScopedDialogue(
            cluster,
            target.namespace,
            patience,
            replace_other_types,
            everything,
            scope=replace(target.scope, skipped=restoring),
            typed_namespace=connection.namespace,
        )
        compared = ExitCode.DONE if dry_run else dialogue.compare_refusals()
        code = dialogue.confirm_codes(codes) if codes and not dry_run else _review(dialogue, codes, dry_run=dry_run)
        dialogue.advise_on_roles()
        return max(code, compared, ExitCode.NO if restoring else ExitCode.DONE)


def _read_name(text: str) -> str:
    name = typed_names.dns_name(text)
    if not name or "/" in name:
        raise CommandError(f"{text!r} is no DNS name", "Give a record's full name, such as www.example.com.")
    return name


def _leave_out_restores(found: Sequence[Ledger]) -> frozenset[ObjectKey]:
    """Name the Zones whose restore is unfinished, and return them. A takeover would only wait there."""
    restoring = [ledger.key for ledger in found if ledger.is_being_restored]
    for key in restoring:
        finish = spell_dns("restore", namespace=key.namespace)
        output.say(f"Zone {key} is left out: its restore is not finished. First run: {finish}")
    return frozenset(restoring)


def _review(dialogue: TakeoverDialogue, codes: Sequence[str], *, dry_run: bool) -> ExitCode:
    """Show the list, and ask about it or print its codes."""
    surveyed = dialogue.look(codes)
    code = dialogue.show_survey(surveyed, surveyed.listed, is_fresh=not dry_run)
    if not surveyed.listed:
        has_cause = bool(surveyed.staying or surveyed.uncompared or dialogue.scope.skipped)
        if has_cause:
            return code
        return max(code, empty_list.explain(dialogue.cluster, dialogue.namespace, dialogue.scope))
    if dry_run:
        dialogue.say_how(surveyed.listed)
        return code
    return max(code, dialogue.ask(surveyed.listed))
