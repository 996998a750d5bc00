"""The order in which a work queue hands out its waiting keys."""

from collections import OrderedDict
from collections.abc import Callable, Collection, Hashable, Iterable

PREFERRED_IN_A_ROW = 7
"""After so many preferred keys in a row, another key gets its turn, so that none waits forever."""
FLOOD = 100
"""A namespace with more waiting keys floods the queue."""


class _Preference:
    """Chooses between a preferred sort of keys and the others."""

    def __init__(self) -> None:
        self._in_a_row = 0

    def takes_preferred(self, *, has_preferred: bool, has_others: bool) -> bool:
        """Return True if the next key is a preferred one, and count it."""
        if has_preferred and has_others and self._in_a_row < PREFERRED_IN_A_ROW:
            self._in_a_row += 1
            return True
        self._in_a_row = 0
        return not has_others


class Line[K: Hashable]:
    """Keys in the order of their arrival. Urgent ones are preferred."""

    def __init__(self) -> None:
        """Start empty."""
        self._urgent: OrderedDict[K, None] = OrderedDict()
        self._others: OrderedDict[K, None] = OrderedDict()
        self._preference = _Preference()

    def __len__(self) -> int:
        """Return how many keys wait."""
        return len(self._urgent) + len(self._others)

    def __contains__(self, key: K) -> bool:
        """Return True if a key waits."""
        return key in self._urgent or key in self._others

    def put(self, key: K, *, urgent: bool) -> None:
        """Add a key at the end, or make a waiting key urgent."""
        if urgent:
            self._others.pop(key, None)
            self._urgent[key] = None
        else:
            self._others[key] = None

    def move_to_front(self, key: K) -> None:
        """Put a waiting key before the others that are not urgent."""
        if key in self._others:
            self._others.move_to_end(key, last=False)

    def hand_over(self, keys: Iterable[K], line: Line[K]) -> None:
        """Move these waiting keys to the end of another line."""
        for key in keys:
            is_urgent = key in self._urgent
            del (self._urgent if is_urgent else self._others)[key]
            line.put(key, urgent=is_urgent)

    def take(self) -> K:
        """Remove and return the next key."""
        is_urgent = self._preference.takes_preferred(has_preferred=bool(self._urgent), has_others=bool(self._others))
        key, _ = (self._urgent if is_urgent else self._others).popitem(last=False)
        return key


class FairLine[K: Hashable](Line[K]):
    """A line in which no namespace waits behind the flood of another.

    A namespace that floods gets a line of its own, until that is empty. Such lines take turns with each other. The
    shared line is preferred, and keeps the order in which the keys of different namespaces have come.
    """

    def __init__(self, namespace_of: Callable[[K], str]) -> None:
        """Start empty."""
        super().__init__()
        self._namespace_of = namespace_of
        self._shared: dict[str, dict[K, None]] = {}
        """The keys in the shared line, by namespace."""
        self._floods: OrderedDict[str, Line[K]] = OrderedDict()
        """The first one has the next turn."""
        self._flood_keys = 0
        self._shared_first = _Preference()

    @property
    def flooding(self) -> Collection[str]:
        """The namespaces whose keys are overtaken by those of others."""
        return self._floods.keys()

    def __len__(self) -> int:
        """Return how many keys wait in all lines."""
        return super().__len__() + self._flood_keys

    def __contains__(self, key: K) -> bool:
        """Return True if a key waits in any line."""
        return super().__contains__(key) or key in self._floods.get(self._namespace_of(key), ())

    def put(self, key: K, *, urgent: bool) -> None:
        """Add a key. In a flood, an urgent key only overtakes the keys of its own namespace."""
        namespace = self._namespace_of(key)
        flood = self._floods.get(namespace)
        if flood is not None:
            if key not in flood:
                self._flood_keys += 1
            flood.put(key, urgent=urgent)
            return

        super().put(key, urgent=urgent)
        keys = self._shared.setdefault(namespace, {})
        keys[key] = None
        if len(keys) > FLOOD:
            self._floods[namespace] = Line()
            self.hand_over(self._shared.pop(namespace), self._floods[namespace])
            self._flood_keys += len(keys)

    def take(self) -> K:
        """Remove and return the next key."""
        if self._shared_first.takes_preferred(has_preferred=bool(self._shared), has_others=bool(self._floods)):
            return self._take_shared()
        return self._take_from_flood()

    def _take_shared(self) -> K:
        key = super().take()
        namespace = self._namespace_of(key)
        del self._shared[namespace][key]
        if not self._shared[namespace]:
            del self._shared[namespace]
        return key

    def _take_from_flood(self) -> K:
        namespace, flood = self._floods.popitem(last=False)
        key = flood.take()
        self._flood_keys -= 1
        if flood:
            self._floods[namespace] = flood
        return key
