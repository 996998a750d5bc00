"""What a cluster may lose when its zone becomes shared."""

from math import inf

from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.objects import REACTION, Objects
from tests.simulation.judge.ownership import Ownership, content


def disown_unknown_contents(objects: Objects, ownership: Ownership) -> None:
    """A mark from before the tag has no digest. After a restart, a record with an unsent edit is unknown to us."""
    zone = ownership.zone
    if zone.shared_at == inf:
        return
    for claim in objects.claims.values():
        ours = ownership.ours_at(claim.key)
        written_at = ownership.last_written_at.get(claim.key, -inf)
        if (
            not zone.is_shared(written_at)
            and not objects.network.worked(min(zone.shared_at, max(written_at, 0)) - REACTION, objects.now)
            and claim in ownership.owners[claim.key]
            and not claim.has_digest
            and content(ours) != claim.contents[-1]
            and Excuse.MARK_WITHOUT_DIGEST.covers(ours)
        ):
            ownership.ours -= {record.id for record in ours}
