"""A tool that brings the RecordSets of a repository to the cluster, as Argo CD, Flux and Helm do."""

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from tests.simulation.actors import contents
from tests.simulation.actors.tenants import Tenants
from tests.simulation.world.world import World

Manifest = tuple[str, str, int]
"""DNS name, type and the series of its values."""


class GitOps:
    """A commit changes nothing in the cluster until the next sync."""

    def __init__(self, world: World, tenants: Tenants) -> None:
        self._world, self._tenants = world, tenants
        self._commits: list[dict[str, Manifest]] = [{}]
        self._applied: set[str] = set()

    def commit(self, changes: dict[str, Manifest | None]) -> None:
        """Add, change and remove the manifests of these RecordSets."""
        self._commits.append({claim: each for claim, each in (self._commits[-1] | changes).items() if each})

    def revert(self) -> None:
        self._commits.append(self._commits[-2:][0])

    def sync(self, *, prunes_first: bool = False, force: bool = False, pause: float = 0) -> None:
        """Apply and prune, with `pause` seconds between the two. `force` replaces what cannot be edited."""
        wanted = self._commits[-1]
        surplus, self._applied = sorted(self._applied - wanted.keys()), set(wanted)
        if prunes_first:
            self._tenants.delete(*surplus)
            self._world.wait(pause)
        for claim, manifest in wanted.items():
            self._apply(claim, manifest, force=force)
        if not prunes_first:
            self._world.wait(pause)
            self._tenants.delete(*surplus)

    def uninstall(self) -> None:
        """Delete all that was applied. The next sync installs it again."""
        self._tenants.delete(*sorted(self._applied))
        self._applied = set()

    def _apply(self, claim: str, manifest: Manifest, *, force: bool) -> None:
        """An object that terminates takes the edit, and goes all the same."""
        world, key, (name, type_, series) = self._world, ObjectKey(*claim.split("/")), manifest
        spec = self._tenants.spec(name, type_, contents.body(type_, 300, contents.values(type_, series, 1)))
        found = world.api.read(RECORD_SETS, key)
        if found is None:
            self._tenants.put(key, spec)
        elif (found["spec"]["name"], found["spec"]["type"]) == (spec["name"], type_):
            world.patch(RECORD_SETS, key, {"spec": spec})
        elif force:
            self._tenants.delete(claim)
            self._tenants.put_when_gone(key, spec)
