"""Finds the names that a route requests but does not get, each with the cause. Pure."""

from collections.abc import Iterable
from dataclasses import dataclass

from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.kinds.gateway.attachment import Attached, Attachment
from libdnsapi.sources.kinds.gateway.names import Match, Matches
from libdnsapi.sources.kinds.gateway.targets import RouteView, targets_at, through
from libdnsapi.sources.objects.claimant import Claimant, Rules
from libdnsapi.sources.objects.endpoints import ServedBy, SourceEndpoint, SourceHold, WithheldCause
from libdnsapi.sources.objects.targets import Targets

NO_GATEWAY = WithheldCause("NoGateway", "the route names no Gateway", over=True)


@dataclass(frozen=True, slots=True)
class _Offer:
    """An attachment with its names, and what all these names share."""

    attachment: Attachment
    match: Match
    targets: Targets | SourceHold
    served_by: ServedBy

    @property
    def gateway(self) -> ObjectKey:
        return self.attachment.gateway.key


def withheld(
    view: RouteView, names: tuple[str, ...], found: Attached, rules: Rules, *, served: Matches, refused: Matches
) -> tuple[SourceEndpoint, ...]:
    """Return the names that the route requests but does not get, by Gateway, with their targets if known."""
    claimant = view.claimant
    serving, refusing = _list_offers(view, served, rules), _list_offers(view, refused, rules)

    endpoints: list[SourceEndpoint] = []
    given: dict[ObjectKey, set[str]] = {}
    for offer in serving:
        given.setdefault(offer.gateway, set()).update(offer.match.names)
        endpoints += _without_targets(claimant, offer, rules)
    for offer in refusing:
        given_here = given.get(offer.gateway, ())
        lost = [name for name in offer.match.names if name not in given_here]
        endpoints += _at(claimant, offer, lost, offer.attachment.cause or NO_GATEWAY)

    # A Gateway that is behind may serve what others do not.
    if all(hold.expires for hold in found.holds):
        endpoints += _not_served(claimant, names, serving, refusing)
    if not serving:
        refused_names = set[str]().union(*(offer.match.asked for offer in refusing))
        endpoints += _by_holds(claimant, [name for name in names if name not in refused_names], found)
    return tuple(endpoints)


def _list_offers(view: RouteView, matches: Matches, rules: Rules) -> list[_Offer]:
    """Return the offers of attachments. Each refusing listener can be an attachment, so a parent is read only once."""
    parents: dict[tuple[ObjectKey, ObjectKey | None], tuple[Targets | SourceHold, ServedBy]] = {}
    offers = []
    for attachment, match in matches:
        parent = (attachment.gateway.key, attachment.listener_set)
        if parent not in parents:
            parents[parent] = (targets_at(view, attachment, rules).targets, through(attachment.gateway))
        offers.append(_Offer(attachment, match, *parents[parent]))
    return offers


def _without_targets(claimant: Claimant, offer: _Offer, rules: Rules) -> tuple[SourceEndpoint, ...]:
    """Return the names that a Gateway serves without having an address that passes the network filters."""
    if isinstance(offer.targets, SourceHold):
        return claimant.held_back(offer.match.names, offer.targets, offer.served_by)
    return claimant.left_out(dict.fromkeys(offer.match.names, offer.targets), rules, offer.served_by)


def _not_served(
    claimant: Claimant, names: tuple[str, ...], serving: list[_Offer], refusing: list[_Offer]
) -> list[SourceEndpoint]:
    """Return withheld endpoints for each Gateway that accepts the route but has no listener for a host name."""
    reported: dict[ObjectKey, set[str]] = {}
    for offer in (*serving, *refusing):
        reported.setdefault(offer.gateway, set()).update(offer.match.asked)

    endpoints: list[SourceEndpoint] = []
    for offer in serving:
        reported_here = reported[offer.gateway]
        unserved = [name for name in names if name not in reported_here]
        reported_here.update(unserved)
        if unserved:
            endpoints += _at(claimant, offer, unserved, _no_listener(offer.gateway))
    return endpoints


def _by_holds(claimant: Claimant, names: list[str], found: Attached) -> tuple[SourceEndpoint, ...]:
    """Return withheld endpoints that say why host names are unpublished if no Gateway serves or refuses them."""
    if found.holds:
        return claimant.held_back(names, found.holds[0])
    if not found.withheld:
        return claimant.withheld(names, NO_GATEWAY)
    return claimant.withheld(names, _no_listener(found.withheld[0].gateway.key))


def _no_listener(gateway: ObjectKey) -> WithheldCause:
    return WithheldCause("NameNotServed", f"no listener of Gateway {gateway} serves it")


def _at(claimant: Claimant, offer: _Offer, names: Iterable[str], cause: WithheldCause) -> tuple[SourceEndpoint, ...]:
    targets = None if isinstance(offer.targets, SourceHold) else offer.targets
    return claimant.withheld(names, cause, offer.served_by, targets)
