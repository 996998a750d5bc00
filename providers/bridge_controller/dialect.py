"""The bridge's `Dialect`: the record sets that it can write, and its traits. Pure."""

from dataclasses import replace

from bridge_controller.values import is_plain_text
from libdnsapi.provider import (
    Adoption,
    Guard,
    JsonObject,
    RecordSet,
    RecordSetItem,
    Terms,
    Traits,
    UnwritableError,
    ZoneFileDialect,
)


class BridgeDialect(ZoneFileDialect):
    """The engine sees values as zone files write them. `values` translates them to and from the protocol."""

    words = Terms(
        provider="the webhook provider",
        zone="zone",
        event="Bridge",
        change="ApplyChanges",
        account="instance",
        missing_zone="Add the domain to spec.zones of the BridgeIdentity.",
        unlisted=(
            "If it never lists this type, remove the type from spec.types of the BridgeIdentity, and the record by "
            "hand. A record that it does not list may also be in the way."
        ),
    )
    traits = Traits(guard=Guard.NONE, grants_zones=True, bulk=True, adjusts_ttl=True, best_effort=True)

    def desired(self, item: RecordSetItem, domain: str) -> RecordSet:
        """Return the record set that an item asks for. Refuses TXT values that providers would read differently."""
        record_set = super().desired(item, domain)
        if record_set.key.type == "TXT" and not all(map(is_plain_text, record_set.values)):
            raise UnwritableError(
                "a TXT value must have 1 to 255 printable ASCII characters, without quotes or backslashes: "
                "webhook providers do not agree on how to write others"
            )
        return record_set

    def adoption(self, payload: JsonObject) -> Adoption:
        """Parse `spec.adoption`, including the bridge's field `keepTTL`."""
        return replace(super().adoption(payload), keeps_ttl=payload.get("keepTTL") is True)


DIALECT = BridgeDialect()
