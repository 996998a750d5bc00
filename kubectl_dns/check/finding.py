"""One line in the answer of `kubectl dns check`."""

from dataclasses import dataclass

from kubectl_dns.explain.explanation import ExplanationResult


@dataclass(frozen=True, slots=True)
class Finding:
    """One line of the answer; `page` is a runbook or another page of the documentation."""

    id: str
    result: ExplanationResult
    message: str
    page: str = ""
    hint: str = ""
    """A command that shows more."""
