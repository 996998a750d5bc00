"""Strangers who mark their records as ExternalDNS does."""

from tests.simulation.actors import contents
from tests.simulation.actors.stranger import THEIRS, Stranger
from tests.simulation.world.world import World


class ExternalDns:
    """Two deployments, told apart by their owner ids. Each takes any name that it wants."""

    def __init__(self, world: World) -> None:
        self._stranger = Stranger(world)

    def publish(self, owner: str, name: str, type_: str, *, series: int = THEIRS, typed: bool = True) -> None:
        self._stranger.write("put", name, type_, series=series)
        self.mark(owner, name, type_, typed=typed)

    def mark(self, owner: str, name: str, type_: str, *, typed: bool = True) -> None:
        """Write only the marker. An old one has no type in its name, and joins the other TXT values there."""
        action, place = ("put", contents.marker_name(name, type_)) if typed else ("add", name)
        self._stranger.write(action, place, "TXT", value=contents.marker(owner))

    def publish_for(self, namespace: str, owner: str, name: str, type_: str) -> None:
        """Publish a record whose marker names an Ingress of a namespace."""
        self._stranger.write("put", name, type_, series=THEIRS)
        value = f"{contents.marker(owner)},external-dns/resource=ingress/{namespace}/web"
        self._stranger.write("put", contents.marker_name(name, type_), "TXT", value=value)

    def withdraw(self, name: str, type_: str) -> None:
        self._stranger.write("delete", name, type_)
        self._stranger.write("delete", contents.marker_name(name, type_), "TXT")
