"""Hints for a missing right or a short name."""

import pytest

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.connection.rights import forbid
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.memory_cluster import PUBLIC

CREATE = "create --namespace=team-a --dry-run=client"


@pytest.mark.parametrize(
    ("typed", "forbidden", "last_lines"),
    [
        ("zones -A", ("/zones",), "Name yours with --namespace."),
        ("records -A", ("/recordsets",), "Name yours with --namespace."),
        ("records --namespace=team-a", ("/recordsets",), 'error: it is forbidden: User "me" cannot use resource'),
        (f"{CREATE} a.example.com A 192.0.2.1", ("/zones", "/recordsets"), "Check --namespace and your roles."),
        (f"{CREATE} api2 A 192.0.2.1", (), "full name, such as api2.example.com.\nYou can see example.com."),
    ],
)
def test_an_error_says_what_to_try(
    monkeypatch: pytest.MonkeyPatch, typed: str, forbidden: tuple[str, ...], last_lines: str
) -> None:
    RecordedCluster(monkeypatch, PUBLIC).faults = forbid(*forbidden)

    ended = called(*typed.split())

    assert ended.status == 2
    assert ended.err.endswith(f"{last_lines}\n")
