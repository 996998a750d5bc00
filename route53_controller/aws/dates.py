"""Has the SDK sign with another date than the node's. AWS refuses a signature whose date is wrong by some minutes."""

from collections.abc import Callable
from datetime import datetime

from botocore import auth


def use_date(read_date: Callable[[], datetime]) -> None:
    """Have the SDK sign with this date. It has no option for that. It still renews credentials by the node's date."""
    auth.get_current_datetime = lambda: read_date().replace(tzinfo=None)
