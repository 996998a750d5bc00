"""Indexes the record sets of one name, so that no member of a routing group has to read all the others. Pure."""

from collections import defaultdict
from collections.abc import Iterable

from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.record_sets import Seen


class NameRecords:
    """What the provider has at one name."""

    def __init__(self, seen: Seen, items: Iterable[Item]) -> None:
        """Index the record sets. `items` are all items of the name."""
        self._seen = seen
        self.types = frozenset(record_set.key.type for record_set in seen)
        self.unwanted_types = self.types - {item.type for item in items}
        """The types that the provider has, and no item."""
        self._places = defaultdict[str, list[int]](list)
        for place, record_set in enumerate(seen):
            # One that dnsapi cannot manage concerns every member, like one without a set identifier.
            identifier = "" if record_set.foreign else record_set.key.set_identifier
            self._places[identifier].append(place)

    def has_other_type(self, type_: str) -> bool:
        """Return True if the name has a record set of another type than this."""
        return not self.types <= {type_}

    def without_other_members(self, identifier: str) -> Seen:
        """Return the record sets that concern the member with this set identifier, in their order."""
        places = sorted(self._places[""] + self._places[identifier])
        return tuple(self._seen[place] for place in places)
