"""Warns of a CNAME that hides the other records of its name, where the provider accepts such a pair. Pure.

Resolvers follow a CNAME for every type (RFC 1034, section 3.6.2), unless the provider answers with its addresses.
"""

from collections.abc import Sequence

from libdnsapi.api.dns.fields.notices import StatusWarning
from libdnsapi.api.reasons import WarningReason
from libdnsapi.dns.exclusions import UNHIDE, allows_beside_cname
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.marker_index import has_only_markers
from libdnsapi.engine.zone.model.record_sets import is_flattened, same_set
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext


def cname_warnings(item: Item, snapshot: ZoneSnapshot, context: ZoneContext) -> tuple[StatusWarning, ...]:
    """Return the warning for a record that a CNAME hides, or for that CNAME."""
    seen = context.records.get(item.name, ())
    if len(seen) <= 1:
        return ()
    index = context.index_records(item.name)
    own = same_set(item, context.list_near(item))
    if own is None or "CNAME" not in index.types or not index.has_other_type("CNAME"):
        return ()
    hidden = _list_hidden(seen, snapshot)
    if own in hidden:
        message = f"Resolvers do not see this {item.type} record, because {item.name} also has a CNAME. {UNHIDE}"
        return (StatusWarning(reason=WarningReason.HIDDEN_BY_CNAME, message=message),)
    if hidden and item.type == "CNAME":
        # The other records may be a stranger's, so they are not named.
        message = f"This CNAME hides the other records of {item.name} from resolvers. {UNHIDE}"
        return (StatusWarning(reason=WarningReason.HIDES_RECORD_SETS, message=message),)
    return ()


def _list_hidden(seen: Sequence[RecordSet], snapshot: ZoneSnapshot) -> list[RecordSet]:
    cname = next((found for found in seen if found.key.type == "CNAME"), None)
    if cname is None or is_flattened(cname, snapshot.unit.spec.zone.domain_name, snapshot.dialect):
        return []
    provider = snapshot.unit.spec.provider.name
    beside = [found for found in seen if allows_beside_cname(provider, "CNAME", found.key.type)]
    # ExternalDNS reads its markers from the provider's API, not from DNS.
    return [found for found in beside if not has_only_markers(found)]
