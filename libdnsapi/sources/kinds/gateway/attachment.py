"""Which listeners of which Gateways a route is attached to. Pure.

- A parent in status counts only if `spec.parentRefs` still has the same reference, in all fields, or if it is a
  default Gateway and the route asks for those.
- An Accepted condition older than the route's generation holds the published records. Targets of Gateways that have
  seen this generation are added meanwhile.
- A route that a Gateway does not accept keeps its records for the grace time. Targets of other Gateways are added
  meanwhile.
"""

from dataclasses import dataclass

from libdnsapi.api.meta import ObjectKey
from libdnsapi.sources.kinds.gateway.model import (
    GATEWAY_GROUP,
    NO_SCOPE,
    PROTOCOLS,
    Gateway,
    GatewayRoute,
    Listener,
    ParentRef,
    RouteParent,
)
from libdnsapi.sources.kinds.gateway.parents import (
    Parent,
    RouteParents,
    admits,
    find_parent,
    is_listener_set,
    is_parent,
    is_selected,
    list_wanted_parents,
    not_admitted,
    parent_key,
)
from libdnsapi.sources.objects.endpoints import MissingValue, SourceHold, WithheldCause


@dataclass(frozen=True, slots=True)
class Attachment:
    """One Gateway, the listeners through which it serves the route, and their ListenerSet.

    With a `cause`, the route requests this attachment but does not get it.
    """

    gateway: Gateway
    listeners: tuple[Listener, ...]
    listener_set: ObjectKey | None = None
    cause: WithheldCause | None = None


@dataclass(frozen=True, slots=True)
class Attached:
    """The attachments of a route.

    Each of `holds` keeps some or all of its published records for a while. `withheld` are attachments that the route
    requests and that another object refuses.
    """

    attachments: tuple[Attachment, ...] = ()
    holds: tuple[SourceHold, ...] = ()
    withheld: tuple[Attachment, ...] = ()


def attached(route: GatewayRoute, kind: str, parents: RouteParents) -> Attached:
    """Return a route's attachments, and the reasons to keep its published records for now."""
    outdated: list[ParentRef] = []
    accepted: list[ParentRef] = []
    for status in _judgements(route, parents):
        if _is_outdated(status, route, parents):
            outdated.append(status.parent_ref)
        elif _is_accepted(status):
            accepted.append(status.parent_ref)

    # A ListenerSet that cannot be read would count as missing, and the records would go after the grace time.
    if not parents.sets.seen and any(map(is_listener_set, accepted)):
        note = "ListenerSets cannot be read; published records are kept"
        return Attached(holds=(SourceHold("ListenerSetsNotRead", note, quiet=True),))

    # The order of the holds matters, because the first one that is not over is reported.
    holds = [_outdated(ref, route) for ref in outdated]
    attachments: list[Attachment] = []
    for ref in accepted:
        parent = find_parent(ref, route, parents)
        holds += _missing(ref, parent, route)
        if parent is not None:
            attachments += _attach(ref, parent, route, kind, parents)
    holds += _refused(route, [*accepted, *outdated], parents)
    attachments += _attach_filtered_out(route, kind, parents)

    return Attached(
        attachments=tuple(attachment for attachment in attachments if attachment.cause is None),
        holds=tuple(holds),
        withheld=tuple(attachment for attachment in attachments if attachment.cause is not None),
    )


def _attach_filtered_out(route: GatewayRoute, kind: str, parents: RouteParents) -> list[Attachment]:
    """Return the attachments at Gateways that the filters leave out. Each has that as its cause."""
    attachments: list[Attachment] = []
    for ref in list_wanted_parents(route, parents):
        if not is_parent(ref) or is_selected(ref, route, parents):
            continue
        if (parent := find_parent(ref, route, parents)) is not None:
            attachments += _attach(ref, parent, route, kind, parents)
    return attachments


def _missing(ref: ParentRef, parent: Parent | None, route: GatewayRoute) -> tuple[SourceHold, ...]:
    """Return a reason to keep a route's records for the grace time if its parent or named listener does not exist."""
    if parent is None:
        return (SourceHold("GatewayNotFound", f"{ref.kind} {parent_key(ref, route)} does not exist", expires=True),)
    if parent.cause is None and not any(_names(ref, listener) for listener in parent.listeners):
        return (SourceHold("GatewayNotFound", f"there is no listener {_shown(ref, route)}", expires=True),)
    return ()


def _refused(route: GatewayRoute, others: list[ParentRef], parents: RouteParents) -> tuple[SourceHold, ...]:
    """Return a reason to keep a route's records for the grace time, for each parent that does not accept the route."""
    wanted = list_wanted_parents(route, parents)
    if not wanted and route.spec.use_default_gateways != NO_SCOPE:
        note = "no default Gateway has accepted the route"
        return (SourceHold("RouteNotAccepted", note, expires=True, quiet=True, lack=MissingValue.GATEWAY),)

    known = {_identity(ref, route) for ref in others}
    refs = [ref for ref in wanted if is_selected(ref, route, parents)]
    return tuple(
        SourceHold("RouteNotAccepted", f"{_shown(ref, route)} does not accept the route", expires=True, quiet=True)
        for ref in refs
        if _identity(ref, route) not in known
    )


def _shown(ref: ParentRef, route: GatewayRoute) -> str:
    """Return a parent's name for messages, with the listeners that the reference selects."""
    where = "".join(f" {part}" for part in (ref.section_name, ref.port) if part)
    return f"{ref.kind} {parent_key(ref, route)}{where}"


def _outdated(ref: ParentRef, route: GatewayRoute) -> SourceHold:
    """Return the reason to keep a route's records while a parent has not processed the route's current generation."""
    return SourceHold(
        "RouteStatusOutdated",
        f"{_shown(ref, route)} has not seen generation {route.metadata.generation} of the route yet; published records"
        " stay until it has",
        report_after_delay=True,
    )


def _is_outdated(parent: RouteParent, route: GatewayRoute, parents: RouteParents) -> bool:
    """Whether a parent's status is older than the route and will be updated."""
    return _is_stale(parent, route.metadata.generation) and not _is_gone(parent.parent_ref, route, parents)


def _is_gone(ref: ParentRef, route: GatewayRoute, parents: RouteParents) -> bool:
    """Whether a parent does not exist, so that its status will never be updated."""
    return (parents.sets.seen or not is_listener_set(ref)) and find_parent(ref, route, parents) is None


def _judgements(route: GatewayRoute, parents: RouteParents) -> list[RouteParent]:
    """Return the status entries that count: those of parents that the route wants and that pass the filters.

    An old entry is dropped if another controller has written a newer one for the same parent. A Gateway that changed
    its controller keeps the old controller's entry.
    """
    found = [parent for parent in _current_parents(route, parents) if is_selected(parent.parent_ref, route, parents)]
    generation = route.metadata.generation
    fresh = [status for status in found if _is_judged(status) and not _is_stale(status, generation)]
    renewed = {_identity(status.parent_ref, route) for status in fresh}
    relevant = []
    for status in found:
        if not _is_stale(status, generation) or _identity(status.parent_ref, route) not in renewed:
            relevant.append(status)
    return relevant


def _current_parents(route: GatewayRoute, parents: RouteParents) -> list[RouteParent]:
    """Return the status entries of the parents that the route still wants."""
    wanted = {_identity(ref, route) for ref in list_wanted_parents(route, parents)}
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
    ref: ParentRef, parent: Parent, route: GatewayRoute, kind: str, parents: RouteParents
) -> tuple[Attachment, ...]:
    """Return the listeners that a reference selects: those that serve the route, and the others grouped by cause."""
    by_cause: dict[WithheldCause | None, list[Listener]] = {}
    for listener in parent.listeners:
        if _names(ref, listener):
            cause = parent.cause or _objection(listener, parent, route, kind, parents)
            by_cause.setdefault(cause, []).append(listener)
    return tuple(
        Attachment(parent.gateway, tuple(listeners), parent.listener_set, cause)
        for cause, listeners in by_cause.items()
    )


def _names(ref: ParentRef, listener: Listener) -> bool:
    """Return True if a reference selects a listener: by name, by port, or because it selects all."""
    return ref.section_name in ("", listener.name) and ref.port in (None, listener.port)


def _objection(
    listener: Listener, parent: Parent, route: GatewayRoute, kind: str, parents: RouteParents
) -> WithheldCause | None:
    """Say why a listener does not serve a route: its protocol, or the kinds and namespaces that it admits."""
    where = f"listener {listener.name} of Gateway {parent.gateway.key}"
    if listener.protocol not in PROTOCOLS[kind]:
        return WithheldCause("NotAdmitted", f"{where} has the protocol {listener.protocol}, which serves no {kind}")
    kinds = listener.allowed_routes.kinds
    if kinds and not any(allowed.kind == kind and allowed.group == GATEWAY_GROUP for allowed in kinds):
        return WithheldCause("NotAdmitted", f"{where} does not admit {kind}s", f"{where} no longer admits {kind}s")
    rule, namespace = listener.allowed_routes.namespaces, route.metadata.namespace
    if admits(rule, parent.namespace, namespace, parents.namespace_labels):
        return None
    return not_admitted(f"Gateway {parent.gateway.key}", f"namespace {namespace}", rule)
