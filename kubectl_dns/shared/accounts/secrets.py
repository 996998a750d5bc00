"""Commands that store credentials in a Secret. They read files, so no value is in the shell's history."""

from collections.abc import Iterable

from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.steps import Step


def create_command(name: str, namespace: str, keys: Iterable[str] = ()) -> str:
    """Return the command that creates a Secret, with a FILE for each key."""
    files = (f"--from-file={key}=FILE" for key in keys)
    return spell_kubectl("create", "secret", "generic", name, "--namespace", namespace, *files)


def store_step(what: str, name: str, namespace: str, keys: Iterable[str]) -> Step:
    """Return the instruction to create a Secret whose values are single lines."""
    return Step(
        f"Store {what}. Each FILE has one value, without a line break:", (create_command(name, namespace, keys),)
    )
