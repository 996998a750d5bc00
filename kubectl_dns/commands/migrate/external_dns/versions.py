"""Flags and defaults whose meaning depends on the version of ExternalDNS. Pure."""

from dataclasses import replace

from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.flags import Given
from kubectl_dns.commands.migrate.external_dns.installation import Version, version_of
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome

TAG = "IMAGE_TAG"
_LISTS = ("domain-filter", "exclude-domains")
_INCLUDE = "regex-domain-filter"
_EXCLUDE = "regex-domain-exclusion"
_ADVICE = f"Add --var {TAG}=TAG with the version that runs"


def adjust(draft: Draft) -> None:
    """Drop the flags that this version ignored, and add its defaults. Without a version, use the narrower meaning."""
    version = draft.installation.version or version_of(f":{draft.request.variable(TAG)}")
    _expressions(draft, version)
    _record_types(draft, version)
    _traefik(draft, version)
    _default_targets(draft, version)
    if "service" in draft.spec.get("sources", ()):
        _nodes(draft, version)
    if version and version < (0, 13, 5) and draft.given["managed-record-types"].is_default:
        _default(draft, "managed-record-types", ("A", "CNAME"), "v0.13.5")


def _expressions(draft: Draft, version: Version) -> None:
    """Drop the domain filters that this version of ExternalDNS ignores when a regular expression is set.

    Before v0.21, the excluding expression needed the including one to be set, and then decided alone.
    """
    has_include, has_exclude = (bool(draft.get_value(flag)) or flag in draft.refused for flag in (_INCLUDE, _EXCLUDE))
    if has_include or (has_exclude and version >= (0, 21)):
        for flag in _LISTS:
            _drop(draft, flag, SettingOutcome.NOT_NEEDED, "ExternalDNS ignores it when a regular expression is set")
    if has_exclude and not version:
        words = f"ExternalDNS v0.21 changed its meaning. The pipeline gets only names that pass in both. {_ADVICE}"
        draft.revise(_EXCLUDE, SettingOutcome.NARROWER, words)
    elif has_exclude and version < (0, 21):
        flag, when = (_INCLUDE, f"beside --{_EXCLUDE}") if has_include else (_EXCLUDE, f"without --{_INCLUDE}")
        _drop(draft, flag, SettingOutcome.REMARK, f"is left out: before v0.21, ExternalDNS ignored it {when}")


def _record_types(draft: Draft, version: Version) -> None:
    """Split the types at commas, and take any case. Up to v0.24, such values matched no type."""
    risks = {"managed-record-types": SettingOutcome.WIDER, "exclude-record-types": SettingOutcome.NARROWER}
    for flag, risk in risks.items():
        written = draft.get_values(flag)
        parts = [part.strip().upper() for part in ",".join(written).split(",")]
        types = list(dict.fromkeys(filter(None, parts)))
        if types == written or not types:
            continue

        is_from_user = flag in draft.request.flags
        if version and version < (0, 25) and not is_from_user:
            words = "are ignored, as by ExternalDNS up to v0.24. To use them, write the flag with --set"
            draft.note(SettingOutcome.REMARK, f"lists and lower case in --{flag}", words)
            continue
        draft.flags[flag] = replace(draft.flags[flag], values=tuple(types))
        if not version and not is_from_user:
            words = f"are translated, but ExternalDNS up to v0.24 ignored them. {_ADVICE}"
            draft.note(risk, f"lists and lower case in --{flag}", words)


def _traefik(draft: Draft, version: Version) -> None:
    flag = "traefik-enable-legacy"
    opposite = draft.given.get("traefik-disable-legacy")
    if "traefik-proxy" not in draft.spec.get("sources", ()) or flag in draft.given:
        return
    if version >= (0, 19) or (opposite and "true" in opposite.values):
        return
    if version:
        _default(draft, flag, ("true",), "v0.19")
    else:
        draft.note(
            SettingOutcome.NARROWER,
            "traefik.containo.us",
            f"is not read, but ExternalDNS read it before v0.19. {_ADVICE}",
        )


def _default_targets(draft: Draft, version: Version) -> None:
    """Before v0.18, default targets replaced those of all objects."""
    flag = "force-default-targets"
    if "default-targets" not in {*draft.flags, *draft.refused}:
        _drop(draft, flag, SettingOutcome.NOT_NEEDED, "no effect without --default-targets")
    elif flag not in draft.given and not version:
        words = f"are published, but before v0.18 ExternalDNS replaced them by --default-targets. {_ADVICE}"
        draft.note(SettingOutcome.WIDER, "the objects' own addresses", words)
    elif flag not in draft.given and version < (0, 18):
        _default(draft, flag, ("true",), "v0.18")


def _nodes(draft: Draft, version: Version) -> None:
    """Set the defaults with which older versions of ExternalDNS published node addresses for Services.

    Those versions applied these flags only to the source `node`.
    """
    if not version:
        words = f"are translated as of v0.21. Older versions published more addresses of nodes. {_ADVICE}"
        draft.note(SettingOutcome.REMARK, "NodePort Services", words)
    if version and version < (0, 21):
        _default(draft, "exclude-unschedulable", ("false",), "v0.21")
    if (0, 13, 5) <= version < (0, 19):
        _default(draft, "expose-internal-ipv6", ("true",), "v0.19")


def _drop(draft: Draft, flag: str, outcome: SettingOutcome, words: str) -> None:
    if flag in draft.flags:
        draft.revise(flag, outcome, words)
        del draft.flags[flag]


def _default(draft: Draft, flag: str, values: tuple[str, ...], until: str) -> None:
    if flag in draft.request.flags:
        return
    draft.flags[flag] = Given(values, draft.given[flag].subject if flag in draft.given else f"--{flag} (default)")
    draft.revise(flag, SettingOutcome.TRANSLATED, f"{', '.join(values)}, as in ExternalDNS before {until}")
