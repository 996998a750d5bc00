"""Follows Zones and namespaces, and queues the ZoneGrants that a change affects."""

from collections.abc import Callable, Mapping

from core_controller.grants.plan import Offer, grant_name, offer_of
from libdnsapi.api.dns._zonegrant import ZoneGrantSpec
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import Namespace, ObjectKey
from libdnsapi.runtime.store import Change


class WantedGrants:
    """The grants that should exist. It stores the few facts that it needs, so that no change parses a whole cache."""

    def __init__(self, enqueue: Callable[[ObjectKey], None]) -> None:
        """Start without Zones and namespaces."""
        self._enqueue = enqueue
        self._offers: dict[str, Offer] = {}
        """The offers by the name of their grants."""
        self._labels: dict[str, Mapping[str, str]] = {}
        """The labels of each namespace that is not being deleted."""

    def get(self, key: ObjectKey) -> ZoneGrantSpec | None:
        """Return the spec that a grant should have, or None if it should not exist."""
        return _grant(self._offers.get(key.name), key.namespace, self._labels.get(key.namespace))

    def zone(self, change: Change[Zone]) -> None:
        """Remember a changed Zone's rules for other namespaces, and queue the ZoneGrants that change."""
        name = grant_name(change.key)
        old, new = self._offers.pop(name, None), offer_of(change.new)
        if new is not None:
            self._offers[name] = new
        if old != new:
            for namespace, labels in self._labels.items():
                if _grant(old, namespace, labels) != _grant(new, namespace, labels):
                    self._enqueue(ObjectKey(namespace, name))

    def namespace(self, change: Change[Namespace]) -> None:
        """Remember a changed namespace's labels, and queue the ZoneGrants that change."""
        namespace = change.key.name
        old = self._labels.pop(namespace, None)
        new = None if change.new is None or change.new.metadata.deleting else change.new.metadata.labels
        if new is not None:
            self._labels[namespace] = new
        if old != new:
            for name, offer in self._offers.items():
                if offer.to(namespace, old) != offer.to(namespace, new):
                    self._enqueue(ObjectKey(namespace, name))


def _grant(offer: Offer | None, namespace: str, labels: Mapping[str, str] | None) -> ZoneGrantSpec | None:
    return None if offer is None else offer.to(namespace, labels)
