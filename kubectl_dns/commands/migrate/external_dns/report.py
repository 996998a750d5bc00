"""The report on standard error: the outcome for each setting, the rights, the chart values and the next steps. Pure."""

import re
from collections.abc import Iterator, Sequence

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import Note, SettingOutcome
from kubectl_dns.shared.accounts import rebuilds
from kubectl_dns.terminal import manual, yaml_output
from kubectl_dns.terminal.commands import spell_dns, spell_helm, spell_kubectl
from kubectl_dns.terminal.steps import Step, indented, numbered, wrapped

PAGE = "docs/reference/external-dns.md"
_STOPS = {
    "DaemonSet": ("delete", "daemonset"),
    "CronJob": ("delete", "cronjob"),
    "Deployment": ("scale", "--replicas=0", "deployment"),
    "StatefulSet": ("scale", "--replicas=0", "statefulset"),
}


def lines(drafts: Sequence[Draft], values: Document, unchecked: Sequence[str]) -> Iterator[str]:
    """Yield the report. What needs attention is repeated at the end, where a terminal shows it."""
    for draft in drafts:
        yield from _section(draft)
    if printed := [draft for draft in drafts if not draft.has(SettingOutcome.REFUSED)]:
        yield from ("Values for the chart dnsapi:", *indented(yaml_output.text(values).splitlines(), 4), "")
        yield "Next steps:"
        yield from numbered(_steps(printed))
        yield ""
    for text in unchecked:
        yield from wrapped(f"{text}.", "")
    for draft in drafts:
        yield from _summary(draft)


def _summary(draft: Draft) -> Iterator[str]:
    if draft.has(SettingOutcome.REFUSED):
        causes = _subjects(draft, SettingOutcome.REFUSED)
        yield f"error: no pipeline for {draft.installation.title}: see {causes} above."
        return
    for outcome, word in ((SettingOutcome.NARROWER, "less"), (SettingOutcome.WIDER, "more")):
        if causes := _subjects(draft, outcome):
            yield f"WARNING: {draft.name} could publish {word} than ExternalDNS: see {causes} above."


def _subjects(draft: Draft, outcome: SettingOutcome) -> str:
    return ", ".join(dict.fromkeys(note.subject for note in draft.notes if note.outcome is outcome))


def _advice(note: Note, draft: Draft) -> str:
    """Return a report line's text. With several deployments, limit the options that it suggests to this one."""
    if any(option.is_shared for option in note.options):
        return note.text
    return re.sub(r"--(?:set|var|witness|zone) (?=\S+[=/])", lambda option: option[0] + draft.scope, note.text)


def _section(draft: Draft) -> Iterator[str]:
    is_refused = draft.has(SettingOutcome.REFUSED)
    result = "no pipeline" if is_refused else f"ClusterDNSProvider {draft.name}"
    yield from (f"{draft.installation.kind} {draft.installation.title}: {result}", "")
    for outcome in SettingOutcome:
        subjects: dict[str, list[str]] = {}
        for note in (note for note in draft.notes if note.outcome is outcome):
            subjects.setdefault(_advice(note, draft), []).append(note.subject)
        if subjects:
            yield "Can be translated:" if is_refused and outcome is SettingOutcome.TRANSLATED else f"{outcome.value}:"
            for text, names in subjects.items():
                yield from wrapped(f"{', '.join(names)}: {text}", "  - ")
            yield ""
    if draft.rights and not is_refused:
        yield "Rights that the credentials need:"
        for step in draft.rights:
            yield from step.shown("  - ")
        yield ""


def _chart_step(drafts: Sequence[Draft]) -> Step:
    file = drafts[0].request.values_file
    chart = manual.name_chart()
    command = ["upgrade", "--install", "dnsapi", *chart, "--namespace", drafts[0].release_namespace]
    command += ["--reset-then-reuse-values", "--values", file or "FILE"]
    text = f"Set the values{'' if file else ' (--values-file FILE writes them)'}. Helm replaces lists as a whole. "
    # The name is no part of the values' file, because nobody would replace a placeholder there.
    if any(draft.needs_cluster_name for draft in drafts):
        command += ["--set-string", "global.clusterName=NAME"]
        text += f"{rebuilds.CHOOSE_NAME}. "
    text += f"If you installed dnsapi from another chart than {chart[0]}, name that chart instead:"
    return Step(text, (spell_helm(*command),))


def _steps(drafts: Sequence[Draft]) -> Iterator[Step]:
    if any(draft.rights for draft in drafts):
        yield Step("Grant the rights above.")
    yield _chart_step(drafts)
    yield from (step for draft in drafts for step in draft.steps)
    yield Step("Apply this command's output with kubectl apply. It is a preview, and changes nothing at the provider.")
    yield Step("See what the switch would change:", tuple(spell_dns("migrate status", draft.name) for draft in drafts))
    found = [draft.installation for draft in drafts]
    stops = tuple(
        spell_kubectl(*_STOPS[installation.kind], installation.name, *installation.in_namespace)
        for installation in found
    )
    yield Step("Stop ExternalDNS, also in Helm or GitOps, and wait until its pod is gone:", stops)
    patch = "--type", "merge", "--patch", '{"spec":{"preview":null}}', "--field-manager=dnsapi"
    yield Step(
        f"Switch. To finish or go back, see {manual.page('how-to/migrate.md')}:",
        tuple(spell_kubectl("patch", "clusterdnsprovider", draft.name, *patch) for draft in drafts),
    )
