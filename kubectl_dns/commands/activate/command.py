"""`kubectl dns activate`: make this cluster the one that publishes. A list comes before any change."""

import sys
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from functools import partial

import click

from kubectl_dns.client.patience import with_patience
from kubectl_dns.commands.activate import leftovers, progress
from kubectl_dns.commands.activate.reading import Activation, compare_and_read, list_zones_with_roles, read_activation
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected, seconds
from kubectl_dns.shared.takeovers import confirming, folding, lines
from kubectl_dns.shared.takeovers.dialogue import Dialogue, Outcome
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode

OUTDATED = f"the list is outdated: {confirming.CHANGED}"


@click.command(cls=CommandWithExamples)
@click.argument("zone", metavar="[[NAMESPACE/]ZONE]", type=ZONE, required=False)
@click.option(
    "--confirm",
    "codes",
    metavar="CODE",
    multiple=True,
    help="Confirm the list or the row that was shown with this code.",
)
@click.option(
    "--replace-other-types",
    "replaces",
    is_flag=True,
    help="Also delete the listed unmanaged A, AAAA and CNAME records at names that get a record of another type.",
)
@click.option("--dry-run", is_flag=True, help="Only compare, and list what would be done.")
@click.option(
    "--all", "everything", is_flag=True, help="List every row with its code, instead of one line for similar rows."
)
@click.option("--timeout", default="5m", show_default=True, help="How long to wait for each step, such as 90s.")
@partial(connected, namespace_help="Only the Zones of this namespace. Default: all.")
def command(  # noqa: PLR0913 — one argument an option
    connection: ConnectionOptions,
    *,
    zone: str | None,
    codes: list[str],
    replaces: bool,
    dry_run: bool,
    everything: bool,
    timeout: str,
) -> int:
    """Make this cluster publish a Zone in place of another cluster.

    Without ZONE, it switches all Zones that have spec.activePassive. It first lists what would change, and asks.

    Equal records share one question. Each change that is the same at several names has its own, which names the old
    value. So has each other row. The last question is about the switch. Without a terminal, run --dry-run, and give the
    confirmation codes that it prints to --confirm.

    Exit status: 0 active and live; 1 you declined, a Zone or row was left out, or the output says that the switch
    is not complete; 2 an error; 4 timed out.
    """
    patience = seconds("--timeout", timeout)
    if not (dry_run or codes or sys.stdin.isatty()):
        raise CommandError("without a terminal, use --dry-run, and then --confirm")
    with connection.open() as cluster:
        patient = with_patience(cluster, patience)
        namespace, name = (connection.namespace, "") if zone is None else typed_names.zone(patient, zone, connection)
        keys = list_zones_with_roles(patient, namespace, name)
        shown = compare_and_read(patient, namespace, keys, patience, replaces=replaces)
        _show(shown, everything=everything, is_named=bool(name))

        dialogue = _SwitchDialogue(cluster, namespace, patience, replaces, everything, name, shown)
        needs_consent = bool(shown.turns or shown.offers)
        code = ExitCode.NO if shown.is_partial else ExitCode.DONE
        if dry_run:
            if needs_consent:
                output.say("Nothing was changed.")
                dialogue.say_how(shown.offers, even_if_empty=True)
            return code

        if not needs_consent:
            outcome = dialogue.carry_out([], was_asked=False).code
        elif codes:
            outcome = dialogue.confirm(codes, shown.offers)
        else:
            outcome = dialogue.ask(shown.offers)
        return max(code, outcome, dialogue.report_leftovers())


def _show(activation: Activation, *, everything: bool, is_named: bool) -> None:
    heads = [switch.head for switch in activation.switches]
    notes = activation.list_notes()
    for text in lines.describe_list(activation.offers, everything=everything, heads=heads, notes=notes):
        output.line(text)
    for text in folding.fold_notes(activation.list_zone_warnings(), everything=everything):
        output.line(text)
    for remark in activation.list_remarks(everything=everything, is_named=is_named):
        output.say(remark)


@dataclass
class _SwitchDialogue(Dialogue):
    """Switches the Zones of a list, and takes their records over."""

    name: str
    """The Zone that was named, or ""."""
    shown: Activation
    after: Activation | None = field(default=None, init=False)
    """The Zones that are active, as they were after the last takeover."""

    def spell_command(self, code: str = "") -> str:
        arguments = [self.name] if self.name else []
        return spell_dns(
            "activate", *arguments, namespace=self.namespace, replace_other_types=self.replaces, confirm=code
        )

    def list_turns(self) -> list[str]:
        return (self.after or self.shown).turns

    def carry_out(self, chosen: Sequence[Takeover], *, was_asked: bool) -> Outcome:
        now = self._read_again() if was_asked else self.shown
        codes = {takeover.code for takeover in chosen}
        if codes and now.turns and codes.isdisjoint(offer.code for offer in now.offers):
            raise CommandError(OUTDATED, code=ExitCode.NO)  # a switch would leave every name behind
        switches = []
        for switch in now.switches:
            switches.append(replace(switch, offers=[offer for offer in switch.offers if offer.code in codes]))
        results = progress.run_switches(self.cluster, self.namespace, switches, self.patience)

        keys = [key for key, result in results.items() if result.has_ended_active]
        self.after = read_activation(self.cluster, self.namespace, keys, self.patience, replaces=self.replaces)
        for remark in self.after.list_failures():
            output.say(remark)
        code = max((result.code for result in results.values()), default=ExitCode.DONE)
        return Outcome(max(code, ExitCode.NO if now.is_partial else ExitCode.DONE), self.after.offers)

    def _read_again(self) -> Activation:
        """Return the present state of the Zones that were shown. Raises CommandError if a role has changed."""
        before = self.after or self.shown
        tokens = {switch.key: switch.token for switch in before.switches}
        now = compare_and_read(self.cluster, self.namespace, list(tokens), self.patience, replaces=self.replaces)
        if any(switch.token != tokens[switch.key] for switch in now.switches):
            raise CommandError(OUTDATED, code=ExitCode.NO)
        for remark in now.list_failures():
            output.say(remark)
        return now

    def report_leftovers(self) -> ExitCode:
        """Say what the switch has left with the old cluster."""
        if self.after is None:
            return ExitCode.DONE
        is_left = leftovers.report(self.shown, self.after, self.spell_command(), everything=self.everything)
        return ExitCode.NO if is_left or self.after.offers or self.after.is_partial else ExitCode.DONE
