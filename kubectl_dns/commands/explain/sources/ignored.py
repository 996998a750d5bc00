"""The steps for annotations and properties that have no effect, such as misspelt ones."""

from collections.abc import Iterable

from kubectl_dns.objects.source_kinds import Request
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult, Step
from kubectl_dns.shared.diagnosis.sources.findings import Finding

_REASONS = frozenset(
    {
        "AnnotationNotSupported",
        "AnnotationsDisagree",
        "InvalidHostnameSource",
        "InvalidOption",
        "InvalidTTL",
        "PropertyNotSupported",
    }
)


def list_ignored_settings(requests: Iterable[Request]) -> list[Finding]:
    """Return a warning for each setting that the sources ignore. It stops nothing."""
    steps = []
    for request in requests:
        if request.outcome is None:
            continue
        notes = [(remark.reason, remark.note) for remark in request.remarks]
        for remark in request.outcome.remarks:
            notes.append((remark.reason, request.outcome.describe(remark)))
        for reason, note in notes:
            if reason in _REASONS:
                steps.append(Step("source", ExplanationResult.WARN, f"{request.source.key}: {note}", reason))
    return [Finding(step) for step in dict.fromkeys(steps)]
