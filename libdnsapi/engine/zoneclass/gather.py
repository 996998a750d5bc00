"""Reads a class's snapshot: the class, its Provider, its parameters and its identity."""

from collections.abc import Callable
from dataclasses import dataclass

from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES, ZoneClass
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.contract.targets import Target
from libdnsapi.dns.problems import Problem
from libdnsapi.engine.adapter import ZonePolicy
from libdnsapi.engine.cluster.parameters import ClassParameters
from libdnsapi.engine.cluster.scope import Unserved
from libdnsapi.engine.zoneclass.snapshot import ClassSnapshot
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.store import Lister

ClassRule = Callable[[ZonePolicy], Verdict | None]
"""A provider's own check of a class, in addition to schema and rules. Returns None if there is no objection. Pure."""


def no_rule(_: ZonePolicy) -> None:
    """Accept every class."""


@dataclass(frozen=True, slots=True)
class ClassGatherer:
    """Builds a ZoneClass's snapshot from caches. It calls only a conversion webhook, if the parameters need one."""

    zone_classes: Lister[ZoneClass]
    providers: Lister[Provider]
    identities: Lister[Identity]
    identity_kind: str
    parameters: ClassParameters
    clock: Clock
    controller_name: str
    rule: ClassRule
    unserved: Unserved

    async def snapshot(self, key: ObjectKey) -> ClassSnapshot | None:
        """Return everything that a decision about this class needs.

        None if the class is gone or belongs to another controller.
        """
        zone_class = self.zone_classes.get(key)
        if zone_class is None or zone_class.spec.controller_name != self.controller_name:
            return None
        provider = self.providers.get(ObjectKey("", zone_class.spec.provider.name))
        parameters = await self.parameters.read(zone_class, provider)
        identity = self.identities.get(zone_class.identity_key)
        return ClassSnapshot(
            zone_class=zone_class,
            now=self.clock.now(),
            parameters=parameters,
            identity=identity,
            identity_kind=self.identity_kind,
            rule_problems=self._rule_problems(zone_class, provider),
            refusal=self.rule(parameters) if isinstance(parameters, ZonePolicy) else None,
            unserved=self.unserved(identity),
        )

    def _rule_problems(self, zone_class: ZoneClass, provider: Provider | None) -> tuple[Problem, ...]:
        version = None if provider is None else self.parameters.version(provider, zone_class.spec.provider.version)
        if version is None:
            return ()
        document: JsonObject = {
            **zone_class.to_json(),
            "apiVersion": ZONE_CLASSES.api_version,
            "kind": ZONE_CLASSES.kind,
        }
        return version.rule_problems(Target.ZONE_CLASS, document)
