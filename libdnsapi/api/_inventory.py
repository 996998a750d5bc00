"""The names by which a Zone asks for the list of its unmanaged records, and by which its pages are found."""

LIST_UNMANAGED_ANNOTATION = "dns.appthrust.io/list-unmanaged"
"""On a Zone: "true" has its unmanaged records stored in ZoneInventories."""
INVENTORY_LABEL = "dns.appthrust.io/inventory-of"
"""On a ZoneInventory: the name of its Zone, or its hash if the name is too long for a label."""
