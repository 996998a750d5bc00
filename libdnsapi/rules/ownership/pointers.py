"""Which names of a zone point to which of its other names. All names are full and canonical. Pure."""

from collections.abc import Callable, Iterable, Iterator

from libdnsapi.api.domains import is_subdomain
from libdnsapi.dns.name_order import NameOrder
from libdnsapi.dns.targets import Target


class Pointers:
    """An origin is a name with a CNAME, MX, SRV, NS or alias. A search does not grow with the rest of the zone."""

    def __init__(self, domain: str) -> None:
        """Start with a zone in which nothing points anywhere."""
        self._domain = domain
        self._targets_by_origin: dict[str, set[str]] = {}
        self._origins_by_target: dict[str, set[str]] = {}
        self._targets = NameOrder()
        self._empty_targets_by_top: dict[str, list[str]] = {}
        """Earlier results of `list_empty_targets`. A record that waits asks for the same in every plan."""

    def put(self, origin: str, targets: Iterable[Target]) -> None:
        """Replace the targets of all record sets at a name. Call this whenever its record sets have changed."""
        old = self._targets_by_origin.pop(origin, set())
        new = {target.name for target in targets if is_subdomain(target.name, self._domain)}
        if new:
            self._targets_by_origin[origin] = new
        if old != new or origin in self._origins_by_target:
            self._empty_targets_by_top.clear()

        for name in old - new:
            self._origins_by_target[name].remove(origin)
            if not self._origins_by_target[name]:
                del self._origins_by_target[name]
                self._targets.remove(name)
        for name in new - old:
            if name not in self._origins_by_target:
                self._origins_by_target[name] = set()
                self._targets.add(name)
            self._origins_by_target[name].add(origin)

    def list_targets(self, top: str) -> Iterator[str]:
        """Yield the names at or below `top` that something points to, in DNS order."""
        if top in self._origins_by_target:
            yield top
        yield from self._targets.below(top)

    def list_empty_targets(self, top: str, has_records: Callable[[str], bool]) -> list[str]:
        """Return those of `list_targets` that have no records of their own."""
        if top not in self._empty_targets_by_top:
            self._empty_targets_by_top[top] = [name for name in self.list_targets(top) if not has_records(name)]
        return self._empty_targets_by_top[top]

    def list_origins(self, target: str) -> list[str]:
        """Return the names that point to a name, sorted."""
        return sorted(self._origins_by_target.get(target, ()))
