"""Translates all installations of one call. Pure."""

from collections import Counter
from collections.abc import Sequence

from kubectl_dns.commands.migrate.external_dns import controller_settings, rebuilds, sharing, zones
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.installation import Installation
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.commands.migrate.external_dns.target import Target
from kubectl_dns.commands.migrate.external_dns.translation import translate
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.errors import CommandError


def drafted(found: Sequence[Installation], request: Request, installed: Target) -> list[Draft]:
    """Translate each ExternalDNS installation into a draft pipeline, and choose its Zones."""
    _check_scopes(found, request)
    release = installed.namespace or manual.NAMESPACE
    home = request.pipeline_namespace or next(iter(installed.setting("sources", "pipeline-namespace")), release)
    drafts = []
    for installation, name in zip(found, _names(found), strict=True):
        options = request.select_options(installation.name, installation.title)
        scope = f"{installation.title}:" if len(found) > 1 else ""
        draft = Draft(installation, options, request.name or name, home, release, scope)
        translate(draft)
        if scope:
            for flag in request.select_options().flags:
                words = f"changes every deployment of this call. For this one alone, write --set {flag}=VALUE"
                draft.note(SettingOutcome.REMARK, f"--set {flag}", words)
        drafts.append(draft)
    controller_settings.refuse_differences(drafts)
    ordered = _choose_zones(drafts, request, installed)
    for draft in printed(ordered):
        rebuilds.translate(draft, installed)
    return ordered


def _choose_zones(drafts: Sequence[Draft], request: Request, installed: Target) -> list[Draft]:
    """Choose the Zones of each draft pipeline. Return the drafts in the order in which they must be applied."""
    if not request.create_zones:
        for draft in drafts:
            _ask_for_zones(draft, installed)

    earlier: list[Draft] = []
    for draft in sorted(printed(drafts), key=sharing.narrowness):
        if draft.request.zones:
            zones.use_named_zones(draft, installed, printed(earlier))
        elif not request.create_zones:
            sharing.share_zones(draft, printed(earlier))
            if "zones" not in draft.spec:
                zones.refuse_second_zones(draft, installed)
        earlier.append(draft)
    controller_settings.keep_principals(printed(earlier))

    placed = {id(draft) for draft in earlier}
    return earlier + [draft for draft in drafts if id(draft) not in placed]


def _ask_for_zones(draft: Draft, installed: Target) -> None:
    """Check the Zones of a draft that lacks other options, so that the next command also has --zone."""
    awaits_options = draft.has(SettingOutcome.REFUSED) and draft.is_read and draft.lacks_only_options
    knows_its_zones = draft.refused.isdisjoint(zones.FILTERS)
    if awaits_options and knows_its_zones and not draft.request.zones:
        zones.refuse_second_zones(draft, installed)


def _check_scopes(found: Sequence[Installation], request: Request) -> None:
    hint = f"Name one of these: {', '.join(installation.title for installation in found)}"
    if len(found) > 1 and (request.name or request.select_options().zones):
        raise CommandError("--name and --zone are for one installation", hint)
    for scope in request.scopes:
        named = [installation for installation in found if scope in {installation.name, installation.title}]
        if len(named) != 1:
            raise CommandError("the text before an option's colon must name exactly one deployment", hint)


def _names(found: Sequence[Installation]) -> list[str]:
    """Return a different name for each pipeline."""
    counts = Counter(installation.name for installation in found)
    names = [
        installation.name if counts[installation.name] == 1 else installation.title.replace("/", "-")
        for installation in found
    ]
    if twice := [name for name, count in Counter(names).items() if count > 1]:
        raise CommandError(f"several installations have the name {twice[0]}", "Translate each alone, with --name.")
    return names


def printed(drafts: Sequence[Draft]) -> list[Draft]:
    """Return the draft pipelines that are printed as manifests: those with no refused setting."""
    return [draft for draft in drafts if not draft.has(SettingOutcome.REFUSED)]
