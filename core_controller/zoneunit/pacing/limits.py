"""The thresholds and times by which core delays or reorders work under load."""

from datetime import timedelta

# What counts as many

AT_ONCE = 20
"""Up to this many record sets that change together are neither collected nor in a bulk."""
A_SECOND = 0.5
"""How many further record sets of a Zone may change each second without being in a bulk."""

# New RecordSets

COLLECTING_WINDOW = timedelta(seconds=10)
"""A namespace that creates more than `AT_ONCE` RecordSets in this time has the further ones collected."""
TURN = timedelta(seconds=0.5)
"""How long they are collected."""
SHARED_TURN = timedelta(seconds=1.5)
"""Between turns of different units. These cost more, because the provider cannot put them into one batch."""
LONGEST_COLLECTING = timedelta(seconds=20)
"""The longest that a unit waits for its turn."""

# Passes and their writes

NAMES_A_PASS = 500
"""Names of one pass. The rest follows in the next, after other units had their turn."""
CONCURRENT_WRITES = 8
"""With more, a busy API server takes longer for the ledger writes that edits wait for."""
FEW_WRITES = 4
"""Stages with this few requests have slots of their own, so that a small change never waits behind a bulk."""

# Statuses

IN_PROGRESS_DELAY = timedelta(seconds=2)
"""How long a status waits that only says "in progress". Most often the result replaces it."""
UNTOLD = timedelta(minutes=2)
"""The same in a bulk. It must be longer than the engine's `OVERDUE`, or the status would lack the provider's reason."""
BULK_END = timedelta(seconds=3)
"""A bulk to which nothing was added for this long grows no more."""
LONGEST_RESULT_DELAY = timedelta(minutes=1)
"""The longest that a result waits for the end of a bulk."""
PROGRESS_INTERVAL = timedelta(seconds=15)
"""Between two Events on the progress of a bulk."""
SLOW_WRITE = timedelta(seconds=3)
"""A namespace whose last write took longer, such as one with a webhook that hangs, gets one write at a time."""
BACKFILL_PAUSE = timedelta(seconds=0.2)
"""Between two status writes after an upgrade: 10,000 claims take half an hour, and the API server does not notice."""
