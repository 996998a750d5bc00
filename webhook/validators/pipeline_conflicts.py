"""Decides whether two pipelines could publish the same name. If that is uncertain, the answer is yes. Pure.

Their selections may exclude each other: `gateways` for routes, `ingressClassNames` for Ingresses, and `targetNetFilter`
for the addresses of all sources, and their record types. Two that both say which objects they read do not conflict.
"""

import ipaddress
from collections.abc import Iterable
from dataclasses import dataclass
from itertools import pairwise

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.externaldns.dnsprovider import GatewaySelection, PipelineSpec, TargetNetFilter
from libdnsapi.api.kubernetes.selectors import LabelSelector, LabelSelectorRequirement
from libdnsapi.api.meta import ObjectKey

Spans = tuple[tuple[int, int], ...]
"""Ranges of addresses (first, last), sorted. IPv6 addresses come after all IPv4 addresses."""

_ALL = ("0.0.0.0/0", "::/0")
_AFTER_IPV4 = 2**32
_NO_VALUE = "\0"
"""Represents all label values that no selector names. It is not a valid label value."""

_LEFT = {
    (False, False): "",
    (True, False): " that come from no route",
    (False, True): " that come from no Ingress",
    (True, True): " that come from neither a route nor an Ingress",
}
"""The names that both pipelines still publish if their Gateways or classes of Ingresses exclude each other."""


@dataclass(frozen=True, slots=True)
class Selected:
    """The selection of a pipeline. None means everything. References without a namespace refer to `home`."""

    gateways: GatewaySelection | None = None
    ingress_classes: frozenset[str] | None = None
    addresses: Spans | None = None
    home: str = ""
    filters_objects: bool = False
    types: frozenset[str] = frozenset(RecordType)


def selected(spec: PipelineSpec, home: str) -> Selected:
    """Return the selection in a pipeline's spec."""
    classes, nets = spec.ingress_class_names, spec.target_net_filter
    return Selected(
        gateways=spec.gateways,
        ingress_classes=frozenset(classes) if classes is not None else None,
        addresses=_admitted(nets) if nets is not None else None,
        home=home,
        filters_objects=any((spec.sources, spec.namespaces, spec.label_filter, spec.annotation_filter)),
        types=frozenset(spec.managed_record_types or RecordType) - frozenset(spec.exclude_record_types or ()),
    )


def contested(first: Selected, second: Selected) -> str | None:
    """Return which names both pipelines publish: "" for all, None for none.

    If their networks have no common address, the result is None. These filters do not apply to host names as targets.
    Such a conflict is reported at the source object.
    """
    if (first.filters_objects and second.filters_objects) or first.types.isdisjoint(second.types):
        return None
    if first.addresses is not None and second.addresses is not None and not _meet(first.addresses, second.addresses):
        return None
    return _LEFT[_other_gateways(first, second), _other_classes(first, second)]


def _other_classes(first: Selected, second: Selected) -> bool:
    if first.ingress_classes is None or second.ingress_classes is None:
        return False
    return first.ingress_classes.isdisjoint(second.ingress_classes)


def _other_gateways(first: Selected, second: Selected) -> bool:
    """Return True if no Gateway can match both selections.

    Only selections of the same type can be compared. The class and labels of a Gateway that is selected by name are not
    known here.
    """
    ours, theirs = first.gateways, second.gateways
    if ours is None or theirs is None:
        return False
    our_keys = {ref.key(first.home) for ref in ours.refs or ()}
    their_keys = {ref.key(second.home) for ref in theirs.refs or ()}
    disjoint = {
        "selector": _exclude_each_other(ours.selector or LabelSelector(), theirs.selector or LabelSelector()),
        "refs": not _may_share(our_keys, their_keys),
        "class_names": set(ours.class_names or ()).isdisjoint(theirs.class_names or ()),
        "namespaces": set(ours.namespaces or ()).isdisjoint(theirs.namespaces or ()),
    }
    return any(disjoint[name] for name in _required(ours) & _required(theirs))


def _required(selection: GatewaySelection) -> set[str]:
    """Return the fields that every selected Gateway matches."""
    given = {name for name in ("selector", "refs", "class_names", "namespaces") if getattr(selection, name) is not None}
    return given if selection.match_all or len(given) == 1 else set()


def _may_share(ours: set[ObjectKey], theirs: set[ObjectKey]) -> bool:
    """Return True if two sets of Gateways may have one in common. An empty namespace stands for any."""
    if not ours.isdisjoint(theirs):
        return True
    for some, others in ((ours, theirs), (theirs, ours)):
        in_any_namespace = {key.name for key in some if not key.namespace}
        if any(key.name in in_any_namespace for key in others):
            return True
    return False


def _exclude_each_other(first: LabelSelector, second: LabelSelector) -> bool:
    """Return True if no labels match both selectors, because for one key neither a value nor its absence fits both."""
    demands: dict[str, list[LabelSelectorRequirement]] = {}
    for selector in (first, second):
        equal = (
            LabelSelectorRequirement(key=key, operator="In", values=(value,))
            for key, value in selector.match_labels.items()
        )
        for demand in (*equal, *selector.match_expressions):
            demands.setdefault(demand.key, []).append(demand)
    return any(not _can_be(of_key) for of_key in demands.values())


def _can_be(demands: list[LabelSelectorRequirement]) -> bool:
    """Return True if the absence of a label, or one of its values, meets all demands."""
    if all(demand.matches({}) for demand in demands):
        return True
    possible = {_NO_VALUE}
    for demand in demands:
        possible.update(demand.values)
    for demand in demands:
        match demand.operator:
            case "In":
                possible.intersection_update(demand.values)
            case "NotIn":
                possible.difference_update(demand.values)
            case "DoesNotExist":
                return False
            case "Exists":
                pass
    return bool(possible)


def _admitted(nets: TargetNetFilter) -> Spans:
    """Return the addresses in these networks."""
    found = _spans(nets.include or _ALL)
    for low, high in _spans(nets.exclude or ()):
        below = [(first, min(last, low - 1)) for first, last in found]
        above = [(max(first, high + 1), last) for first, last in found]
        found = [(first, last) for first, last in (*below, *above) if first <= last]
    return tuple(found)


def _spans(texts: Iterable[str]) -> list[tuple[int, int]]:
    networks = [ipaddress.ip_network(text) for text in texts]
    ipv4 = ipaddress.collapse_addresses(network for network in networks if isinstance(network, ipaddress.IPv4Network))
    ipv6 = ipaddress.collapse_addresses(network for network in networks if isinstance(network, ipaddress.IPv6Network))
    found = [(int(network[0]), int(network[-1])) for network in ipv4]
    return found + [(int(network[0]) + _AFTER_IPV4, int(network[-1]) + _AFTER_IPV4) for network in ipv6]


def _meet(first: Spans, second: Spans) -> bool:
    """Return True if two lists of IP ranges share an address. The ranges within each list must not overlap."""
    return any(after[0] <= before[1] for before, after in pairwise(sorted((*first, *second))))
