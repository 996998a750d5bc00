"""Delays a ledger's reconcile after a start until the Secrets of its identity have been listed."""

from collections.abc import Mapping
from dataclasses import dataclass

from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.cluster.secrets import CredentialSecret
from libdnsapi.engine.identity.gather import PATIENCE
from libdnsapi.engine.identity.reconciler import WAIT
from libdnsapi.engine.zone.gather.stores import Stores
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.informer import Informer
from libdnsapi.runtime.reconciler import Reconciler, Result


@dataclass(frozen=True, slots=True)
class AfterSecrets:
    """Delays a zone's reconcile until Secrets are cached, so that a healthy Zone stays Programmed at startup."""

    units: Reconciler[ObjectKey]
    stores: Stores
    secrets: Mapping[str, Informer[CredentialSecret]]
    clock: Clock
    started_at: float
    """On the monotonic clock."""

    async def reconcile(self, key: ObjectKey) -> Result:
        """Reconcile the ZoneUnit, or requeue it while Secrets are still being listed after startup."""
        if self.clock.monotonic() - self.started_at < PATIENCE.total_seconds() and self._lacks_list(key):
            return Result(requeue_after=WAIT)
        return await self.units.reconcile(key)

    def _lacks_list(self, key: ObjectKey) -> bool:
        unit = self.stores.units.get(key)
        zone_class = None if unit is None else self.stores.classes.get(unit.spec.zone.zone_class_ref.key)
        identity = None if zone_class is None else self.stores.identities.get(zone_class.identity_key)
        if identity is None or not identity.secret_name:
            return False
        informer = self.secrets.get(identity.metadata.namespace)
        return informer is not None and not informer.synced.is_set()
