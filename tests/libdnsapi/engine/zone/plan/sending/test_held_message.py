"""The message about held deletions."""

from datetime import UTC, datetime

import pytest

from libdnsapi.api.dns.fields.notices import HeldDeletions
from libdnsapi.engine.zone.model.outcomes import held_message


@pytest.mark.parametrize("protected", [False, True])
@pytest.mark.parametrize(
    ("count", "held", "gone"), [(1, "1 deletion is held", "1 other was"), (2, "2 deletions are held", "2 others were")]
)
def test_the_words_agree_with_the_numbers(count: int, held: str, gone: str, protected: bool) -> None:
    hold = HeldDeletions(count=count, since=datetime(2026, 1, 1, tzinfo=UTC), token=str(count), already_deleted=count)
    said = held_message(hold, protected=protected, other_active=None)

    assert (held in said, gone in said, "unusually many" in said) == (True, True, not protected)
    assert "protected" not in said  # the hold outlasts the protection
