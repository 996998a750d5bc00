"""Whichever test makes the plugin build one of its own commands also checks that the command parses."""

import shlex
from collections.abc import Iterator
from unittest import mock

import click
import pytest

from kubectl_dns.start.main import program
from kubectl_dns.terminal import commands


@pytest.fixture(autouse=True)
def parse_printed_commands() -> Iterator[None]:
    built, join = set[str](), commands._join_words

    def note_command(*words: str) -> str:
        built.add(line := join(*words))
        return line

    with mock.patch.object(commands, "_join_words", note_command):
        yield
    for line in built:
        if line.startswith("kubectl dns "):
            _parse(line)


def _parse(line: str) -> None:
    command, words = program, shlex.split(line)[2:]
    while isinstance(command, click.Group):
        command = command.get_command(click.Context(command), words.pop(0))
    assert command is not None, line
    try:
        command.make_context("printed", words, **program.context_settings)  # click caches the first names of --help
    except click.ClickException as error:
        pytest.fail(f"{line}: {error.format_message()}")
