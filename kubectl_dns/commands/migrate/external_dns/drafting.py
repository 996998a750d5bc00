"""Translates all installations of one call. Pure."""

from collections import Counter
from collections.abc import Sequence

from kubectl_dns.commands.migrate.external_dns import controller_settings, sharing, zones
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.installation import Installation
from kubectl_dns.commands.migrate.external_dns.notes import Fate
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
    drafts = [
        Draft(one, request.of(one.name, one.title), request.name or name, home, release)
        for one, name in zip(found, _names(found), strict=True)
    ]
    for draft in drafts:
        draft.scope = f"{draft.installation.title}:" if len(drafts) > 1 else ""
        translate(draft)
        for flag in request.of().flags if draft.scope else ():
            words = f"changes every deployment of this call. For this one alone, write --set {flag}=VALUE"
            draft.note(Fate.REMARK, f"--set {flag}", words)
    controller_settings.refuse_differences(drafts)
    return _with_zones(drafts, request, installed)


def _with_zones(drafts: Sequence[Draft], request: Request, installed: Target) -> list[Draft]:
    """Choose the Zones of each draft pipeline. Return the drafts in the order in which they must be applied."""
    for draft in (one for one in drafts if one.has(Fate.REFUSED) and one.is_read and one.lacks_only_options):
        if not (draft.refused & zones.FILTERS or draft.request.zones or request.create_zones):
            zones.refuse_second_zones(draft, installed)
    earlier: list[Draft] = []
    for draft in sorted(printed(drafts), key=sharing.narrowness):
        if draft.request.zones:
            zones.use_named(draft, installed)
        elif not request.create_zones:
            sharing.share(draft, printed(earlier))
            if "zones" not in draft.spec:
                zones.refuse_second_zones(draft, installed)
        earlier.append(draft)
    controller_settings.keep_principals(printed(earlier))
    return [*earlier, *(one for one in drafts if not any(one is other for other in earlier))]


def _check_scopes(found: Sequence[Installation], request: Request) -> None:
    hint = f"Name one of these: {', '.join(one.title for one in found)}"
    if len(found) > 1 and (request.name or request.of().zones):
        raise CommandError("--name and --zone are for one installation", hint)
    if any(sum(scope in {one.name, one.title} for one in found) != 1 for scope in request.scopes):
        raise CommandError("the text before an option's colon must name exactly one deployment", hint)


def _names(found: Sequence[Installation]) -> list[str]:
    """Return a different name for each pipeline."""
    counts = Counter(one.name for one in found)
    names = [one.name if counts[one.name] == 1 else one.title.replace("/", "-") for one in found]
    if twice := [name for name, count in Counter(names).items() if count > 1]:
        raise CommandError(f"several installations have the name {twice[0]}", "Translate each alone, with --name.")
    return names


def printed(drafts: Sequence[Draft]) -> list[Draft]:
    """Return the draft pipelines that are printed as manifests: those with no refused setting."""
    return [one for one in drafts if not one.has(Fate.REFUSED)]
