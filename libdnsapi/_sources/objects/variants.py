"""Evaluates a source object again for each setting of `spec.compatibility` that changes its records. Pure."""

from collections.abc import Callable
from dataclasses import replace

from libdnsapi._sources.objects.endpoints import INVALID_HOSTNAME, SourceEndpoint, SourceEvaluation, WithheldCause
from libdnsapi._sources.objects.readings import COMPATIBLE, DEFAULT, NEEDS_COMPATIBILITY, WITH_OPT_IN, Reading
from libdnsapi._sources.objects.targets import INVALID_TARGET
from libdnsapi.api.externaldns._differences import Difference

_INVALID = (INVALID_HOSTNAME, INVALID_TARGET)
_NOT_ASKED_FOR = WithheldCause(NEEDS_COMPATIBILITY, f"it needs {WITH_OPT_IN}", warning=False)


def with_variants(evaluate: Callable[[Reading], SourceEvaluation]) -> SourceEvaluation:
    """Evaluate a source object by the default rules, and for each `spec.compatibility` setting that may affect it."""
    default = evaluate(DEFAULT)
    is_refused = _has_invalid_name_or_target(default)
    has_short_booleans = any(finding.difference is Difference.SHORT_BOOLEANS for finding in default.findings)
    if not (is_refused or has_short_booleans or default.varies_for):
        return default

    compatible = evaluate(COMPATIBLE)
    variants = [(COMPATIBLE, compatible)]
    for reading in compatible.varies_for:
        if reading != COMPATIBLE:
            variants.append((reading, evaluate(reading)))

    added = _find_added_endpoints(default, compatible)
    if is_refused:
        default = default.omitting((endpoint.name for endpoint in added), Difference.UNUSUAL_NAMES)
    elif default.hold is None:
        # So these names get the grace time if somebody removes the field.
        withheld = tuple(replace(endpoint, withheld=_NOT_ASKED_FOR) for endpoint in added)
        default = replace(default, withheld=(*default.withheld, *withheld))
    return replace(default, variants=tuple(variants))


def _has_invalid_name_or_target(evaluation: SourceEvaluation) -> bool:
    if evaluation.hold is not None and evaluation.hold.reason in _INVALID:
        return True
    # Missing targets are missing under all settings.
    return any(finding.reason in _INVALID and not finding.lacks_targets for finding in evaluation.findings)


def _find_added_endpoints(default: SourceEvaluation, compatible: SourceEvaluation) -> list[SourceEndpoint]:
    """Return the endpoints of the names that have values only with `spec.compatibility`."""
    names = {endpoint.name for endpoint in default.endpoints if endpoint.values}
    return [endpoint for endpoint in compatible.endpoints if endpoint.values and endpoint.name not in names]


def with_hidden_fields(found: SourceEvaluation, evaluate: Callable[[Reading], SourceEvaluation]) -> SourceEvaluation:
    """Add the variants in which target-from does not see the private fields of other namespaces' objects."""
    hidden = with_variants(lambda reading: evaluate(replace(reading, hides_fields=True)))
    variants = [*found.variants, (replace(DEFAULT, hides_fields=True), replace(hidden, variants=()))]
    for reading, variant in hidden.variants:
        variants.append((replace(reading, hides_fields=True), variant))
    return replace(found, variants=tuple(variants))
