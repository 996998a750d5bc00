"""Which listeners of which Gateways a route is attached to. Pure.

- A parent in status counts only if `spec.parentRefs` still has the same reference, in all fields.
- An Accepted condition older than the route's generation holds the published records. Targets of Gateways that have
  seen this generation are added meanwhile.
- A route that a Gateway does not accept keeps its records for the grace time. Targets of other Gateways are added
  meanwhile.
"""

from dataclasses import dataclass

from libdnsapi.api.meta import ObjectKey
from sources_controller.kinds.gateway.model import (
    GATEWAY_GROUP,
    PROTOCOLS,
    Gateway,
    GatewayRoute,
    Listener,
    ParentRef,
    RouteParent,
)
from sources_controller.kinds.gateway.parents import (
    Parent,
    Surroundings,
    admits,
    find_parent,
    is_listener_set,
    is_parent,
    is_selected,
    not_admitted,
    parent_key,
)
from sources_controller.objects.endpoints import SourceHold, WithheldCause


@dataclass(frozen=True, slots=True)
class Attachment:
    """One Gateway and the listeners through which it serves the route, and the ListenerSet that they are of.

    With a `cause` it is one that the route asks for and does not get.
    """

    gateway: Gateway
    listeners: tuple[Listener, ...]
    listener_set: ObjectKey | None = None
    cause: WithheldCause | None = None


@dataclass(frozen=True, slots=True)
class Attached:
    """Where a route is attached. `holds` keep what it has published elsewhere, or all of it, each for a while.

    `withheld` is where it wants to be attached, and is not by the word of somebody else.
    """

    attachments: tuple[Attachment, ...] = ()
    holds: tuple[SourceHold, ...] = ()
    withheld: tuple[Attachment, ...] = ()


def attached(route: GatewayRoute, kind: str, around: Surroundings) -> Attached:
    """Return where the route is attached, and why what it publishes is to be kept for now."""
    relevant = _judgements(route, around)
    stale = [parent.parent_ref for parent in relevant if _is_outdated(parent, route, around)]
    current = [parent for parent in relevant if not _is_outdated(parent, route, around)]
    accepted = [parent.parent_ref for parent in current if _is_accepted(parent)]
    if not around.sets.seen and any(is_listener_set(ref) for ref in accepted):
        note = "ListenerSets cannot be read; published records are kept"
        return Attached(holds=(SourceHold("ListenerSetsNotRead", note, quiet=True),))
    parents = [(ref, find_parent(ref, route, around)) for ref in accepted]
    hidden = [ref for ref in route.spec.parent_refs if not is_selected(ref, route, around)]
    looked_at = (*parents, *((ref, find_parent(ref, route, around)) for ref in hidden if is_parent(ref)))
    found = [
        one for ref, parent in looked_at if parent is not None for one in _attach(ref, parent, route, kind, around)
    ]
    holds = (
        *(_outdated(ref, route) for ref in stale),
        *(one for ref, parent in parents for one in _missing(ref, parent, route)),
        *_refused(route, [*accepted, *stale], around),
    )
    serving = tuple(one for one in found if one.cause is None)
    return Attached(serving, holds, tuple(one for one in found if one.cause is not None))


def _missing(ref: ParentRef, parent: Parent | None, route: GatewayRoute) -> tuple[SourceHold, ...]:
    """Return a hold for the grace time if a parent, or the listener that the route names, does not exist."""
    if parent is None:
        return (SourceHold("GatewayNotFound", f"{ref.kind} {parent_key(ref, route)} does not exist", expires=True),)
    if parent.cause is None and not any(_names(ref, listener) for listener in parent.listeners):
        return (SourceHold("GatewayNotFound", f"there is no listener {_shown(ref, route)}", expires=True),)
    return ()


def _refused(route: GatewayRoute, others: list[ParentRef], around: Surroundings) -> tuple[SourceHold, ...]:
    """Return a hold for the grace time for each parent of the route that is none of these: it does not accept it."""
    known = {_identity(ref, route) for ref in others}
    refs = [ref for ref in route.spec.parent_refs if is_selected(ref, route, around)]
    return tuple(
        SourceHold("RouteNotAccepted", f"{_shown(ref, route)} does not accept the route", expires=True, quiet=True)
        for ref in refs
        if _identity(ref, route) not in known
    )


def _shown(ref: ParentRef, route: GatewayRoute) -> str:
    """Name a parent with the listeners that are meant."""
    where = "".join(f" {part}" for part in (ref.section_name, ref.port) if part)
    return f"{ref.kind} {parent_key(ref, route)}{where}"


def _outdated(ref: ParentRef, route: GatewayRoute) -> SourceHold:
    """Return the hold of a parent that has not judged the route as it is."""
    return SourceHold(
        "RouteStatusOutdated",
        f"{_shown(ref, route)} has not seen generation {route.metadata.generation} of the route yet; published records"
        " stay until it has",
        patient=True,
    )


def _is_outdated(parent: RouteParent, route: GatewayRoute, around: Surroundings) -> bool:
    """Whether a parent's status is older than the route and will be updated."""
    return _is_stale(parent, route.metadata.generation) and not _is_gone(parent.parent_ref, route, around)


def _is_gone(ref: ParentRef, route: GatewayRoute, around: Surroundings) -> bool:
    """Whether a parent does not exist, so that its status will never be updated."""
    return (around.sets.seen or not is_listener_set(ref)) and find_parent(ref, route, around) is None


def _judgements(route: GatewayRoute, around: Surroundings) -> list[RouteParent]:
    """Return what counts of status: of the parents in spec that the filters let through.

    An old judgement is left out where another controller has judged the route anew at the same parent: a Gateway that
    was handed over keeps the entry of a controller that no longer speaks for it.
    """
    found = [parent for parent in _current_parents(route) if is_selected(parent.parent_ref, route, around)]
    generation = route.metadata.generation
    fresh = {_identity(one.parent_ref, route) for one in found if _is_judged(one) and not _is_stale(one, generation)}
    return [one for one in found if not _is_stale(one, generation) or _identity(one.parent_ref, route) not in fresh]


def _current_parents(route: GatewayRoute) -> list[RouteParent]:
    """Return the status entries whose reference still stands in spec."""
    wanted = {_identity(ref, route) for ref in route.spec.parent_refs}
    return [parent for parent in route.status.parents if _identity(parent.parent_ref, route) in wanted]


def _identity(ref: ParentRef, route: GatewayRoute) -> tuple[object, ...]:
    return (ref.group, ref.kind, parent_key(ref, route), ref.section_name, ref.port)


def _accepted_generations(parent: RouteParent) -> list[tuple[str, int]]:
    return [(c.status, c.observed_generation) for c in parent.conditions if c.type == "Accepted"]


def _is_accepted(parent: RouteParent) -> bool:
    return any(status == "True" for status, _ in _accepted_generations(parent))


def _is_judged(parent: RouteParent) -> bool:
    return bool(_accepted_generations(parent))


def _is_stale(parent: RouteParent, generation: int) -> bool:
    """Whether a status is older than the route; one without a generation counts as current."""
    return any(0 < observed < generation for _, observed in _accepted_generations(parent))


def _attach(
    ref: ParentRef, parent: Parent, route: GatewayRoute, kind: str, around: Surroundings
) -> tuple[Attachment, ...]:
    """Return the listeners that a reference means: those that serve the route, and for each cause those that do not."""
    by_cause: dict[WithheldCause | None, list[Listener]] = {}
    for listener in parent.listeners:
        if _names(ref, listener):
            cause = parent.cause or _objection(listener, parent, route, kind, around)
            by_cause.setdefault(cause, []).append(listener)
    return tuple(
        Attachment(parent.gateway, tuple(listeners), parent.listener_set, cause)
        for cause, listeners in by_cause.items()
    )


def _names(ref: ParentRef, listener: Listener) -> bool:
    """Whether a reference is to a listener: by its name, its port, or to all of them."""
    return ref.section_name in ("", listener.name) and ref.port in (None, listener.port)


def _objection(
    listener: Listener, parent: Parent, route: GatewayRoute, kind: str, around: Surroundings
) -> WithheldCause | None:
    """Say why a listener does not serve a route: its protocol, or the kinds and namespaces that it admits."""
    where = f"listener {listener.name} of Gateway {parent.gateway.key}"
    if listener.protocol not in PROTOCOLS[kind]:
        return WithheldCause("NotAdmitted", f"{where} has the protocol {listener.protocol}, which serves no {kind}")
    kinds = listener.allowed_routes.kinds
    if kinds and not any(allowed.kind == kind and allowed.group == GATEWAY_GROUP for allowed in kinds):
        return WithheldCause("NotAdmitted", f"{where} does not admit {kind}s", f"{where} no longer admits {kind}s")
    rule, namespace = listener.allowed_routes.namespaces, route.metadata.namespace
    if admits(rule, parent.namespace, namespace, around.namespace_labels):
        return None
    return not_admitted(f"Gateway {parent.gateway.key}", f"namespace {namespace}", rule)
