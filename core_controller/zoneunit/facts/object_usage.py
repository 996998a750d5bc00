"""What a snapshot shows of each ledger object, also of those whose items the pass does not decide about."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from libdnsapi.api.dns.fields.protection import WaitingDeletions
from libdnsapi.api.meta import ObjectKey
from libdnsapi.ledger.edits import LedgerRef


@dataclass(frozen=True, slots=True)
class DelayedItems:
    """The items of one ledger object whose deletion is delayed."""

    names: Mapping[ObjectKey, str] = field(default_factory=dict)
    """The owner name of each delayed item."""
    namespaces: Mapping[str, int] = field(default_factory=dict)
    """The number of delayed items whose records are not deleted yet, by namespace."""
    summary: WaitingDeletions | None = None


@dataclass(frozen=True, slots=True)
class ObjectUsage:
    """How full one ledger object is, and the metadata that finalizers and deletion need."""

    ref: LedgerRef
    items: int
    entries: int
    """The number of keys in spec or status."""
    size: int
    """Bytes of the stored object, without managedFields and the provider's state of the whole unit."""
    uid: str = ""
    resource_version: str = ""
    finalizers: tuple[str, ...] = ()
    deleting: bool = False
    owner_uid: str = ""
    """The UID of the owning ZoneUnit, if this object is a slice."""
    from_backup: bool = False
    """True if the ledger object comes from a backup, and core has not yet marked its items as restored."""
    orphans: tuple[ObjectKey, ...] = ()
    """The sorted keys of the ledger object's items that have no RecordSet."""
    has_unconfirmed: bool = False
    """True if the ledger object has items whose RecordSets or deletions come from a backup."""
    delays: DelayedItems = field(default_factory=DelayedItems)
    has_reserved: bool = False
    """True if the ledger object has records that the Zone's owner has kept for their namespaces."""
    has_undecided: bool = False
    """True if it has records of deleted namespaces that no pipeline is known to keep."""
    has_kept_disposables: bool = False
    """True if it has records of deleted namespaces that take room in a disposable total."""
