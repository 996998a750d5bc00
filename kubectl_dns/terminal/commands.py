"""Builds each command that we print for the user to run. It goes to the caller's cluster, with the caller's identity.

A command for another actor, such as the Zone's owner, goes to the same cluster without that identity.

Build a command when it is needed, never in a constant: the caller is not known while modules are imported.
"""

import re
import shlex
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field

HIDDEN = "<AS_BEFORE>"
"""Stands for a secret. If --token were left out, the command would run as the user of the kubeconfig."""
_USE_OWN_NAMESPACE = {"check", "create", "explain", "history", "plan", "records", "set", "undo", "wait", "zones"}
"""The commands that get the caller's --namespace. The others are about a Zone or a pipeline, which may be elsewhere."""
_HELM_FLAGS = {
    "--kubeconfig": "--kubeconfig",
    "--context": "--kube-context",
    "--token": "--kube-token",
    "--as": "--kube-as-user",
    "--as-group": "--kube-as-group",
}
_IDENTITY_FLAGS = ("--user=", "--token=", "--as=", "--as-group=")
_COMMAND = re.compile(r"kubectl (?:dns\b|annotate |apply -|delete )")


@dataclass(slots=True)
class Caller:
    """The options of the running command, and the lines that must follow its output."""

    flags: Sequence[str]
    namespace: str
    reminder: tuple[str, ...] = ()
    warnings: dict[str, str] = field(default_factory=dict)
    """The first warning about each subject."""


_caller = ContextVar("caller", default=Caller((), ""))  # noqa: B039 — it has no flags, so it never changes


@contextmanager
def repeat_connection(flags: Sequence[str], namespace: str) -> Iterator[Caller]:
    """Give the caller's flags, each as --NAME=VALUE, to the commands that this thread builds."""
    shown = [f"--token={HIDDEN}" if flag.startswith("--token=") else flag for flag in flags]
    before = _caller.set(Caller(shown, namespace))
    try:
        yield _caller.get()
    finally:
        _caller.reset(before)


@contextmanager
def omit_identity(*, when: bool) -> Iterator[None]:
    """Build commands for another actor, if `when` is true. With the caller's identity, they would be forbidden."""
    if not when:
        yield
        return
    flags = [flag for flag in list_flags() if not flag.startswith(_IDENTITY_FLAGS)]
    # Without such a flag, the caller's kubeconfig is the identity. The other actor has another file.
    if len(flags) == len(list_flags()) and any(flag.startswith("--kubeconfig=") for flag in flags):
        flags = []
    with repeat_connection(flags, _caller.get().namespace):
        yield


def list_flags() -> Sequence[str]:
    """Return the caller's connection flags, without secrets."""
    return _caller.get().flags


def warn_once(subject: str, sentence: str) -> None:
    """Ask for a warning after the command's output, unless there is one about this subject."""
    if caller := _caller.get(None):
        caller.warnings.setdefault(subject, sentence)


def notice_commands(text: str) -> None:
    """Ask for a reminder if a printed text has a command without the caller's flags.

    The messages of controllers have such commands. They are never rewritten, because they also quote users.
    """
    flags = shlex.join(list_flags())
    if flags and len(_COMMAND.findall(text)) > text.count(flags):
        has_identity = any(flag.startswith((*_IDENTITY_FLAGS, "--kubeconfig=")) for flag in list_flags())
        condition = "is for you and lacks your options" if has_identity else "lacks your options"
        _caller.get().reminder = (f"Where a command above {condition}, add: {flags}",)


def complete_advice(constant: str) -> str:
    """Build the commands in a constant text of ours. Only those that need no argument can be run as they stand."""
    return re.sub(r"kubectl dns (check|restore|take-over)\b", lambda found: spell_dns(found[1]), constant)


def spell_dns(command: str, /, *arguments: str, **options: str | bool | Sequence[str]) -> str:
    """Return one of our commands, such as `spell_dns("set", name, "TXT", value, ttl="1h", wait=True)`.

    Options are always keywords, because an argument may begin with a dash. An empty or false option is left out, and a
    list repeats its option. The caller's --namespace applies unless `namespace` or `all_namespaces` is given.
    """
    flags = () if command == "init" else list_flags()  # it connects to nothing
    if command in _USE_OWN_NAMESPACE and not options.get("all_namespaces"):
        options.setdefault("namespace", _caller.get().namespace)
    named = list[str]()
    for name, given in options.items():
        named += _spell_option(f"--{name.replace('_', '-')}", given)
    has_dash = any(argument.startswith("-") for argument in arguments)
    words = [*named, *flags, "--", *arguments] if has_dash else [*arguments, *named, *flags]
    return _join_words("kubectl", "dns", *command.split(), *words)


def spell_kubectl(*words: str) -> str:
    """Return one of kubectl's own commands. The words must include --namespace if the command needs it."""
    return _join_words("kubectl", *words, *list_flags())


def spell_helm(*words: str) -> str:
    """Return a command of Helm, which has other names for the connection flags."""
    pairs = [flag.split("=", 1) for flag in list_flags()]
    if any(name in {"--cluster", "--user"} for name, _ in pairs):  # Helm has these only as parts of a context
        pairs = [pair for pair in pairs if pair[0] != "--context"] + [["--context", "<WITH_THIS_CLUSTER_AND_USER>"]]
    return _join_words(
        "helm", *words, *(f"{_HELM_FLAGS[name]}={value}" for name, value in pairs if name in _HELM_FLAGS)
    )


def _spell_option(option: str, given: str | bool | Sequence[str]) -> Iterator[str]:
    if given is True:
        yield option
    elif given:
        for value in [given] if isinstance(given, str) else given:
            yield from [f"{option}={value}"] if value.startswith("-") and value != "-" else [option, value]


def _join_words(*words: str) -> str:
    return shlex.join(words)
