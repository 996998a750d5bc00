"""Who may name a child Zone in `fromZone`. Core and admission check it, and `kubectl dns` predicts it."""

from libdnsapi.api.meta import ObjectKey


def may_name_child(namespace: str, child: ObjectKey, parent: ObjectKey) -> bool:
    """Return True if a RecordSet of this namespace, in the Zone `parent`, may follow the Zone `child`."""
    return namespace in {child.namespace, parent.namespace}
