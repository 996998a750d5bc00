"""The thresholds and times by which the engine delays or reorders work under load.

`_zone.plan.sending.pacing` has the decisions. A provider's rate limits, and the waits after failures, are settings.
"""

from datetime import timedelta

# What counts as many

SMALL = 20
"""Up to this number, the changing record sets of a namespace are a small change. More in one zone are a bulk."""
FLOOD = 100
"""A namespace with more changing record sets floods its zone. The others do not wait for its turn in the budget."""
FEW = 2 * FLOOD
"""A zone with at most this many waiting changes goes before other zones in the account's budget. An edit is two."""

# Batches

A_CHANGE = timedelta(seconds=0.1)
"""After a batch, the next one is collected this long for each waiting change."""
COLLECTING = timedelta(seconds=5)
"""The longest that a batch is collected."""
COLLECTING_EDITS = timedelta(seconds=1.5)
"""The longest collection time if the batch has an edit. It is shorter, because DNS is outdated until then."""
COLLECTING_END = timedelta(seconds=1)
"""Collecting ends if nothing new has come for this long."""
COLLECTED_END = timedelta(seconds=0.2)
"""Like `COLLECTING_END`, for what core has collected already: edits, and bulks of new records."""
COLLECTING_TOKENS = timedelta(minutes=4)
"""For this long after a batch, changes of only ACME tokens are collected, because renewals come in bursts."""
COLLECTING_TOKENS_END = timedelta(seconds=2)
"""A batch of only ACME tokens is sent if no change has arrived for this long."""
COLLECTING_COPIES = timedelta(minutes=2)
"""How long a wildcard's copy waits for the other copies of its host. It outlasts a restart of their controller."""
COLLECTING_SHIFT = timedelta(seconds=2)
"""How long a change that moves traffic waits for those of other members. One apply writes its objects one by one."""
BETWEEN_EDITS = timedelta(seconds=2)
"""A pending change is replaced after this time at the earliest, so that a flapping source cannot use up the budget."""
IMMINENT = timedelta(seconds=0.5)
"""If a small change gets the budget within this time, no other work is done before it."""
LONGEST_HOLD = timedelta(seconds=2)
"""The longest that statuses and polling wait for a small change. Other zones may keep taking the budget."""
BACKLOG = 2
"""How many overdue polls a zone makes before it sends its next batch.

An edit waits for these polls only if at least this many changes are pending.
"""
CHANGES_PER_READ = 4
"""A zone with late polls makes one read before its next batch, plus one per this many unverified changes."""

# Results of a flood, where changes are complete at once

FLOOD_END = timedelta(seconds=3)
"""A flood's batches are verified when none has followed for this long. Core delays a bulk's statuses as long."""
LONGEST_UNVERIFIED = timedelta(seconds=30)
"""The longest that a batch waits for that. It must be shorter than `OVERDUE`."""
VERIFIED_TOGETHER = 500
"""How many of these names one round verifies, so that an edit waits no longer for it than for a large batch."""
AFTER_OTHER_WORK = timedelta(seconds=0.2)
"""How long a due batch waits while the zone has a change to send, or other results to write."""

# Statuses and Events

PENDING_QUIET = timedelta(seconds=3)
"""A change is reported in slices only if it has been pending for this long."""
OVERDUE = timedelta(seconds=90)
"""Like PENDING_QUIET, for the record sets of a bulk. It must be shorter than core's `UNTOLD`."""
CONCURRENT_WRITES = 8
"""How many slices are written at the same time. Each write takes tens of milliseconds, and many may be needed."""
PROGRESS_WINDOW = timedelta(seconds=10)
"""In this time, a namespace gets at most `SMALL` Events on progress with one reason, from all zones together."""
HOLD_NOTICE_DELAY = timedelta(seconds=5)
"""How long the set of held deletions must stay the same before the owner is told how to confirm it."""
