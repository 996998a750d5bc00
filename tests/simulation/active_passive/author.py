"""Stories in which a cluster is lost and rebuilt from Git, up to three times, and old clusters return."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace

from tests.simulation.active_passive.actors import FORGER
from tests.simulation.active_passive.publications import SETTLED
from tests.simulation.actors.stranger import THEIRS
from tests.simulation.authors.author import ROUTES, Author
from tests.simulation.story import Step, step

NAMES = ("www", "api", "mail", "shop")
HAND_MADE = "blog"
TEAMS = ("team-a", "team-a", "team-b")
TYPES = ("A", "A", "A", "AAAA", "CNAME", "TXT")
PAUSES = (0, 0.1, 0.5, 2, 15, 40, 70)


@dataclass(frozen=True)
class Manifest:
    """A RecordSet in Git."""

    namespace: str
    name: str
    type: str
    series: int = 1
    size: int = 1

    @property
    def claim(self) -> str:
        return f"{self.namespace}/{self.name}-{self.type.lower()}"

    def apply(self) -> Step:
        return step("tenants.create", self.namespace, self.name, self.type, series=self.series, size=self.size)


class RebuildsAuthor(Author):
    """Keeps Git in its head. A second Zone has one record, and may come into Git while a cluster is lost."""

    PROVIDERS = ("route53", "cloudflare", "google", "azure", "rfc2136")

    def __init__(self, seed: int) -> None:
        super().__init__(seed)
        one = self.one
        self._git: list[Manifest] = []
        self._number = 1
        self._lost: list[int] = []
        self._has_second_zone = False
        self._cluster_name = one(*["lab"] * 19, "")
        self.options = {
            "zones": one(1, 1, 1, 2),
            "nameless": not self._cluster_name,
            "protected": one(False, False, True),
            "creates_zones": one(False, False, False, True),
        }

    def steps(self, *_: object) -> Iterator[Step]:
        yield from self._first_cluster()
        for _ in range(self.one(1, 1, 2, 2, 3)):
            yield from self._lose_cluster()
            yield from self._rebuild()
            yield from self._live(self.one(0, 1, 2))
            if self._lost and self.one(False, True):
                yield from self._return()

    def _first_cluster(self) -> Iterator[Step]:
        """Some get `Automatic` later, or only when they return. Until they have the field, a team can forge a page."""
        one = self.one
        activation = one(*["Automatic"] * 5, "Manual", "", "")
        yield step("owner.apply", activation)
        for _ in range(one(2, 3, 5)):
            yield from self._add_manifest()
        yield step("time.wait", 30)
        yield step("stranger.write", "put", HAND_MADE, "A")
        if not activation:
            yield step("forger.forge_page", HAND_MADE, number=one(0, 0, 7))
            yield step("time.wait", 30)
            if one(False, True):
                yield step("tenants.abandon", f"{FORGER}/page")
        if activation != "Automatic" and one(False, True, True):
            activation = "Automatic"
            yield step("owner.apply")
        if activation == "Automatic" and one(False, True):
            yield from self._add_second_zone()
        yield step("time.wait", one(30, SETTLED + 40, SETTLED + 40))
        yield from self._live(one(0, 1, 2))

    def _lose_cluster(self) -> Iterator[Step]:
        """Some are lost in the middle of a change, and some still run when their successor starts."""
        one = self.one
        if one(False, True):
            yield step("time.wait", SETTLED + 40)
        way = one("at rest", "at rest", "in a request", "in a request", "never")
        if way == "in a request":
            yield from self._change()
            yield step("clusters.lose_at", one(*ROUTES), after=one(False, True), skip=one(0, 0, 1, 2))
        elif way == "at rest":
            yield step("clusters.lose")
        if way != "never":
            self._lost.append(self._number)
        for _ in range(one(0, 0, 1, 2)):
            yield self._strangers_write()
        if self._random.random() < 0.05:
            yield step("roles.delete_record")

    def _rebuild(self) -> Iterator[Step]:
        one = self.one
        self._number += 1
        oddity = one(*[""] * 12, "another name", "backup", "late field", "paused", "lost early", "lost early")
        yield step("clusters.build", "copy" if oddity == "another name" else self._cluster_name)
        if oddity == "backup":
            yield step("clusters.load_backup", with_status=one(False, True))
        yield from self._some_faults()
        if oddity == "late field":
            yield step("owner.apply", "Manual")
            yield step("time.wait", one(0.1, 15))
        yield step("owner.apply")
        if oddity == "paused":
            yield step("owner.pause")
        if self._has_second_zone or one(False, True):
            yield from self._add_second_zone()

        late = []
        for manifest in self._change_git():
            if one(False, False, False, True):
                late.append(manifest)
            else:
                yield manifest.apply()
        if oddity == "lost early":
            yield step("clusters.lose_at", one("write", "engine"), after=one(False, True), skip=one(0, 1, 2, 3))
            self._lost.append(self._number)
            yield from self._rebuild()
            return
        yield step("time.wait", one(*PAUSES))
        if oddity == "paused":
            yield step("owner.resume")
        yield from self._apply_late(late)

    def _apply_late(self, manifests: list[Manifest]) -> Iterator[Step]:
        """Some never come, but stay in Git for the next cluster."""
        for manifest in manifests:
            if self.one(False, True):
                yield step("time.wait", self.one(*PAUSES, SETTLED))
                yield manifest.apply()

    def _change_git(self) -> list[Manifest]:
        """Return what the new cluster gets, in this order. The first may ask for a record that was never theirs."""
        one = self.one
        series = one(0, 1, 1)
        changed = []
        for manifest in self._git:
            new = replace(manifest, series=(manifest.series + series - 1) % 3 + 1)
            changed.append(one(*[new] * 5, replace(new, type=one("A", "CNAME", "CNAME", "AAAA"))))
        self._git = changed
        intruders = []
        if self._git and one(False, False, True):
            victim = one(*self._git)
            intruders.append(replace(victim, namespace="team-c", type=one(victim.type, victim.type, "CNAME")))
        if one(False, True):
            intruders.append(Manifest(one(FORGER, *TEAMS), HAND_MADE, one("A", "A", "CNAME", "AAAA"), one(1, THEIRS)))
        return intruders + changed

    def _return(self) -> Iterator[Step]:
        """Git reaches an old cluster before its controllers run, or a moment after."""
        one = self.one
        number = one(*self._lost)
        self._lost.remove(number)
        yield step("clusters.use", number)
        is_up_first = one(False, False, True)
        if is_up_first:
            yield step("clusters.bring_back")
        yield step("owner.apply")
        if self._has_second_zone:
            yield from self._add_second_zone()
        for manifest in self._random.sample(self._git, min(2, len(self._git))):
            yield one(step("tenants.delete", manifest.claim), step("tenants.edit", manifest.claim, series=5))
        yield from self._some_faults()
        if self._has_second_zone and one(False, True):
            yield step("provider.hang", one(3, 20))
        yield step("clusters.bring_back")
        yield step("time.wait", one(15, 70))
        if self._random.random() < 0.15:
            yield step("owner.activate", takes_over=one(False, True))
            yield step("time.wait", one(*PAUSES))
        if one(False, True):
            yield step("clusters.lose")
        yield step("clusters.use", self._number)

    def _add_second_zone(self) -> Iterator[Step]:
        if self.options["zones"] > 1:
            self._has_second_zone = True
            yield step("clusters.use", zone="org")
            yield step("owner.apply")
            yield step("tenants.create", "team-a", "docs", "A", series=self.one(1, 2))
            yield step("clusters.use")

    def _live(self, scenes: int) -> Iterator[Step]:
        for _ in range(scenes):
            yield from self._some_faults()
            yield from self._change()
            yield step("time.wait", self.one(*PAUSES))

    def _some_faults(self) -> Iterator[Step]:
        for _ in range(self.one(0, 1, 1, 2)):
            yield self.one(*self._faults)()

    def _change(self) -> Iterator[Step]:
        one = self.one
        kind = one(*["add", "edit", "edit", "delete", "retain", "stranger"] * 3, "pause", "page", "restore", "manual")
        if kind == "add" or not self._git:
            yield from self._add_manifest()
            return
        manifest = one(*self._git)
        if kind == "edit":
            self._git[self._git.index(manifest)] = manifest = replace(manifest, series=one(1, 2, 3), size=one(1, 2))
            yield step("tenants.edit", manifest.claim, series=manifest.series, size=manifest.size)
        elif kind in {"delete", "retain"}:
            # If Git still has it, the next cluster asks for a record that its predecessor has given up.
            if one(False, True):
                self._git.remove(manifest)
            yield step("tenants.delete" if kind == "delete" else "tenants.abandon", manifest.claim)
        elif kind == "stranger":
            yield self._strangers_write()
        elif kind == "page":
            yield step("forger.damage_page", one("put", "add", "delete"))
        elif kind == "restore":
            yield step("owner.restore")
        else:
            yield step("tenants.edit", manifest.claim, series=4)
            yield step("time.wait", one(1, 30))
            yield step("owner.pause") if kind == "pause" else step("owner.apply", "Manual")
            yield step("time.wait", 90)
            yield step("owner.resume") if kind == "pause" else step("owner.apply")

    def _add_manifest(self) -> Iterator[Step]:
        one = self.one
        name = one(*NAMES)
        namespace = next((other.namespace for other in self._git if other.name == name), one(*TEAMS))
        manifest = Manifest(namespace, name, one(*TYPES), one(1, 2), one(1, 1, 2))
        if all(other.claim != manifest.claim for other in self._git):
            self._git.append(manifest)
            yield manifest.apply()

    def _strangers_write(self) -> Step:
        one = self.one
        near = one(*self._git, Manifest("", one(*NAMES), "A"))
        action, type_ = one("put", "put", "add", "edit", "delete"), one(near.type, near.type, near.type, one(*TYPES))
        return step("stranger.write", action, near.name, type_, series=one(THEIRS, THEIRS, THEIRS, 1))

    def _all_faults(self) -> list[Callable[[], Step]]:
        """None of the five providers answers with empty lists."""
        return [fault for fault in super()._all_faults() if fault().action != "provider.list_nothing"]
