"""Names the command with which a restore goes on."""

from collections.abc import Iterator

from kubectl_dns.objects import ledgers
from kubectl_dns.objects.claims import Document

FINISH = "Apply today's manifests, then run: kubectl dns restore"
MAY_ADOPT = (
    "Some RecordSets find a record that the backup does not prove to be theirs. If the lost cluster wrote all of "
    "these records, finish with --adopt-matching."
)
ADOPTS = (
    "Each RecordSet to compare will own an equal record, even if somebody else wrote it. If one was in conflict "
    "before, leave out --adopt-matching, and give the others spec.adoption."
)


def with_ledger(unit: Document) -> Iterator[str]:
    """Yield restore advice for a Zone whose ledger is in use."""
    if ledgers.is_in_review(unit):
        yield f"  Its restore has begun. {FINISH}"
    else:
        yield f"  If it was applied before its ledger, go on without the backup. {FINISH}"
