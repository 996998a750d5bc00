"""The date of TSIG and of a zone's signatures. A server refuses a message whose date is wrong by five minutes."""

import time
from collections.abc import Callable
from datetime import datetime
from types import SimpleNamespace

import dns.message

DATE = SimpleNamespace(time=time.time)
"""Stands in for the module `time`."""


def use_date(read_date: Callable[[], datetime]) -> None:
    """Sign and check with this date, and not with the node's. dnspython has no option for that."""
    DATE.time = lambda: read_date().timestamp()
    dns.message.time = DATE  # type: ignore[attr-defined, assignment]  # it only calls time.time()
