"""The steps that some stories have in addition: a move from ExternalDNS, and attempts to take a record that way."""

from collections.abc import Iterator
from random import Random

from tests.simulation.actors.contents import NAMES, NAMESPACES, OWNERS, TYPES
from tests.simulation.actors.stranger import THEIRS
from tests.simulation.judge.objects import Objects
from tests.simulation.story import Step, step


def opening(random: Random) -> Iterator[Step]:
    """Fill the zone with marked and unmarked records."""
    one = random.choice
    yield step("time.wait", 5)
    is_wide = one((False, True, True, True))
    yield step("owner.allow_adoption", allowed=True) if is_wide else step("migrations.permit", OWNERS[0])
    for name in NAMES:
        yield step("external_dns.publish", one(OWNERS), name, one(("A", *TYPES)), series=one((1, THEIRS)))
        yield step("stranger.write", "put", name, one(TYPES), series=one((1, THEIRS)))


def draw(random: Random, objects: Objects, name: str, type_: str) -> Step:
    """Return a step about a record. If the name is that of a marker, it is about the marked record."""
    one, owner = random.choice, random.choice(OWNERS)
    marked_type, _, name = name.rpartition("-")
    type_ = one((*[marked_type.upper() or type_] * 2, one(TYPES)))
    name = one((name, name, one(NAMES)))
    claim = f"{one(NAMESPACES)}/{name}-{type_.lower()}{one(('', '', '-b'))}"
    adoption = {"owner": one(("", owner, owner)), "overwrite": random.random() < 0.8, "preview": random.random() < 0.35}
    previews = [str(each) for each in objects.claims.values() if each.is_preview]
    is_permitted = objects.permissions[-1][1].everything
    permitted_owners = () if owner in objects.permissions[-1][1].marker_owners else (owner,)
    weighted = (
        (10, step("tenants.take_over", claim, **adoption, series=one((1, 2, THEIRS)), size=one((1, 1, 2)))),
        (5 * bool(previews), step("tenants.end_preview", one(previews or [claim]))),
        (3, step("tenants.forge_marker", one(NAMESPACES), name, type_, owner)),
        (5, step("external_dns.publish", owner, name, type_, series=one((1, THEIRS)), typed=random.random() < 0.75)),
        (2, step("external_dns.mark", owner, name, type_)),
        (1, step("external_dns.withdraw", name, type_)),
        (1 if is_permitted else 2, step("owner.allow_adoption", allowed=not is_permitted)),
        (0 if is_permitted else 2, step("migrations.permit", *permitted_owners)),
        (2, step("owner.remove_markers", one((owner, owner, None)))),
    )
    weights, steps = zip(*weighted, strict=True)
    return random.choices(steps, weights)[0]
