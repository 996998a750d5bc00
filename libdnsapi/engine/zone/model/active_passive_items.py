"""Says which items a ledger leaves to the active cluster. Every plan sees these as previews. Pure."""

from dataclasses import replace

from libdnsapi.api.status.active_passive import Role
from libdnsapi.dns.names import APEX
from libdnsapi.engine.zone.model.active_passive_receipts import is_page
from libdnsapi.engine.zone.model.active_passive_roles import StoredRole, name_active_record
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.rules.zones.active_passive import is_own_name


def apply_role(item: Item, role: StoredRole, domain: str) -> Item:
    """Return the item as a ledger in this role may use it."""
    if item.name == name_active_record(role.group, domain) or is_page(item.name, role.group, domain):
        return replace(item, preview=True, passive=True, allowed=False)
    if role.role is not Role.PASSIVE or item.preview or is_per_cluster(item, role, domain):
        return item
    if item.copies_wildcard:
        # A copy from before the switch must still go with its Challenge, unless somebody has replaced its content.
        return replace(item, allowed=False, returned=True)
    return replace(item, preview=True, passive=True)


def is_per_cluster(item: Item, role: StoredRole, domain: str) -> bool:
    """Return True for an item that is published in every role."""
    name = APEX if item.name == domain else item.name.removesuffix(f".{domain}")
    return item.has_tokens or is_own_name(role.own_names, name)


def may_own(item: Item, changing: frozenset[bytes]) -> bool:
    """Return True if a mark or a stored change can make a record the item's."""
    return item.facts.mark is not None or item.hash in changing
