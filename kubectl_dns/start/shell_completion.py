"""Completion of `dnsapi` in bash, zsh and fish. click talks to the shell; the words come from the generated table."""

from functools import partial

import click
from click.shell_completion import CompletionItem

from kubectl_dns.start.completion import FILES, values_of, words_of
from kubectl_dns.start.program import COMMANDS, GROUPS, PRINTING


def run() -> int:
    """Answer the request in the variable `_DNSAPI_COMPLETE`. click ends the process."""
    commands = [_command(name, summary) for name, summary in (COMMANDS | PRINTING).items()]
    click.Group(commands=commands, params=_parameters(""), add_help_option=False).main([], prog_name="dnsapi")


def _command(path: str, summary: str) -> click.Command:
    name, parameters = path.rpartition(" ")[2], _parameters(path)
    if path not in GROUPS:
        return click.Command(name, params=parameters, short_help=summary, add_help_option=False)
    below = [_command(f"{path} {name}", text) for name, text in GROUPS[path].items()]
    return click.Group(name, below, params=parameters, short_help=summary, add_help_option=False)


def _parameters(command: str) -> list[click.Parameter]:
    """Return a command's arguments and options. Importing the command for them would take too long."""
    arguments, options = words_of(command)
    found: list[click.Parameter] = [
        click.Argument([f"argument{number}"], nargs=-1 if place == "*" else 1, shell_complete=partial(_values, kind))
        for number, (place, kind) in enumerate(arguments.items())
    ]
    for number, (word, (kind, text)) in enumerate(options.items()):
        names = [word, f"option{number}"]
        if kind:
            found.append(click.Option(names, multiple=True, help=text, shell_complete=partial(_values, kind)))
        else:
            found.append(click.Option(names, is_flag=True, help=text))
    return found


def _values(kind: str, _context: click.Context, _parameter: click.Parameter, typed: str) -> list[CompletionItem]:
    *found, directive = values_of(kind, typed, []).splitlines()
    if directive == FILES:
        return [CompletionItem(typed, type="file")]
    return [CompletionItem(word, help=text or None) for word, _, text in (line.partition("\t") for line in found)]
