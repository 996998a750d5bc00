"""Changes of a plan, and conflicts among them that a single dry run cannot find."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from kubectl_dns import claims
from kubectl_dns.claims import ClaimedRecord, Document, ZoneKey
from kubectl_dns.plans.manifests import Key
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from libdnsapi.dns.exclusions import cloudflare_excludes, dns_excludes

DELETIONS_AT_ONCE = 100
"""From here on the provider controller may hold deletions of one Zone, with its default settings."""


class PlannedAction(StrEnum):
    """What a manifest does."""

    CREATE = "create"
    CHANGE = "change"
    DELETE = "delete"
    NONE = "none"


class PlanVerdict(StrEnum):
    """Whether the change would be accepted."""

    ACCEPTED = "accepted"
    REFUSED = "refused"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class PlannedChange:
    """What becomes of one object; `before` and `after` are its specs."""

    action: PlannedAction
    key: Key
    before: Document | None = None
    after: Document | None = None
    verdict: PlanVerdict = PlanVerdict.ACCEPTED
    notes: tuple[str, ...] = ()

    @property
    def place(self) -> tuple[ZoneKey, str, str] | None:
        """Zone, name and type of a RecordSet: only one may have them."""
        spec = self.after or self.before
        if self.key[0] != "RecordSet" or spec is None:
            return None
        return claims.zone_of(claim(self.key, spec)), str(spec.get("name", "")), str(spec.get("type", ""))

    def refused(self, note: str) -> "PlannedChange":
        """Return it with the reason of a refusal in front."""
        return replace(self, verdict=PlanVerdict.REFUSED, notes=(note, *self.notes))


def claim(key: Key, spec: Document) -> Document:
    """Return an object with this key and spec."""
    return {"metadata": {"namespace": key[1], "name": key[2]}, "spec": spec}


def record(change: PlannedChange, domains: Mapping[ZoneKey, str]) -> tuple[ClaimedRecord | None, ClaimedRecord | None]:
    """Return a RecordSet's record before and after."""
    before, after = (spec and claims.record(claim(change.key, spec), domains) for spec in (change.before, change.after))
    return before or None, after or None


def together(changes: Sequence[PlannedChange]) -> list[PlannedChange]:
    """Judge all changes together: names that two manifests want, and names that move to another namespace."""
    leaving = {change.place: change for change in changes if change.action is PlannedAction.DELETE}
    taken: dict[tuple[ZoneKey, str], list[PlannedChange]] = {}
    result = []
    for change in changes:
        judged, place = change, change.place
        if place is not None and change.action is not PlannedAction.DELETE:
            beside = taken.setdefault(place[:2], [])
            if rival := next((one for one in beside if _excludes(one, change)), None):
                judged = change.refused(f"RecordSet {'/'.join(rival.key[1:])} in these manifests already has this name")
            beside.append(change)
            if change.action is PlannedAction.CREATE and place in leaving and judged is change:
                judged = _moved(change, leaving[place])
        result.append(judged)
    return result


def _excludes(one: PlannedChange, other: PlannedChange) -> bool:
    """Whether two record sets of one name cannot both be: the same type, or a pair that the provider refuses."""
    assert one.place is not None  # noqa: S101 — only RecordSets come here
    assert other.place is not None  # noqa: S101
    provider = (other.after or {}).get("provider")
    at_cloudflare = isinstance(provider, Mapping) and provider.get("name") == CLOUDFLARE_PROVIDER
    excludes = cloudflare_excludes if at_cloudflare else dns_excludes
    return one.place[2] == other.place[2] or excludes(one.place[2], other.place[2])


def _moved(change: PlannedChange, before: PlannedChange) -> PlannedChange:
    """Return a creation that waits only for a deletion of the same plan; in one namespace it follows without a gap."""
    if change.key[1] == before.key[1]:
        return replace(change, verdict=PlanVerdict.ACCEPTED, notes=())
    note = f"The name moves here from {'/'.join(before.key[1:])}. DNS has no answer in between: use kubectl dns move"
    return replace(change, verdict=PlanVerdict.ACCEPTED, notes=(note,))


def guarded(changes: Iterable[PlannedChange]) -> Iterator[str]:
    """Yield a sentence for each Zone that loses unusually many record sets."""
    counts: dict[ZoneKey, int] = {}
    for change in changes:
        if change.action is PlannedAction.DELETE and change.place is not None:
            counts[change.place[0]] = counts.get(change.place[0], 0) + 1
    for zone, number in counts.items():
        if number > DELETIONS_AT_ONCE:
            yield f"{number} deletions in Zone {'/'.join(zone)}: its owner may have to confirm them."
