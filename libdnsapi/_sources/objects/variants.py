"""Evaluates a source object again for each setting of `spec.compatibility` that changes its records. Pure."""

from collections.abc import Callable
from dataclasses import replace

from libdnsapi._sources.objects.endpoints import INVALID_HOSTNAME, INVALID_TARGET, SourceEvaluation, WithheldCause
from libdnsapi._sources.objects.readings import COMPATIBLE, DEFAULT, NEEDS_COMPATIBILITY, WITH_OPT_IN, Reading
from libdnsapi.api.externaldns._differences import Difference

_NOT_ASKED_FOR = WithheldCause(NEEDS_COMPATIBILITY, f"it needs {WITH_OPT_IN}", warning=False)


def with_variants(evaluate: Callable[[Reading], SourceEvaluation]) -> SourceEvaluation:
    """Evaluate a source object by the default rules, and for each `spec.compatibility` setting that may affect it."""
    found = evaluate(DEFAULT)
    is_refused = any(one and one.reason in (INVALID_HOSTNAME, INVALID_TARGET) for one in (found.hold, *found.findings))
    is_short = any(one.difference is Difference.SHORT_BOOLEANS for one in found.findings)
    if not (is_refused or is_short or found.varies_for):
        return found
    compatible = evaluate(COMPATIBLE)
    others = [(reading, evaluate(reading)) for reading in compatible.varies_for if reading != COMPATIBLE]
    names = {one.name for one in found.endpoints if one.values}
    more = [one for one in compatible.endpoints if one.values and one.name not in names]
    if is_refused:
        found = found.omitting((one.name for one in more), Difference.UNUSUAL_NAMES)
    elif found.hold is None:
        # So these names get the grace time if somebody removes the field.
        found = replace(found, withheld=(*found.withheld, *(replace(one, withheld=_NOT_ASKED_FOR) for one in more)))
    return replace(found, variants=((COMPATIBLE, compatible), *others))


def with_hidden_fields(found: SourceEvaluation, evaluate: Callable[[Reading], SourceEvaluation]) -> SourceEvaluation:
    """Add the variants in which target-from does not see the private fields of other namespaces' objects."""
    hidden = with_variants(lambda reading: evaluate(replace(reading, hides_fields=True)))
    variants = [*found.variants, (replace(DEFAULT, hides_fields=True), replace(hidden, variants=()))]
    for reading, variant in hidden.variants:
        variants.append((replace(reading, hides_fields=True), variant))
    return replace(found, variants=tuple(variants))
