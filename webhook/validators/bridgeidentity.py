"""Rules for BridgeIdentities."""

from libdnsapi.api.providers.bridge.identity import (
    BRIDGE_IDENTITY_KIND,
    MAX_ZONES,
    WITNESS_NAME_WORDS,
    WITNESS_TYPE_WORDS,
)
from libdnsapi.api.providers.bridge.names import INSTANCE_WORDS
from webhook.validators.identity import IdentityRules

_WORDS = {
    "spec.instance": INSTANCE_WORDS,
    **{f"spec.zones[{position}].witness.name": WITNESS_NAME_WORDS for position in range(MAX_ZONES)},
    **{f"spec.zones[{position}].witness.type": WITNESS_TYPE_WORDS for position in range(MAX_ZONES)},
}
_RULES = IdentityRules(BRIDGE_IDENTITY_KIND, _WORDS)
validate_spec = _RULES.validate_spec
validate_status = _RULES.validate_status
