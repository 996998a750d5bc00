"""The thresholds and times by which core delays or reorders work under load."""

from datetime import timedelta

# What counts as many

AT_ONCE = 20
"""Up to this many record sets that change together are neither collected nor in a bulk."""
FLOOD = 100
"""Up to this many edits that come together overtake other work, so that a team's failover does not wait for it."""
A_SECOND = 0.5
"""How many further record sets of a Zone may change each second without being in a bulk."""
IN_ALL_ZONES = 2 * AT_ONCE
"""Like `AT_ONCE`, for the bulks of a namespace in all Zones. One Zone alone cannot use it up."""
A_SECOND_IN_ALL_ZONES = 2 * A_SECOND
"""Like `A_SECOND`, for a namespace in all Zones."""

# Edits

EDITS_END = timedelta(seconds=0.15)
"""How often collected edits are checked. Those of a unit are passed on if none was added in between."""
LONGEST_EDIT_DELAY = timedelta(seconds=2)
"""If a namespace edits more than `AT_ONCE` names in this time, its further edits are collected, at most this long."""
SLOWED_EDITS = timedelta(seconds=10)
"""Core keeps collecting edits while more than `AT_ONCE` arrive in this time, to spare a busy API server."""

# New and deleted RecordSets

COLLECTING_WINDOW = timedelta(seconds=10)
"""If a namespace creates more than `AT_ONCE` RecordSets in this time, its further ones are collected."""
TURN = timedelta(seconds=0.5)
"""How long new RecordSets are collected before they are passed on."""
ONE_OBJECT = 100
"""After so many names in a row, a turn waits for as many again, which fill one large slice or four small ones.

Smaller turns would save nothing: each costs a batch at the provider, and three writes of the ZoneUnit.
"""
A_NAME = timedelta(seconds=0.125)
"""How long it waits for each name that it has. A slower stream is not held up."""
LONG_TURN = timedelta(seconds=5)
"""The longest that it waits for them."""
LONG_SERIES = 1000
"""After so many new or deleted RecordSets in a row, a turn waits for `FULL_TURN` names while more arrive quickly.

Some costs of a turn grow with the zone: an adoption reads most of it, and the guard stores all held deletions again.
"""
FULL_TURN = 400
"""It is below `NAMES_A_PASS`, so that the names that arrive until the next look fit into the same pass."""
SHARED_TURN = timedelta(seconds=2)
"""The time between turns of different units. Each costs a batch, about four ledger writes and one of the history."""
COLLECTING_END = timedelta(seconds=1.5)
"""If a namespace has created nothing for this long, no unit waits for its turn any longer."""
LONGEST_COLLECTING = timedelta(seconds=20)
"""The longest that a unit waits for its turn."""
DUE_SOON = 2 * LONGEST_COLLECTING
"""No deletion is collected from this time before a protected Zone's first waiting deletion is due."""

# Passes and their writes

NAMES_A_PASS = 500
"""The maximum number of names in one pass. The rest follows after other units had their turn."""
CONCURRENT_WRITES = 8
"""The maximum number of parallel writes. More would slow down the ledger writes that edits wait for."""
FINALIZERS_IN_A_ROW = 2 * CONCURRENT_WRITES
"""After so many finalizers, a pass ends early if a single change of its unit waits."""
FEW_WRITES = 4
"""Stages with at most this many requests use separate slots, so that a small change never waits behind a bulk."""

# Statuses

IN_PROGRESS_DELAY = timedelta(seconds=4)
"""The delay of a status that only says "in progress". Usually the result replaces it before it is written.

It must exceed the engine's `PENDING_QUIET`. Otherwise the provider's reason would cost a slow change a second write.
"""
UNTOLD = timedelta(minutes=2)
"""The delay of an "in progress" status during a bulk change.

It must exceed the engine's `OVERDUE`, so that the status has the provider's reason.
"""
BULK_END = timedelta(seconds=3)
"""A bulk has stopped growing if nothing was added for this long."""
LONGEST_RESULT_DELAY = timedelta(minutes=1)
"""The longest that a result waits for the end of a bulk."""
PROGRESS_INTERVAL = timedelta(seconds=15)
"""The time between two Events about the progress of a bulk."""
BACKFILL_PAUSE = timedelta(seconds=0.2)
"""The pause between two status writes after an upgrade. 10,000 claims then take half an hour and cause little load."""
