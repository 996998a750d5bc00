"""Builds the command to run next, with the options that were missing. It repeats no possible secret."""

import shlex
from collections.abc import Iterator, Sequence

from kubectl_dns.commands.migrate.external_dns.bridge.settings import is_harmless
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.request import BLANK, Request, scoped
from kubectl_dns.commands.migrate.external_dns.table.bridge import URL
from kubectl_dns.commands.migrate.external_dns.table.lookup import FLAGS, row_of
from kubectl_dns.commands.migrate.external_dns.versions import TAG
from kubectl_dns.terminal.commands import HIDDEN, list_flags


def spell_next_call(program: str, request: Request, drafts: Sequence[Draft]) -> Iterator[str]:
    """Yield the command to run next, if additional options would let an ExternalDNS installation be translated."""
    added = list(dict.fromkeys(_list_missing_options(drafts)))
    if not added:
        return

    command = [f"{program} {shlex.join(_list_kept_words(request, added))}".rstrip()]
    command += [f"  {shlex.join(pair)}" for pair in added]
    has_blanks = any(BLANK.search(line) for line in command)
    yield ""
    yield "Replace each <BLANK>, and run:" if has_blanks else "Run:"
    for line in command[:-1]:
        yield f"    {line} \\"
    yield f"    {command[-1]}"

    for draft in drafts:
        if draft.has(SettingOutcome.REFUSED) and not draft.lacks_only_options:
            yield f"This does not help {draft.installation.title}, which needs your decision first."
        elif not draft.is_read:
            yield f"A part of {draft.installation.title} could not be read, and may need further options."


def _list_missing_options(drafts: Sequence[Draft]) -> Iterator[tuple[str, str]]:
    """Yield each option with its value, for the drafts whose refusals can all be resolved by options."""
    for draft in drafts:
        if not draft.lacks_only_options:
            continue
        for note in draft.notes:
            for option in note.options:
                scope = "" if option.is_shared else draft.scope
                yield option.name, scope + option.value


def _list_kept_words(request: Request, added: Sequence[tuple[str, str]]) -> list[str]:
    """Return the words of this call, without the options that the added ones replace."""
    replaced = {_setting(option, value) for option, value in added}
    words = [*request.deployments, *list_flags()]
    for option, value in _given(request):
        if _setting(option, value) not in replaced:
            words += [option, value]
    switches = {
        "--rebuildable": request.rebuildable,
        "--create-zones": request.create_zones,
        "--offline": request.offline,
    }
    return words + [switch for switch, is_on in switches.items() if is_on]


def _setting(option: str, value: str) -> tuple[str, str]:
    """Return a key for the setting that a command-line option sets, so that a new value can replace the old one."""
    if option in {"--name", "--aws-account-id"}:
        return option, scoped(value).scope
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
    for option, given in plain.items():
        yield from ((option, value) for value in given if value)
    for option, pairs in (("--var", request.variables), ("--set", request.flags)):
        for key, values in pairs.items():
            name = scoped(key).rest.removeprefix("--")
            for value in values:
                shown = value if _may_be_shown(option, name, value) else HIDDEN
                yield option, f"{key}={shown}"


def _may_be_shown(option: str, name: str, value: str) -> bool:
    """Return True if the value of a --var or a --set cannot be a secret."""
    if is_harmless(name, value):
        return True
    if option == "--var":
        return name == TAG
    return _is_public(name) or value in row_of(name).idle


def _is_public(flag: str) -> bool:
    """Return True if the pipeline shows a flag's value."""
    return (
        flag in FLAGS and FLAGS[flag].outcome is SettingOutcome.TRANSLATED and not FLAGS[flag].is_secret and flag != URL
    )
