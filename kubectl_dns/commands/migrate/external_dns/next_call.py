"""Builds the command to run next, with the options that were missing. It repeats no possible secret."""

import shlex
from collections.abc import Iterator, Sequence

from kubectl_dns.commands.migrate.external_dns.bridge.settings import is_harmless
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import Fate
from kubectl_dns.commands.migrate.external_dns.request import BLANK, Request, scoped
from kubectl_dns.commands.migrate.external_dns.table.bridge import URL
from kubectl_dns.commands.migrate.external_dns.table.lookup import FLAGS, row_of
from kubectl_dns.commands.migrate.external_dns.versions import TAG
from kubectl_dns.terminal.commands import HIDDEN, list_flags


def lines(program: str, request: Request, drafts: Sequence[Draft]) -> Iterator[str]:
    """Yield the command to run next, if additional options would let an ExternalDNS installation be translated."""
    helped = [one for one in drafts if one.lacks_only_options]
    added = dict.fromkeys(
        (option.name, option.value if option.is_shared else draft.scope + option.value)
        for draft in helped
        for note in draft.notes
        for option in note.options
    )
    if not added:
        return
    replaced = {_setting(*pair) for pair in added}
    kept = [word for pair in _given(request) if _setting(*pair) not in replaced for word in pair]
    switches = {"--protect": request.protect, "--create-zones": request.create_zones, "--offline": request.offline}
    words = [*request.deployments, *list_flags(), *kept, *filter(switches.get, switches)]
    command = [f"{program} {shlex.join(words)}".rstrip(), *(f"  {shlex.join(pair)}" for pair in added)]
    yield ""
    yield "Replace each <BLANK>, and run:" if any(map(BLANK.search, command)) else "Run:"
    yield from (f"    {line} \\" for line in command[:-1])
    yield f"    {command[-1]}"
    for draft in drafts:
        if draft.has(Fate.REFUSED) and not draft.lacks_only_options:
            yield f"This does not help {draft.installation.title}, which needs your decision first."
        elif not draft.is_read:
            yield f"A part of {draft.installation.title} could not be read, and may need further options."


def _setting(option: str, value: str) -> tuple[str, str]:
    """Return a key for the setting that a command-line option sets, so that a new value can replace the old one."""
    if option in {"--name", "--aws-account-id"}:
        return option, scoped(value)[0]
    return option, value.partition("=")[0]


def _given(request: Request) -> Iterator[tuple[str, str]]:
    plain: dict[str, Sequence[str | None]] = {
        "--filename": request.files,
        "--namespace": [request.namespace],
        "--chart": [request.chart],
        "--aws-account-id": request.aws_account_ids,
        "--name": [request.name],
        "--zone": request.zones,
        "--witness": request.witnesses,
        "--pipeline-namespace": [request.pipeline_namespace],
        "--values-file": [request.values_file],
    }
    yield from ((option, value) for option, values in plain.items() for value in values if value)
    for option, pairs in (("--var", request.variables), ("--set", request.flags)):
        for key, value in ((key, value) for key, values in pairs.items() for value in values):
            name = scoped(key)[1].removeprefix("--")
            is_known = name == TAG if option == "--var" else _is_public(name) or value in row_of(name).idle
            yield option, f"{key}={value if is_known or is_harmless(name, value) else HIDDEN}"


def _is_public(flag: str) -> bool:
    """Return True if the pipeline shows a flag's value."""
    return flag in FLAGS and FLAGS[flag].fate is Fate.TRANSLATED and not FLAGS[flag].is_secret and flag != URL
