"""Derives the DNS names and targets of a Gateway API route. Pure."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from libdnsapi.api.advice.differences import Difference
from libdnsapi.sources.kinds.gateway.attachment import Attached, attached
from libdnsapi.sources.kinds.gateway.inheritance import Inherited, read_inherited, report_invalid_settings
from libdnsapi.sources.kinds.gateway.model import ROUTES_WITH_HOSTNAMES
from libdnsapi.sources.kinds.gateway.names import Matches, RouteNames
from libdnsapi.sources.kinds.gateway.targets import Reached, RouteView, targets_at, through
from libdnsapi.sources.kinds.gateway.withheld import withheld
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.claimant import PICKED, UNNAMED, Claimant, Rules
from libdnsapi.sources.objects.endpoints import ServedBy, SourceEndpoint, SourceEvaluation, SourceHold
from libdnsapi.sources.objects.size_limits import MOST_NAMES, TooLargeError
from libdnsapi.sources.objects.targets import Targets, unite_targets

HOSTNAME_SOURCE = "gateway-hostname-source"


def evaluate_route(view: RouteView, rules: Rules) -> SourceEvaluation:
    """Return the endpoints of a route, or the reason to leave its published records unchanged."""
    if (dismissed := view.claimant.dismissed) is not None:
        return dismissed
    found = attached(view.route, view.claimant.key.kind, view.parents)
    if differences := tuple(_differences(view, found)):
        view = replace(view, claimant=view.claimant.differing(*differences))
    return _evaluate(view, found, rules)


def _differences(view: RouteView, found: Attached) -> Iterator[Difference]:
    claimant = view.claimant
    if claimant.annotations.get("target") is not None:
        yield Difference.ROUTE_TARGET
    if any(attachment.listener_set for attachment in found.attachments):
        yield Difference.LISTENER_SETS


def _evaluate(view: RouteView, found: Attached, rules: Rules) -> SourceEvaluation:
    claimant = view.claimant
    holds = tuple(hold for hold in found.holds if not claimant.is_over(hold))
    hold = next(iter(holds), None)
    hostnames = view.route.spec.hostnames if claimant.key.kind in ROUTES_WITH_HOSTNAMES else ()
    names, findings = claimant.picked_names(HOSTNAME_SOURCE, hostnames, rules)
    served, refused = _match_names(names, found)
    without = withheld(view, names, found, rules, served=served, refused=refused)
    if hold is not None and not found.attachments:
        return replace(claimant.evaluation(hold=hold, withheld=without), next_holds=holds[1:])

    _, option_findings = claimant.options()
    findings += option_findings
    if not names and not _may_borrow_names(claimant, findings):
        return replace(claimant.evaluation(hold=hold, findings=findings), next_holds=holds[1:])

    endpoints, lacking = _given(view, served, rules)
    findings += report_invalid_settings(view, found.attachments)
    holds += lacking
    evaluation = claimant.evaluation(endpoints, next(iter(holds), None), findings, without)
    if names and not hostnames and not _picks(claimant):
        # ExternalDNS gives such a route the names of its listeners and of the templates too.
        omitted = _collect_listener_names(found) - {endpoint.name for endpoint in endpoints}
        evaluation = evaluation.omitting(omitted, Difference.LISTENER_NAME)
        templated, _ = claimant.names((), replace(rules, ignore_hostname_annotation=True))
        evaluation = evaluation.omitting(set(templated) - set(names), Difference.TEMPLATE_NAMES)
    return replace(evaluation, borrows_names=not names, next_holds=holds[1:])


def _match_names(names: tuple[str, ...], found: Attached) -> tuple[Matches, Matches]:
    """Return the names at the attachments that serve the route, and at those that refuse it. Raises TooLargeError."""
    # A Gateway that accepts the route has an endpoint for each name, also for one that it does not serve.
    count = len(names) * len(found.attachments)
    _check_count(count)
    index = RouteNames(names)
    refused: Matches = []
    for attachment in found.withheld:
        match = index.match(attachment)
        count += len(match.names)
        _check_count(count)
        refused.append((attachment, match))
    return [(attachment, index.match(attachment)) for attachment in found.attachments], refused


def _check_count(count: int) -> None:
    if count > MOST_NAMES:
        raise TooLargeError(f"the route's names times its Gateways and refusing listeners exceed {MOST_NAMES:,}")


def _may_borrow_names(claimant: Claimant, findings: Iterable[SourceFinding]) -> bool:
    """Return True if a route without names gets those of its listeners. A mistake in its own must not lead to that."""
    return not _picks(claimant) and not any(finding.reason in UNNAMED for finding in findings)


def _collect_listener_names(found: Attached) -> set[str]:
    listener_names: set[str] = set()
    index = RouteNames(())
    for attachment in found.attachments:
        listener_names.update(index.match(attachment).names)
    return listener_names


def _picks(claimant: Claimant) -> bool:
    """Return True if an annotation selects the origin of the route's names, which excludes those of listeners."""
    return (claimant.annotations.get(HOSTNAME_SOURCE) or "").lower() in PICKED


def _given(view: RouteView, served: Matches, rules: Rules) -> tuple[tuple[SourceEndpoint, ...], tuple[SourceHold, ...]]:
    """Return the endpoints of each name, from the Gateways that serve it.

    A Gateway with unknown targets holds the published records. The other Gateways can still publish new names.
    """
    given: dict[tuple[ServedBy, bool, Inherited], list[tuple[tuple[str, ...], Targets]]] = {}
    lacking: list[SourceHold] = []
    for attachment, match in served:
        found = targets_at(view, attachment, rules) if match.names else Reached(Targets())
        targets = view.claimant.settled(found.targets)
        if isinstance(targets, SourceHold):
            lacking.append(targets)
            continue
        key = through(attachment.gateway), found.written, read_inherited(view, attachment)
        given.setdefault(key, []).append((match.names, targets))

    endpoints: list[SourceEndpoint] = []
    for (served_by, written, inherited), parts in given.items():
        published = view.claimant.publish(_unite_by_name(parts), rules, served_by, written=written)
        endpoints += inherited.apply(published)
    return tuple(endpoints), tuple(lacking)


def _unite_by_name(parts: list[tuple[tuple[str, ...], Targets]]) -> dict[str, Targets]:
    """Return the targets of each name. Names that are in the same parts share one union."""
    numbers_by_name: dict[str, tuple[int, ...]] = {}
    for number, (names, _) in enumerate(parts):
        for name in names:
            numbers_by_name[name] = (*numbers_by_name.get(name, ()), number)

    unions: dict[tuple[int, ...], Targets] = {}
    for numbers in set(numbers_by_name.values()):
        unions[numbers] = unite_targets(parts[number][1] for number in numbers)
    return {name: unions[numbers] for name, numbers in numbers_by_name.items()}
