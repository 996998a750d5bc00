"""Stand-ins for admission. Each returns the warnings about a write, or raises RequestError to refuse it."""

from collections.abc import Callable

from kubectl_dns.client.admission import ABSENT
from tests.kubectl_dns.connection.requests import refuse
from tests.kubectl_dns.connection.writes import Write

Admit = Callable[[Write], tuple[str, ...]]


def admit_all(_: Write) -> tuple[str, ...]:
    """There is no webhook, so commands apply its rules themselves."""
    return ()


def warn_of_probe(write: Write) -> tuple[str, ...]:
    """A webhook that admits everything. It warns only about the RecordSet with which commands look for it."""
    return ("Its Zone does not exist.",) if _is_probe(write) else ()


def refuse_probe(write: Write) -> tuple[str, ...]:
    """A webhook that admits everything but the RecordSet with which commands look for it."""
    if _is_probe(write):
        raise refuse(422, "no such provider")
    return ()


def _is_probe(write: Write) -> bool:
    return write.new is not None and write.new.get("spec", {}).get("provider") == ABSENT
