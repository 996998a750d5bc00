"""One line in the answer of `kubectl dns check`."""

from dataclasses import dataclass

from kubectl_dns.shared.diagnosis.explanation import ExplanationResult

SHOWN = 5


@dataclass(frozen=True, slots=True)
class Finding:
    """One line of the answer; `page` is a page of the manual, as `manual.page` takes it."""

    id: str
    result: ExplanationResult
    message: str
    page: str = ""
    hint: str = ""
    """A command that shows more."""
