"""Gives each flag and variable its line in the report, and keeps the flags that have an effect. Pure."""

from collections.abc import Mapping

from kubectl_dns.commands.migrate.external_dns import flags
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.flags import Given
from kubectl_dns.commands.migrate.external_dns.installation import missing_variables, unresolved
from kubectl_dns.commands.migrate.external_dns.notes import Option, SettingOutcome, setting
from kubectl_dns.commands.migrate.external_dns.table.clouds import OTHER_NAMES
from kubectl_dns.commands.migrate.external_dns.table.lookup import FLAGS, VARIABLES, row_of
from kubectl_dns.commands.migrate.external_dns.table.rows import Row, Takes
from libdnsapi.api.provider_table import PIPELINE_PROVIDERS


def sort(draft: Draft) -> dict[str, Given]:
    """Classify ExternalDNS's flags and variables in the draft. Return all flags, also those without effect."""
    found, notes = flags.read(draft.installation, draft.request.flags)
    draft.notes += [*draft.installation.notes, *notes]
    for name, given in found.items():
        outcome, text = _verdict(name, given, found)
        draft.note(outcome, given.subject, text, *(_options(name, given) if outcome is SettingOutcome.REFUSED else ()))
        if outcome is SettingOutcome.REFUSED:
            draft.refused.add(name)
        if outcome is SettingOutcome.TRANSLATED:
            draft.flags[name] = given
    for variable in draft.installation.variables:
        if flags.flag_of(variable, draft.installation) is None:
            outcome, text = _variable_verdict(variable, draft, found)
            draft.note(outcome, variable, text)
    draft.given = found
    _recall_markers(draft)
    return found


def _options(name: str, given: Given) -> tuple[Option, ...]:
    row = row_of(name)
    if row.takes is not Takes.MANY and len(given.values) > 1:
        return (setting(name),)
    if _problem(name, given, row):
        return missing_variables("\n".join(given.values)) or (setting(name),)
    return (setting(name, row.instead),) if row.instead else ()


def _recall_markers(draft: Draft) -> None:
    """Note that `takeOver` will find no markers if `--set` overrode an unsupported registry or TXT encryption."""
    written, _ = flags.read(draft.installation, {})
    for name in ("registry", "txt-encrypt-enabled"):
        if (
            name in written.keys() - draft.refused
            and _verdict(name, written[name], written)[0] is SettingOutcome.REFUSED
        ):
            words = "finds no markers, so it takes nothing over. For equal records, replace it by `adoption: Matching`"
            draft.note(SettingOutcome.NARROWER, "spec.takeOver", words)


def _verdict(name: str, given: Given, found: Mapping[str, Given]) -> tuple[SettingOutcome, str]:
    row = row_of(name)
    if row.outcome is SettingOutcome.NOT_NEEDED or (name not in FLAGS and given.values):
        return row.outcome, row.words
    if not _applies(row, found):
        return SettingOutcome.NOT_NEEDED, "no effect with this provider and these sources"
    if set(given.values) <= set(row.idle or (("false",) if row.takes is Takes.NOTHING else ())):
        return SettingOutcome.NOT_NEEDED, "dnsapi does this by default" if row.idle else "switched off or empty"
    if problem := _problem(name, given, row):
        return SettingOutcome.REFUSED, problem
    return row.outcome, row.words


def _problem(name: str, given: Given, row: Row) -> str:
    if row.is_secret or row.outcome in {SettingOutcome.UNSUPPORTED, SettingOutcome.WIDER}:
        return ""
    if problem := unresolved("\n".join(given.values)):
        return problem
    if name != "fqdn-template" and any("{{" in value for value in given.values):
        return f"the value is a template. Render the file, or add --set {name}=VALUE"
    if row.takes is Takes.NOTHING and not set(given.values) <= {"true", "false"}:
        return "is a boolean flag, but its value is neither true nor false"
    if row.takes is not Takes.MANY and len(given.values) > 1:
        return f"has several values, which ExternalDNS does not accept. Add --set {name}=VALUE"
    return ""


def _applies(row: Row, found: Mapping[str, Given]) -> bool:
    provider, sources = (found[name].values if name in found else () for name in ("provider", "source"))
    types = (OTHER_NAMES.get(name, name) for name in provider)
    first_types = [PIPELINE_PROVIDERS[type_].pipeline_type for type_ in types if type_ in PIPELINE_PROVIDERS]
    kinds = (kind.strip() for source in sources for kind in source.split(","))
    return not row.only or row.only in first_types or any(kind.startswith(row.only) for kind in kinds)


def _variable_verdict(variable: str, draft: Draft, found: Mapping[str, Given]) -> tuple[SettingOutcome, str]:
    row = VARIABLES.get(variable.upper() if variable.lower().endswith("_proxy") else variable)
    if row is not None and not draft.installation.variables[variable]:
        return SettingOutcome.NOT_NEEDED, "it is empty"
    if row is not None and _applies(row, found):
        return row.outcome, row.words
    if variable in draft.installation.referenced:
        return SettingOutcome.NOT_NEEDED, "it only fills in other settings"
    if row is not None:
        return SettingOutcome.NOT_NEEDED, "no effect with this provider and these sources"
    return SettingOutcome.UNSUPPORTED, "not known here, and not copied"
