"""The evaluation of an object whose names all lead to the same targets. Pure."""

from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.claimant import Claimant, Rules
from libdnsapi.sources.objects.endpoints import ServedBy, SourceEvaluation, SourceHold
from libdnsapi.sources.objects.targets import Targets


def at_targets(
    claimant: Claimant,
    names: tuple[str, ...],
    given: Targets | SourceHold,
    rules: Rules,
    findings: tuple[SourceFinding, ...] = (),
    through: ServedBy | None = None,
) -> SourceEvaluation:
    """Return the endpoints of the names, or the hold that keeps the published records. `findings` concern the names."""
    findings += claimant.options()[1]
    if not names:
        return claimant.evaluation(findings=findings)
    targets, without = claimant.settled(given), claimant.held_back(names, given, through)
    if isinstance(targets, SourceHold):
        return claimant.evaluation(hold=targets, findings=findings, withheld=without)
    wanted = dict.fromkeys(names, targets)
    without += claimant.left_out(wanted, rules, through)
    findings += claimant.without_target(wanted, rules)
    return claimant.evaluation(claimant.publish(wanted, rules, through), findings=findings, withheld=without)
