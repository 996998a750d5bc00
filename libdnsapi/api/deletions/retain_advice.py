"""The sentences that name the way to keep records. Advice to delete a Zone or its RecordSets ends with one of them."""

ZONE_RECIPE = "docs/how-to/zones.md#delete-a-zone-and-keep-all-its-records"

KEEP_ZONE_RECORDS = f"Deleting a RecordSet deletes its record. To keep the records, follow {ZONE_RECIPE}."

CORRECT_ZONE = "if this Zone was never accepted, delete it and apply the corrected one"
CORRECT_RECORD_SET = "if this RecordSet was never published, delete it and apply the corrected one"
"""How to correct a mistake in a new object. The condition is in words, because a rule of `spec` cannot see `status`."""

REPLACE_ZONE = (
    f"{CORRECT_ZONE}. Otherwise create another Zone. To delete this one and keep its records, follow {ZONE_RECIPE}"
)
"""The advice when an immutable field of a Zone changes."""
REPLACE_RECORD_SET = (
    f"{CORRECT_RECORD_SET}. Otherwise create another object and delete this one, which deletes its record"
)
"""The advice when the name, the type or the set identifier of a RecordSet changes."""

LEDGER_TAKES_ZONE = "That also deletes the provider's zone, unless the ZoneClass has zoneDeletionPolicy: Retain."
"""Follows the advice to delete a ZoneUnit that has no Zone."""
