"""The CEL environments of a Provider: the names that each kind of expression can use."""

from libdnsapi.contract.cel.engine import Environment
from libdnsapi.contract.targets import Target

OBJECT = Environment(("self",))
"""The CEL variables of validation rules and disableValidations. `self` is the whole object."""

PAIR = Environment(("self", "other", "zone", "provider", "toVersion"))
"""The CEL variables of zoneUnit rules, which compare two items with the same DNS name."""

_CONTEXT: dict[Target, tuple[str, ...]] = {
    Target.ZONE_CLASS: ("zoneClass",),
    Target.ZONE: ("zone",),
    Target.RECORD_SET: ("zone", "recordSet"),
}
CONVERSION: dict[Target, Environment] = {
    target: Environment(("self", "target", "provider", "fromVersion", "toVersion", *context), omit=True)
    for target, context in _CONTEXT.items()
}
"""The CEL variables of conversions, by target. `self` is the payload."""
