"""Shell completion for `kubectl_complete-dns`. It uses a generated table, and names from the cluster.

It imports very little, because it runs each time somebody presses Tab.
"""

import sys

from kubectl_dns.generated.completions import WORDS
from kubectl_dns.start.program import COMMANDS, GROUPS, HANDED_OVER, PRINTING, command_in

SECONDS = 0.3
"""How long the cluster has to answer."""
NO_FILES = ":4"
"""Tells kubectl's completion to offer no files (ShellCompDirectiveNoFileComp)."""
FILES = ":0"
_OBJECT = "{.metadata.namespace}/{.metadata.name}"
LISTS = {
    "zone": ("zones.dns.appthrust.io", _OBJECT + " {.spec.domainName} {.status.visibility}"),
    "recordset": ("recordsets.dns.appthrust.io", _OBJECT),
    "name": ("recordsets.dns.appthrust.io", "{.status.fqdn}"),
    "namespace": ("namespaces", "{.metadata.name}"),
}
"""The query for each kind of name. In the result, a description follows the name after a space."""
Options = dict[str, tuple[str, str]]
"""For each option: the kind of its value ("" for none) and its help."""


def main() -> int:
    """Print the completions for kubectl."""
    sys.stdout.write(run(sys.argv[1:]) + "\n")
    return 0


def run(typed: list[str]) -> str:
    """Return the completions for the last of the words after `kubectl dns`."""
    *before, last = typed or [""]
    number = next((number for number, word in enumerate(before) if not word.startswith("-")), len(before))
    command = command_in(before[number:])
    given = before[number + len(command.split()) :]
    arguments, options = words_of(command)
    position, flags = _read(given, options)
    name, equals, value = last.partition("=")
    previous = before[-1] if before else ""
    if options.get(previous, ("", ""))[0]:
        return values_of(options[previous][0], last, flags)
    if equals and name in options:
        return values_of(options[name][0], value, flags)
    if last.startswith("-"):
        return _offered({name: text for name, (_, text) in options.items()}, last)
    if not command or command in GROUPS:
        return _offered(GROUPS.get(command, COMMANDS | PRINTING), last)
    return values_of(arguments.get(str(position), arguments.get("*", "")), last, flags)


def words_of(command: str) -> tuple[dict[str, str], Options]:
    """Return a command's positional arguments and options from the generated table."""
    arguments: dict[str, str] = {}
    options: Options = {}
    for line in WORDS.splitlines():
        of, word, values, text = line.split("|", 3)
        if of != command:
            continue
        if word.startswith("-"):
            options[word] = (values, text)
        else:
            arguments[word] = values
    return arguments, options


def _read(words: list[str], options: Options) -> tuple[int, list[str]]:
    """Return how many arguments there are already, and the options that are kubectl's own."""
    position, flags, waiting = 0, list[str](), ""
    for word in words:
        name, _, value = (waiting, "", word) if waiting else word.partition("=")
        if not waiting and not word.startswith("-"):
            position += 1
        elif not waiting and options.get(word, ("", ""))[0]:
            waiting = word
            continue
        elif name in HANDED_OVER:
            flags.append(f"{name}={value}")
        waiting = ""
    return position, flags


def values_of(kind: str, typed: str, flags: list[str]) -> str:
    """Return the values of a kind: files, names from the cluster, or words divided by commas."""
    if kind == "files":
        return FILES
    found = listed(kind, flags) if kind in LISTS else kind.split(",") if "," in kind else []
    return _offered(dict(line.partition(" ")[::2] for line in found), typed)


def _offered(found: dict[str, str], typed: str) -> str:
    lines = [f"{name}\t{text}" if text else name for name, text in found.items() if name.startswith(typed)]
    return "\n".join([*lines, NO_FILES])


def listed(kind: str, flags: list[str] | None = None) -> list[str]:
    """Return the names of a kind in the cluster. Use one namespace if the others may not be read."""
    import subprocess  # noqa: PLC0415 — a slow import that the other completions do not need

    resource, template = LISTS[kind]
    command = ["kubectl", "get", resource, "--output", f"jsonpath={{range .items[*]}}{template}{{'\\n'}}{{end}}"]
    for scope in (["--all-namespaces"], []):
        try:
            done = subprocess.run(  # noqa: S603 — the user's kubectl
                [*command, *scope, *(flags or [])], capture_output=True, text=True, timeout=SECONDS, check=False
            )
        except OSError, subprocess.TimeoutExpired:
            return []
        if done.returncode == 0:
            return [line.strip() for line in done.stdout.split("\n") if line.strip() and line.isprintable()]
    return []
