"""The report on markers is renewed after a complete list of the zone, and kept in between."""

import pytest


@pytest.fixture
def plans_are_those_made_from_all_names() -> None:
    """Replace the check of the folders above. A plan from all names renews the report, so it differs on purpose."""
