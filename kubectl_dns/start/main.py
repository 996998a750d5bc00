"""The commands of `kubectl dns`. Each is imported when it is called, so that none loads the libraries of another."""

import importlib
import io
import keyword
import os
import re
import sys
from collections.abc import Sequence

import click

from kubectl_dns.start.command_line import normalise, read_connection
from kubectl_dns.start.program import COMMANDS, PRINTING, SECTIONS, called
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import repeat_connection, spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi import __version__


class Commands(click.Group):
    """The group of all commands. It lists them from a table, so that `--help` imports none of them."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        """Return the names in the order of the table."""
        return [*COMMANDS, *PRINTING]

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Import the module of a command."""
        if cmd_name not in COMMANDS:
            return None
        module = f"{cmd_name}_" if keyword.iskeyword(cmd_name) else cmd_name.replace("-", "_")
        found: click.Command = importlib.import_module(f"kubectl_dns.commands.{module}.command").command
        return found

    def invoke(self, ctx: click.Context) -> object:
        """Run a command. A closed pipe, as with `head`, is not an error."""
        try:
            result: object = super().invoke(ctx)
            sys.stdout.flush()
        except BrokenPipeError:
            os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
            return ExitCode.DONE
        return result

    def format_options(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Write the commands by who uses them, and then the options."""
        summaries = COMMANDS | PRINTING
        width = max(map(len, summaries))  # so that the summaries of all sections line up
        for title, names in SECTIONS.items():
            with formatter.section(title):
                formatter.write_dl([(name.ljust(width), summaries[name]) for name in names])
        click.Command.format_options(self, ctx, formatter)  # a group's own method would list the commands again

    def format_epilog(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """Say where the examples are."""
        formatter.write_paragraph()
        formatter.write_text("Run `kubectl dns COMMAND --help` for the examples and options of a command.")


@click.group(cls=Commands, context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 120})
@click.version_option(__version__, message="dnsapi %(version)s")
def program() -> None:
    """Publish and inspect DNS records with dnsapi, and find out why a name does not work."""


def run() -> int:
    """Run a command and return its exit code. All exit codes are decided here."""
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="backslashreplace")  # a locale may lack characters that users wrote
    arguments = normalise(sys.argv[1:])
    try:
        result = program.main(arguments, prog_name=called(), standalone_mode=False)
    except CommandError as error:
        return _failed(arguments, error)
    except click.ClickException as error:
        if not arguments:  # click raises the help text
            error.show()
            return ExitCode.UNKNOWN
        context = getattr(error, "ctx", None)
        hints = [f"See: {context.command_path} --help"] if context else []
        return _failed(arguments, CommandError(error.format_message(), *_advice(arguments, error), *hints))
    except click.Abort, KeyboardInterrupt:
        return 130
    except Exception as error:
        if "--debug" in sys.argv:
            raise
        return _failed(arguments, CommandError(f"unexpected {type(error).__name__}: {error}", "--debug shows where."))
    return int(result or 0)


def _advice(arguments: Sequence[str], error: click.ClickException) -> list[str]:
    """Return the next step for a common mistake in a command line."""
    command = arguments[0]
    if command in {"delete", "remove", "rm"}:
        with repeat_connection(*read_connection(arguments)) as caller:
            find = f"To delete a record, find its RecordSet in the column OWNER of: {spell_dns('records')}"
            delete = spell_kubectl("delete", "rset", "OBJECT", "--namespace", caller.namespace or "NAMESPACE")
        return [find, f"Then run: {delete}"]
    if command in {"list", "ls", "get"}:
        with repeat_connection(*read_connection(arguments)):
            return [f"To list records: {spell_dns('records')}", f"To list Zones: {spell_dns('zones')}"]
    if command in {"adopt", "takeover"}:
        with repeat_connection(*read_connection(arguments)) as caller:
            take_over = spell_dns("take-over", "NAME", namespace=caller.namespace)
        return [f"To take over an existing record, apply a RecordSet or an Ingress for it, and run: {take_over}"]
    if command == "take-over" and isinstance(error, click.NoSuchOption) and error.option_name in {"--yes", "-y"}:
        return ["A takeover can overwrite a record. Add --dry-run, and run the command with --confirm that it prints."]
    if command in {"create", "set"} and isinstance(error, click.NoSuchOption) and error.option_name[:2] != "--":
        return ["If that is a part of a value, put the whole value in quotes: TXT 'v=spf1 mx -all'"]
    return []


def _failed(arguments: Sequence[str], error: CommandError) -> int:
    """Print an error. With JSON output, also print it as an object."""
    if any(re.fullmatch(r"(-o|--output=?)?json", word) for word in arguments):
        output.document("Error", {"code": int(error.code), "message": error.message})
    for line in (f"error: {error.message}", *error.hints):
        output.say(line)
    return error.code
