"""Keeps a name published that moves to a namespace whose flood is overtaken by the others."""

from dataclasses import dataclass

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.runtime.lines import FairLine
from libdnsapi.runtime.store import Store
from libdnsapi.sources.objects.endpoints import HostKey, SourceKey
from sources_controller.records.reconciler import BY_HOST


@dataclass(frozen=True, slots=True)
class Overtaking:
    """The lines of the objects and host names that wait for their turn."""

    objects: FairLine[SourceKey]
    hosts: FairLine[HostKey]
    record_sets: Store[RecordSet]

    def may_have_successor(self, host: HostKey) -> bool:
        """Return True if another namespace may have asked for this name, and still waits to create its RecordSet.

        Core hands a record over only to a RecordSet that exists. So a deletion must not overtake that creation.
        """
        # Nobody knows yet which names these objects ask for.
        if any(namespace != host.namespace for namespace in self.objects.flooding):
            return True
        for namespace in self.hosts.flooding:
            other = HostKey(namespace, host.hostname)
            if other in self.hosts and not self.record_sets.count(BY_HOST, str(other)):
                return True
        return False
