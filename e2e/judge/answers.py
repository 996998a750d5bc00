"""The truth: whether the resolver gives a client what an object asks for. It knows no rule of dnsapi."""

from functools import cache, partial

from e2e.followers.internet import lookup
from e2e.followers.resolvers import Resolver
from e2e.judge.world import Asker


class Answers:
    """What a resolver answers at one time. It follows CNAMEs, and the name servers follow aliases."""

    def __init__(self, resolver: Resolver) -> None:
        """Empty the resolver's cache, because records have their usual TTLs."""
        resolver.restart()
        self.look_up = cache(partial(lookup, resolver.port))

    def gives(self, asker: Asker, host: str) -> bool:
        """Return True if one of an object's names has what the object asks for."""
        values = self.look_up(host, asker.type)
        if asker.type == "TXT":
            return f'"{asker.target}"' in values
        if not asker.target:
            return bool(values)  # without an address of its own, any will do
        if asker.weight == 0:
            return bool(values) and asker.target not in values  # the other members get all clients
        if asker.has_host_target:
            addresses = self.look_up(asker.target, "A")
            return bool(addresses) and set(addresses) <= set(values)
        return asker.target in values

    def meets(self, asker: Asker) -> bool:
        """Return True if all names of an object have what it asks for."""
        return all(self.gives(asker, host) for host in asker.wanted_hosts)
