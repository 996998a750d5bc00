"""The controller of DNS servers takes over a signed child and a follower: the tests of other providers, on a BIND."""

from types import SimpleNamespace

import pytest

from rfc2136_controller import service
from tests.golden.related_checks import (  # noqa: F401 — the tests and their fixture
    LEADER,
    PARENT,
    SECURE,
    take_over,
    test_a_grant_lists_a_deletion_until_its_record_and_the_copies_go,
    test_nothing_is_sent_and_only_new_fields_are_written_also_by_the_next_comparison,
    test_stored_copies_follow_an_edit_and_an_override_does_not,
)
from tests.golden.scenes import related_scenes


@pytest.fixture
def sites(monkeypatch: pytest.MonkeyPatch) -> tuple[str, ...]:
    """The server has the recorded signatures, which expire. So the controller judges them at the time of the record."""
    recorded_at = related_scenes(SECURE)["rfc2136"].recorded_at
    monkeypatch.setattr(service, "DATE", SimpleNamespace(time=recorded_at.timestamp))
    return (PARENT, LEADER, "rfc2136")
