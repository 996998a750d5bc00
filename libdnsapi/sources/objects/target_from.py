"""target-from: a field of another object as the target. Pure.

An unresolved reference never falls through to other targets. If the object cannot be read, the published records stay.
If it is gone or empty, they stay for the grace time. If the reference is invalid, they stay and an Event reports it.

A team reads that Event, so it must not tell which objects another namespace has.
"""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from enum import Enum

from libdnsapi.api.meta import OBJECT_NAME_MAX_LENGTH, JsonObject, ObjectKey, ResourceType
from libdnsapi.api.source_metadata.names import EXTERNALDNS_GROUP
from libdnsapi.dns.hostnames import is_fully_qualified
from libdnsapi.dns.names import is_subdomain
from libdnsapi.sources.objects.annotations import Annotations
from libdnsapi.sources.objects.endpoints import MissingValue, SourceHold
from libdnsapi.sources.objects.public_fields import (
    LOAD_BALANCER_PATHS,
    has_address,
    is_public_field,
    keep_public_fields,
    read_field,
)
from libdnsapi.sources.objects.targets import Targets, sort_targets
from libdnsapi.sources.templates import LimitError, ParseError, TemplateError, TextTemplate, parse
from libdnsapi.sources.templates.errors import MissingKeyError
from libdnsapi.sources.templates.values import as_value

UNRESOLVED = "TargetFromUnresolved"
REFUSED_RESOURCES = frozenset({"secrets", "namespaces"})
"""Resources that are never read, whatever RBAC allows, because a template could publish their content.

These are Secrets and what the controller reads for its own use: namespaces, and the groups below.
"""
REFUSED_GROUPS = ("dns.appthrust.io", EXTERNALDNS_GROUP, "apiextensions.k8s.io")
"""Groups that are refused with all their subgroups. Identities and pipelines contain account ids and roles."""
_RESOURCE = re.compile(r"[a-z][a-z0-9]*")
_NAME = re.compile(r"[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?")
_GRAMMAR = "<resource>[.<group>]/[<namespace>/]<name>#<template>"
_INGRESS_TEMPLATE = (
    '{{ range .status.loadBalancer.ingress }}{{ with index . "ip" }}{{ . }},{{ else }}'
    '{{ with index . "hostname" }}{{ . }},{{ end }}{{ end }}{{ end }}'
)
"""The template that the annotation `ingress` of Istio's kinds is equivalent to."""


@dataclass(frozen=True, slots=True)
class Reference:
    """One parsed reference. `namespace` is empty if the annotation names none."""

    resource: str
    group: str
    namespace: str
    name: str
    template: TextTemplate

    @property
    def kind_name(self) -> str:
        """`resource.group`, as the annotation writes it."""
        return f"{self.resource}.{self.group}" if self.group else self.resource


class Unseen(Enum):
    """Why the object cannot be read."""

    UNKNOWN_KIND = "is of a kind that the cluster does not serve"
    NOT_SYNCED = "is not read yet"
    FORBIDDEN = "is of a kind that the sources may not read"
    FAILED = "could not be read; the controller retries"
    TOO_DEEP = "is nested too deeply to be read"


@dataclass(frozen=True, slots=True)
class Gone:
    """The object is known not to exist."""


@dataclass(frozen=True, slots=True)
class Misused:
    """The reference does not fit its kind."""

    hold: SourceHold


@dataclass(frozen=True, slots=True)
class Limited:
    """The template may see only the name and the addresses of this object, which may also be missing."""

    document: JsonObject | Gone


View = JsonObject | Limited | Gone | Unseen | Misused
"""The state of the referenced object."""


def parse_reference(text: str) -> Reference | SourceHold:
    """Parse an annotation value; the template is everything after the first `#`, taken verbatim."""
    path, marker, source = text.partition("#")
    segments = path.strip().split("/")
    if not marker:
        return _wrong(f"has no #: write {_GRAMMAR}")
    if len(segments) not in (2, 3):
        return _wrong(f"has {len(segments)} path segments: write {_GRAMMAR}")
    resource, _, group = segments[0].partition(".")
    problem = _path_problem(resource, group, segments[1:])
    if problem:
        return _wrong(problem)
    try:
        template = parse(source)
    except ParseError as error:
        return _wrong(f"has a template that cannot be used: {error}")
    namespace = segments[1] if len(segments) == 3 else ""  # noqa: PLR2004 — resource, namespace, name
    return Reference(resource, group, namespace, segments[-1], template)


def scope_problem(reference: Reference, kind: ResourceType) -> Misused | None:
    """Return a message if a namespace is given for a cluster-scoped kind."""
    if reference.namespace and not kind.namespaced:
        problem = f"names a namespace, but {reference.kind_name} is cluster-scoped: leave the namespace out"
        return Misused(_wrong(problem))
    return None


def declared_targets(
    annotations: Annotations,
    dereference: Callable[[Reference], View],
    *,
    namespace: str = "",
    legacy_ingress: bool = False,
) -> Targets | SourceHold | None:
    """Return the targets from an object's own annotations, or None if the source must provide them.

    The order of priority is `target`, `target-from`, then `ingress`, which only Istio's kinds have. `dereference` reads
    an object and checks its scope. `namespace` is the default for references.
    """
    literal = annotations.items("target")
    if literal:
        targets, findings = sort_targets(literal)
        return SourceHold(findings[0].reason, findings[0].note) if findings else targets
    reference = find_reference(annotations, legacy_ingress=legacy_ingress)
    return resolve(reference, dereference(reference), namespace) if isinstance(reference, Reference) else reference


def find_reference(annotations: Annotations, *, legacy_ingress: bool = False) -> Reference | SourceHold | None:
    """Return the reference of `target-from` or `ingress`, a hold if it is invalid, or None without one."""
    text = annotations.written("target-from")
    if text is None and legacy_ingress and (name := annotations.get("ingress")) is not None:
        text = f"ingresses.networking.k8s.io/{name.strip()}#{_INGRESS_TEMPLATE}"
    return None if text is None else parse_reference(text)


def resolve(reference: Reference, view: View, namespace: str = "") -> Targets | SourceHold:
    """Return the targets of a target-from reference or, if it is unresolved, a reason to leave records unchanged."""
    shown = f"{reference.kind_name} {ObjectKey(reference.namespace or namespace, reference.name)}"
    is_elsewhere = reference.namespace not in ("", namespace)
    match view:
        case Unseen.FORBIDDEN | Gone() if is_elsewhere:
            return _conceal(shown, expires=isinstance(view, Gone))
        case Unseen():
            note = f"target-from: {shown} {view.value}; published records are kept"
            return SourceHold(UNRESOLVED, note, quiet=view is Unseen.NOT_SYNCED)
        case Gone():
            return _empty(f"{shown} does not exist")
        case Misused():
            return view.hold
        case Limited(document=document):
            return _resolve_limited(reference, document, shown)
        case _:
            return _note_missing_address(reference, view, _render(reference, view, shown))


def has_same_effect(first: Targets | SourceHold, second: Targets | SourceHold) -> bool:
    """Return True if two results of a reference differ at most in their messages."""
    if isinstance(first, SourceHold) and isinstance(second, SourceHold):
        return replace(first, note=second.note) == second
    return first == second


def _note_missing_address(
    reference: Reference, document: JsonObject, found: Targets | SourceHold
) -> Targets | SourceHold:
    if isinstance(found, SourceHold) and found.expires and _lacks_address(reference, document):
        return replace(found, lack=MissingValue.ADDRESS)
    return found


def _lacks_address(reference: Reference, document: JsonObject) -> bool:
    """Return True if a referenced object has a load balancer, and its status reports no address."""
    if reference.kind_name == "services" and read_field(document, "spec", "type") != "LoadBalancer":
        return False
    path = LOAD_BALANCER_PATHS.get(reference.kind_name)
    return path is not None and not read_field(document, *path)


def _resolve_limited(reference: Reference, document: JsonObject | Gone, shown: str) -> Targets | SourceHold:
    """Render the template without the hidden fields. Every failure has the same message."""
    only_name: JsonObject = {
        "apiVersion": "",
        "kind": "",
        "metadata": {"namespace": reference.namespace, "name": reference.name},
    }
    public = keep_public_fields(reference.kind_name, only_name if isinstance(document, Gone) else document)
    if _reads_hidden_field(reference, public):
        return _conceal(shown, expires=False)  # a hidden field is not known to be empty, so the records stay
    if isinstance(document, Gone):
        return _conceal(shown, expires=True)

    found = _render(reference, public, shown)
    if isinstance(found, SourceHold):
        return _note_missing_address(reference, document, _conceal(shown, expires=found.expires))
    # A template can give a target without reading anything. Its record would tell that a hidden object exists.
    is_visible = has_address(reference.kind_name, document) or _lacks_address(reference, document)
    return found if is_visible else _conceal(shown, expires=False)


def _reads_hidden_field(reference: Reference, public: JsonObject) -> bool:
    try:
        reference.template.render(as_value(public))
    except MissingKeyError as error:
        return not is_public_field(reference.kind_name, error.key)
    except TemplateError:
        return False
    return False


def _conceal(shown: str, *, expires: bool) -> SourceHold:
    """Return a hold whose message is the same for a missing and a hidden object."""
    note = f"target-from: {shown} does not exist, has no address, or hides from this namespace what the template reads"
    return SourceHold(UNRESOLVED, note, expires=expires)


def _render(reference: Reference, document: JsonObject, shown: str) -> Targets | SourceHold:
    try:
        output = reference.template.render(as_value(document))
    except LimitError as error:
        return _wrong(f"has a template that exceeds a limit: {error}")
    except TemplateError as error:
        return _empty(f"the template does not fit {shown}: {error}")
    values = tuple(dict.fromkeys(value for part in output.split(",") if (value := part.strip().lower())))
    if not values:
        return _empty(f"the template returns nothing for {shown}")
    targets, findings = sort_targets(values)
    if findings or not all(map(is_fully_qualified, targets.names)):
        problem = f"returns something that is neither an IP address nor a full host name for {shown}"
        return _wrong(f"{problem}; separate several with commas")
    return targets


def _path_problem(resource: str, group: str, names: list[str]) -> str:
    if _RESOURCE.fullmatch(resource) is None or (group and _NAME.fullmatch(group) is None):
        return f"must begin with a plural resource name and, outside the core group, its group: {_GRAMMAR}"
    if _is_refused(resource, group):
        return "names a Secret, a Namespace or an object of this controller's own kinds: these are never read"
    if not all(_NAME.fullmatch(name) and len(name) <= OBJECT_NAME_MAX_LENGTH for name in names):
        return f"has an invalid name or namespace: write {_GRAMMAR}"
    return ""


def _is_refused(resource: str, group: str) -> bool:
    if not group:
        return resource in REFUSED_RESOURCES
    return any(is_subdomain(group, refused) for refused in REFUSED_GROUPS)


def _wrong(problem: str) -> SourceHold:
    return SourceHold(UNRESOLVED, f"target-from {problem}; published records are kept, nothing new is published")


def _empty(problem: str) -> SourceHold:
    return SourceHold(UNRESOLVED, f"target-from: {problem}", expires=True)
