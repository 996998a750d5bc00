"""The sentences that name the way to keep records. Advice to delete a Zone or its RecordSets ends with one of them."""

ZONE_RECIPE = "docs/how-to/zones.md#delete-a-zone-and-keep-all-its-records"

KEEP_ZONE_RECORDS = f"Deleting a RecordSet deletes its record. To keep the records, follow {ZONE_RECIPE}."

REPLACE_ZONE = f"create another Zone. To delete this one and keep its records, follow {ZONE_RECIPE}"
"""The advice when an immutable field of a Zone changes."""
REPLACE_RECORD_SET = "create another object and delete this one, which deletes its record"
"""The advice when the name, the type or the set identifier of a RecordSet changes."""

LEDGER_TAKES_ZONE = "That also deletes the provider's zone, unless the ZoneClass has zoneDeletionPolicy: Retain."
"""Follows the advice to delete a ZoneUnit that has no Zone."""
