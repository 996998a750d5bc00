"""A stand-in for core and a provider at one host name, for tests of what the sources do when its type changes."""

from dataclasses import dataclass, field

from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER
from tests.sources_controller.world import Document, World, values_of

ROUNDS = 5
"""More than a change of type needs: create, accept, delete, replace."""


@dataclass
class OneName:
    """Judges and publishes RecordSets. A deleted one keeps its record while its successor cannot be published.

    `refused` are the types, identifiers, Zones and namespaces that a Zone's policy refuses, `blocked` those that
    conflict with somebody else's record at the provider. `gaps` counts the rounds that left the name without records.
    """

    world: World
    refused: set[str] = field(default_factory=set)
    blocked: set[str] = field(default_factory=set)
    gaps: int = 0
    passive: set[str] = field(default_factory=set)
    _published: dict[ObjectKey, tuple[str, list[str]]] = field(default_factory=dict)

    @property
    def answers(self) -> dict[str, list[str]]:
        """The published values by type, followed by the set identifier if there is one."""
        return dict(self._published.values())

    def record_sets(self) -> list[RecordSet]:
        return [RecordSet.model_validate(one) for one in self.world.record_sets()]

    def types(self, *, deleting: bool = False) -> list[str]:
        """Return the types of the RecordSets that stay, or of those that are being deleted."""
        return sorted(one.spec.type.value for one in self.record_sets() if one.metadata.deleting is deleting)

    async def run(self) -> None:
        """Let the sources and the stand-in take turns until they are done."""
        for _ in range(ROUNDS):
            await self.world.settle(1.5)
            had_records = bool(self._published)
            for key in self.world.api.keys(RECORD_SETS):
                self._judge(key)
            for one in self.record_sets():
                if one.metadata.deleting and not self._waits(one):
                    self._published.pop(one.key, None)
                    await self.world.api.merge_patch(RECORD_SETS, one.key, {"metadata": {"finalizers": []}})
            self.gaps += had_records and not self._published

    def _judge(self, key: ObjectKey) -> None:
        (one,) = (found for found in self.record_sets() if found.key == key)
        owners = [other for other in self._rivals(one) if other.metadata.finalizers]
        if one.metadata.deleting:
            return
        if _is_among(one, self.refused):
            self._say(key, Accepted="NotAllowedByZone")
        elif not all(other.metadata.deleting and other.key.namespace == key.namespace for other in owners):
            self._say(key, Accepted="RecordSetConflict")
        elif _is_among(one, self.passive):
            self._say(key, Accepted="Accepted", Programmed="Passive")
        elif _is_among(one, self.blocked) or any(_same_role(one, other) for other in self._serving(one)):
            self._say(key, Accepted="Accepted", Programmed="ProviderConflict")
        else:
            for other in (*owners, *(old for old in self.record_sets() if _same_role(one, old))):
                self._published.pop(other.key, None)
            self._published[key] = (
                f"{one.spec.type} {one.spec.set_identifier or ''}".strip(),
                values_of(one.spec.to_json()),
            )
            self._say(key, Accepted="Accepted", Programmed="Programmed")

    def _waits(self, one: RecordSet) -> bool:
        near = [other for other in self._rivals(one) if other.key.namespace == one.key.namespace]
        near += [other for other in self.record_sets() if _same_role(one, other)]
        has_successor = any(not other.metadata.deleting and not _is_among(other, self.refused) for other in near)
        return one.key in self._published and has_successor

    def _rivals(self, one: RecordSet) -> list[RecordSet]:
        others = (other for other in self.record_sets() if other.key != one.key and other.zone_key == one.zone_key)
        return [other for other in others if _conflict(one, other)]

    def _serving(self, one: RecordSet) -> list[RecordSet]:
        others = (other for other in self.record_sets() if other.key != one.key and not other.metadata.deleting)
        return [other for other in others if other.key in self._published]

    def _say(self, key: ObjectKey, **reasons: str) -> None:
        found: Document | None = self.world.api.read(RECORD_SETS, key)
        assert found is not None
        status = {"conditions": [_condition(type_, reason) for type_, reason in reasons.items()]}
        if found.get("status") != status:
            found["metadata"]["finalizers"] = [RECORDSET_FINALIZER] if "Programmed" in reasons else []
            self.world.api.seed(RECORD_SETS, {**found, "status": status})


def _conflict(one: RecordSet, other: RecordSet) -> bool:
    if one.spec.type is not other.spec.type:
        return "CNAME" in (one.spec.type, other.spec.type)
    identifiers = {one.spec.set_identifier, other.spec.set_identifier}
    return None in identifiers or len(identifiers) == 1 or one.key.namespace != other.key.namespace


def _same_role(one: RecordSet, other: RecordSet) -> bool:
    role, other_role = ((each.spec.options or {}).get("failover") for each in (one, other))
    return one.key != other.key and role is not None and role == other_role


def _is_among(one: RecordSet, some: set[str]) -> bool:
    return bool(some & {one.spec.type.value, one.zone_key.name, one.key.namespace, one.spec.set_identifier})


def _condition(type_: str, reason: str) -> Document:
    said = {"status": str(reason == type_), "reason": reason, "message": f"The cause is {reason}."}
    return {"type": type_, **said, "lastTransitionTime": "2026-01-01T00:00:00Z"}
