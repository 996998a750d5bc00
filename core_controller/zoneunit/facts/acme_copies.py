"""What a snapshot knows of a wildcard's copy, which is published during an ACME challenge."""

from enum import Enum, auto


class WildcardCopy(Enum):
    """How the content of a wildcard's copy compares with the wildcard's."""

    EQUAL = auto()
    DIFFERENT = auto()
