"""The old content of a record set that a change deletes before it creates the new one. Pure."""

from datetime import datetime

from libdnsapi.api.meta import ObjectKey, WireModel
from libdnsapi.engine.adapter import RecordKey, RecordSet


class ReplacedRecord(WireModel):
    """The old content of a replaced record. It is stored with the intent until a read shows that the name answers."""

    record_set_namespace: str
    record_set_name: str
    name: str
    type: str
    ttl: int | None = None
    values: tuple[str, ...] = ()
    """The old values. Empty for a record set with options, such as an alias, because options can reveal an account."""
    theirs: bool = False
    """True if the change was a takeover. The record set is somebody else's again when it is back."""
    retried: tuple[str, ...] = ()
    """The digests of the new record sets that were last sent while the name was empty."""
    put_backs: int = 0
    put_back_at: datetime | None = None
    """When the controller last tried to put the old record back."""

    @property
    def key(self) -> ObjectKey:
        """The key of the item that restores the old record set."""
        return ObjectKey(self.record_set_namespace, self.record_set_name)

    def content(self, declared: RecordSet | None) -> RecordSet | None:
        """Return the record set to create. Without stored values, it is the one that the item declares."""
        return RecordSet(RecordKey(self.name, self.type), self.ttl, self.values) if self.values else declared

    @property
    def size(self) -> int:
        """The maximum number of bytes that the replaced record takes in the ledger."""
        return len(self.model_dump_json())
