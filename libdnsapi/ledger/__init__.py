"""Reads and writes ledgers (ZoneUnits and their slices) for core and for provider controllers. No other code does that.

`lifecycle` has the states of an item, and `transitions` every change between them. These two, `documents` and `edits`
are pure. `objects` and `ledgers` read and write.
"""
