"""The deletion of a Zone's own namespace takes only young records without a confirmation, unless the zone goes too."""

from collections.abc import Iterator, Sequence
from math import inf

from tests.simulation.judge.objects import Claim, Objects
from tests.simulation.judge.sizes import DAY
from tests.simulation.judge.writes import Finding, KeyWrite
from tests.simulation.world.records import Key

ZONE_NAMESPACE = "dns"


class ZoneNamespaceJudge:
    """No late cache is an excuse: the namespace was deleted before its RecordSets were."""

    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._created_at = dict[Key, float]()

    def findings(self, parts: Sequence[KeyWrite], *, class_deletes: bool) -> Iterator[Finding]:
        """`parts` are those of one write."""
        for part in parts:
            if part.added and not part.removed:
                self._created_at[part.key] = self._objects.now
            if class_deletes or not part.is_unconfirmed_deletion:
                continue
            if all(self._needs_confirmation(claim) for claim in part.owners):
                yield "Every deletion was asked for", f"{part.key} went with the Zone's namespace, and is not young"

    def _needs_confirmation(self, claim: Claim) -> bool:
        namespace_deleted_at = self._objects.terminating.get(ZONE_NAMESPACE, inf)
        if claim.namespace != ZONE_NAMESPACE or claim.deleted_at <= namespace_deleted_at:
            return False
        if claim.is_challenge or claim.may_pass_the_hold:
            return False
        created_at = self._created_at.get(claim.key, -inf)
        return created_at < claim.deleted_at - DAY or self._was_unmanaged(claim, created_at)

    def _was_unmanaged(self, claim: Claim, since: float) -> bool:
        """Return True if the record was retained after this time, well before the claim came to adopt it."""
        objects = self._objects
        retained = (old for old in objects.former if old.key == claim.key and old.may_be_retained and old.went_as_owner)
        return any(since < old.gone_at and objects.noticed(old.gone_at, claim.real_since) for old in retained)
