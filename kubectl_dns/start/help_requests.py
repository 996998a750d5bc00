"""Finds the command whose help a command line asks for, without importing click or the command."""

from kubectl_dns.start.program import COMMANDS, HANDED_OVER, command_in

HELP = ("-h", "--help")


def subject(arguments: list[str]) -> str | None:
    """Return the command whose help the arguments ask for, or "" for the program itself.

    Return None if click must decide, as for an unknown option.
    """
    words = [word for word in arguments if word != "--debug"]
    if words[0] in HELP:
        return "" if len(words) == 1 or not words[1].startswith("-") else None
    place = 0
    while place < len(words) and words[place].startswith("-"):
        place += 2 if words[place] in HANDED_OVER else 1
    if place >= len(words) or words[place] not in COMMANDS:
        return None
    command = command_in(words[place:])
    del words[place : place + len(command.split())]
    return command if (len(words) == 1 and words[0] in HELP) or _asks(command, words) else None


def _asks(command: str, words: list[str]) -> bool:
    """Return True if the command knows all options, and one is the help option and not the value of another."""
    from kubectl_dns.start.completion import words_of  # noqa: PLC0415 — a long table that `COMMAND --help` does not need

    options = words_of(command)[1]
    found, left = False, iter(words)
    for word in left:
        if word == "-" or not word.startswith("-"):
            continue
        name = word.partition("=")[0] if word.startswith("--") else word[:2]
        if name not in options:
            return False
        takes_value = bool(options[name][0])
        if name != word and not takes_value:
            return False
        if name == word and takes_value and next(left, None) is None:
            return False
        found = found or word in HELP
    return found
