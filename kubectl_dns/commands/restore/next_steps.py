"""Names the command with which a restore goes on."""

from kubectl_dns.objects.models import ZoneUnit
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.ledger.restores import is_in_review

MAY_ADOPT = (
    "Some RecordSets find a record that the backup does not prove to be theirs. If the lost cluster wrote all of "
    "these records, finish with --adopt-matching."
)
ADOPTS = (
    "Each RecordSet to compare will own an equal record, even if somebody else wrote it. If one was in conflict "
    "before, leave out --adopt-matching, and give the others spec.adoption."
)


def advise_finish(namespace: str) -> str:
    """Return the step that follows the beginning of a restore. `namespace` is "" for all."""
    return f"Apply today's manifests, then run: {spell_dns('restore', namespace=namespace)}"


def advise_on_ledger(unit: ZoneUnit, namespace: str) -> str:
    """Return restore advice for a Zone whose ledger is in use."""
    if is_in_review(unit):
        return f"Its restore has begun. {advise_finish(namespace)}"
    step = f"Apply today's manifests, then run: {spell_dns('take-over', namespace=namespace)}"
    return f"If it was applied before its ledger, go on without the backup. {step}"
