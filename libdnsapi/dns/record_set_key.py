"""The identity of a record set among those of one owner name."""

from typing import NamedTuple

from libdnsapi.dns.exclusions import dns_excludes


class RecordSetKey(NamedTuple):
    """Two record sets of one name are the same if their keys are equal. Without routing, the identifier is empty."""

    type: str
    set_identifier: str = ""

    def conflicts_with(self, other: RecordSetKey) -> bool:
        """Return True if record sets with these two keys cannot both exist at one name.

        Record sets of one type need an identifier each, and different ones. A CNAME excludes other types; a provider
        may have other rules for that, so ask it if you can.
        """
        if self.type == other.type:
            return self == other or not self.set_identifier or not other.set_identifier
        return self.cname_excludes(other)

    def cname_excludes(self, other: RecordSetKey) -> bool:
        """Return whether the types differ and one of them is CNAME. Set identifiers do not matter."""
        return self.type != other.type and dns_excludes(self.type, other.type)
