"""Decides what becomes of a record whose RecordSet is deleted, and when.

`deleted_claims.py` decides while the deleted RecordSet exists. Once its item has a delay, `delayed_items.py` and
`due.py` decide, and `handovers.py` if another namespace wants the name. The reconciler knows only `schedule.py`.

`docs/develop/records.md` lists each reason for which a deletion waits, with the function that decides.
"""
