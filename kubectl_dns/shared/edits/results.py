"""The options and the output that `create` and `set` share."""

import json
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

import click

from kubectl_dns.client.cluster import Document
from kubectl_dns.inputs.options import seconds
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.diagnosis.outlooks import Outlook
from kubectl_dns.shared.edits.consent import Consent
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.names import GROUP
from libdnsapi.api.status.states import State, summarise

VERDICT_SECONDS = 5.0
"""Without --wait, how long the Zone may take to accept or refuse the RecordSet."""
DRY_RUNS = {"none": "", "client": " (dry run)", "server": " (server dry run)"}
"""The values of --dry-run, and what each adds to the result."""
_OPTIONS = (
    click.option(
        "--dry-run",
        type=click.Choice(list(DRY_RUNS)),
        default="none",
        help="Save nothing. client only builds the manifest; server also lets the cluster check it.",
    ),
    click.option("--strict", is_flag=True, help="Refuse a harmful change, such as a lost or broken SPF policy."),
    click.option("--yes", is_flag=True, help="Do not ask for confirmation of a harmful change."),
    click.option("--wait", is_flag=True, help="Wait until the record is live and has no problem."),
    click.option("--timeout", default="5m", show_default=True, help="How long to wait, such as 90s or 3m."),
    click.option("-o", "--output", "shape", type=click.Choice(["yaml", "json", "name"]), help="Print the RecordSet."),
)


class OvertakenError(CommandError):
    """Somebody else has created or edited the RecordSet first."""


@dataclass(frozen=True, slots=True)
class WriteOptions:
    """How to write, wait and print. `patience` is in seconds."""

    dry_run: str
    wait: bool
    patience: float
    shape: str | None
    consent: Consent


def read_options(given: Document) -> WriteOptions:
    """Parse the shared options. Raises CommandError."""
    limit = seconds("--timeout", given["timeout"])
    patience = limit if given["wait"] else min(limit, VERDICT_SECONDS)
    consent = Consent(given["strict"], asks=given["dry_run"] == "none" and not given["yes"])
    return WriteOptions(given["dry_run"], given["wait"], patience, given["shape"], consent)


def options[F: Callable[..., Any]](command: F) -> F:
    """Add the options that `read_options` takes to a command."""
    for option in reversed(_OPTIONS):
        command = option(command)
    return command


def warnings(adjustments: Iterable[str]) -> list[str]:
    """Return how the typed values were changed on reading."""
    return [f"Warning: {adjustment.partition(', which')[0]}." for adjustment in adjustments]


def warn_of(adjustments: Iterable[str]) -> None:
    """Print the `warnings`."""
    for line in warnings(adjustments):
        output.say(line)


def show(claim: RecordSet, shape: str | None, result: str) -> None:
    """Print the RecordSet as `kubectl create` does."""
    metadata = {field: value for field, value in claim.document["metadata"].items() if field != "managedFields"}
    shown = claim.document | {"metadata": metadata}
    if shape == "yaml":
        from kubectl_dns.terminal import yaml_output  # noqa: PLC0415 — a slow import that other formats do not need

        yaml_output.write([shown])
    elif shape == "json":
        click.echo(json.dumps(shown, indent=2))
    else:
        output.line(f"recordset.{GROUP}/{claim.metadata.name}", "" if shape else f" {result}")


def conclude(claim: RecordSet, outlook: Outlook | None, subject: str, *, wait: bool) -> ExitCode:
    """Say whether the record works, and return the exit code. Without `wait`, that only says that it is saved."""
    namespace, name = claim.key
    summary = summarise(claim.document)
    if outlook is not None and outlook.state is State.LIVE:
        output.say(f"{subject} is live.")
        return ExitCode.DONE
    if outlook is not None:
        output.say(f"{subject} is published, but needs attention. {outlook.message}")
        output.say(f"To see who can act: {spell_dns('explain', f'rset/{name}', namespace=namespace)}")
        if not wait:
            return ExitCode.DONE
        return ExitCode.TIMEOUT if outlook.state is State.PENDING else ExitCode.NO
    if summary.state is State.PASSIVE:
        output.say(f"{subject} is saved, but not published from here. {summary.message}")
        return ExitCode.NO if wait else ExitCode.DONE
    output.say(f"{subject} is not live yet. {summary.message}".rstrip())
    output.say(f"To wait {'longer' if wait else 'for it'}: {spell_dns('wait', name, namespace=namespace)}")
    return ExitCode.TIMEOUT if wait else ExitCode.DONE
