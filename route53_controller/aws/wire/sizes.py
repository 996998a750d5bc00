"""The size of a record set in a change batch.

Source: developer guide, "Quotas". A request has at most 1,000 ResourceRecord elements (an alias counts as one) and
32,000 characters of values. A record set has at most 400 values, and a value 4,000 characters (API
reference, "ResourceRecord").
"""

from libdnsapi.provider import RecordSet

MAX_ELEMENTS = 1000
MAX_CHARACTERS = 32_000
MAX_VALUES = 400
MAX_VALUE_CHARACTERS = 4000
MAX_OWN_CHARACTERS = 15_000
"""The limit for one of our record sets. Its deletion and its creation then fit into the same batch."""


def elements(record_set: RecordSet) -> int:
    """Return the number of ResourceRecord elements in the record set."""
    return max(1, len(record_set.values))


def characters(record_set: RecordSet) -> int:
    """Return the number of characters in a record set's values."""
    return sum(map(len, record_set.values))


def fits(batch_elements: int, batch_characters: int) -> bool:
    """Return True if a batch can have this number of ResourceRecord elements and characters."""
    return batch_elements <= MAX_ELEMENTS and batch_characters <= MAX_CHARACTERS


def size_problem(record_set: RecordSet) -> str | None:
    """Return why a record set is too large to be managed, or None."""
    if len(record_set.values) > MAX_VALUES:
        return f"{len(record_set.values)} values; a Route 53 record set has at most {MAX_VALUES}"
    if (longest := max(map(len, record_set.values), default=0)) > MAX_VALUE_CHARACTERS:
        return f"a value takes {longest} characters as Route 53 writes it; at most {MAX_VALUE_CHARACTERS} are allowed"
    if characters(record_set) > MAX_OWN_CHARACTERS:
        return (
            f"its values take {characters(record_set)} characters; the limit is {MAX_OWN_CHARACTERS}, so that a "
            "change fits into one batch"
        )
    return None
