"""Finds the names that a route requests but does not get, each with the cause. Pure."""

from collections.abc import Iterable

from libdnsapi._sources.kinds.gateway.attachment import Attached, Attachment
from libdnsapi._sources.kinds.gateway.names import names_by_attachment
from libdnsapi._sources.kinds.gateway.targets import RouteView, targets_at, through
from libdnsapi._sources.objects.claimant import Rules
from libdnsapi._sources.objects.endpoints import SourceEndpoint, SourceHold, WithheldCause
from libdnsapi.api.meta import ObjectKey
from libdnsapi.dns._hostnames import intersection

NO_GATEWAY = WithheldCause("NoGateway", "the route names no Gateway", over=True)

Named = list[tuple[Attachment, tuple[str, ...]]]


def withheld(view: RouteView, names: tuple[str, ...], found: Attached, rules: Rules) -> tuple[SourceEndpoint, ...]:
    """Return the names that the route requests but does not get, by Gateway, with their targets if known."""
    served = names_by_attachment(names, found.attachments)
    refused = names_by_attachment(names, found.withheld)

    endpoints: list[SourceEndpoint] = []
    given = set[tuple[ObjectKey, str]]()
    for attachment, served_names in served:
        given.update((attachment.gateway.key, name) for name in served_names)
        endpoints += _without_targets(view, attachment, served_names, rules)
    for attachment, refused_names in refused:
        lost = [name for name in refused_names if (attachment.gateway.key, name) not in given]
        endpoints += _at(view, attachment, lost, attachment.cause or NO_GATEWAY, rules)

    is_judged = all(hold.expires for hold in found.holds)  # a Gateway that is behind may serve what others do not
    for name in names:
        if is_judged:
            endpoints += _not_served(view, name, served, refused, rules)
        if not served and not _of(name, refused):
            endpoints += _by_holds(view, name, found)
    return tuple(endpoints)


def _without_targets(
    view: RouteView, attachment: Attachment, names: tuple[str, ...], rules: Rules
) -> tuple[SourceEndpoint, ...]:
    """Return the names that a Gateway serves without having an address that passes the network filters."""
    targets, by = targets_at(view, attachment, rules).targets, through(attachment.gateway)
    if isinstance(targets, SourceHold):
        return view.claimant.held_back(names, targets, by)
    return view.claimant.left_out(dict.fromkeys(names, targets), rules, by)


def _not_served(view: RouteView, name: str, served: Named, refused: Named, rules: Rules) -> Iterable[SourceEndpoint]:
    """Yield withheld endpoints for each Gateway that accepts the route but has no listener for this host name."""
    reported = {attachment.gateway.key for attachment in (*_of(name, served), *_of(name, refused))}
    for attachment, _ in served:
        if attachment.gateway.key not in reported:
            reported.add(attachment.gateway.key)
            cause = WithheldCause("NameNotServed", f"no listener of Gateway {attachment.gateway.key} serves it")
            yield from _at(view, attachment, (name,), cause, rules)


def _by_holds(view: RouteView, name: str, found: Attached) -> tuple[SourceEndpoint, ...]:
    """Return withheld endpoints that say why a route's host name is unpublished if no Gateway serves or refuses it."""
    if found.holds:
        return view.claimant.held_back((name,), found.holds[0])
    if not found.withheld:
        return view.claimant.withheld((name,), NO_GATEWAY)
    cause = WithheldCause("NameNotServed", f"no listener of Gateway {found.withheld[0].gateway.key} serves it")
    return view.claimant.withheld((name,), cause)


def _of(name: str, named: Named) -> list[Attachment]:
    """Return the attachments that serve a name, or a part of a wildcard."""
    return [
        attachment for attachment, names in named if any(intersection(name, covered) == covered for covered in names)
    ]


def _at(
    view: RouteView, attachment: Attachment, names: Iterable[str], cause: WithheldCause, rules: Rules
) -> tuple[SourceEndpoint, ...]:
    targets = targets_at(view, attachment, rules).targets
    return view.claimant.withheld(
        names, cause, through(attachment.gateway), None if isinstance(targets, SourceHold) else targets
    )
