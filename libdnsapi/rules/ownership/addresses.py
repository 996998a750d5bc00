"""Ownership of a name's A, AAAA, HTTPS and SVCB records. Each of these types can divert the clients of the others."""

from collections.abc import Iterable

from libdnsapi.rules.ownership.owners import NameClaim

ADDRESS_TYPES = frozenset({"A", "AAAA", "HTTPS", "SVCB"})
ONE_NAMESPACE = "A, AAAA, HTTPS and SVCB of one name belong to one namespace"


def address_rivals[C: NameClaim](claim: NameClaim, owners: Iterable[C]) -> list[C]:
    """Return other namespaces' RecordSets at the name with another address type (A, AAAA, HTTPS, SVCB), by key."""
    others = ADDRESS_TYPES - {claim.type} if claim.type in ADDRESS_TYPES else ()
    rivals = (owner for owner in owners if owner.type in others and _find_namespace(owner) != claim.key.namespace)
    return sorted(rivals, key=lambda owner: owner.key)


def address_owner[C: NameClaim](claim: NameClaim, owners: Iterable[C]) -> C | None:
    """Return another namespace's address RecordSet that blocks a new one at its name, or None.

    A namespace that has this type already may go on: a pair that an earlier release admitted must survive a renaming.
    """
    listed = list(owners)
    has_type = any((owner.key.namespace, owner.type) == (claim.key.namespace, claim.type) for owner in listed)
    return None if has_type else next(iter(address_rivals(claim, listed)), None)


def shared_name(name: str, rival: NameClaim) -> str:
    """Return the warning that another namespace also has address records at the full DNS name `name`."""
    return (
        f"{name} also has {rival.type} from RecordSet {rival.key}, so its clients can reach either namespace. "
        "Keep A, AAAA, HTTPS and SVCB of one name in one namespace."
    )


def describe_kept_rival(name: str, rival: NameClaim, zone: str) -> str:
    """Return the warning that a deleted namespace has left an address record at the full DNS name `name`."""
    namespace = rival.key.namespace
    return (
        f"{name} also has a kept {rival.type} record of the deleted namespace {namespace}, so its clients can reach "
        f"either. The Zone's owner can delete that namespace's kept records with `kubectl dns confirm {zone} --only "
        f"{namespace}`."
    )


def describe_reserved_rival(name: str, rival: NameClaim) -> str:
    """Return the warning that the Zone's owner keeps another namespace's address record at `name`."""
    return (
        f"{name} also has a kept {rival.type} record of RecordSet {rival.key}, so its clients can reach either. "
        "To delete that record, create its RecordSet again, and then delete it."
    )


def _find_namespace(owner: NameClaim) -> str:
    """Return an owner's namespace, or its successors' namespace while the record is being handed over."""
    return getattr(owner, "successor_namespace", owner.key.namespace)
