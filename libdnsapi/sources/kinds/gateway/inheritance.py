"""The annotations that a route without its own takes from its ListenerSet, or else from its Gateway. Pure."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.meta import KubernetesObject
from libdnsapi.sources.kinds.gateway.attachment import Attachment
from libdnsapi.sources.kinds.gateway.model import GATEWAY, LISTENER_SET
from libdnsapi.sources.kinds.gateway.targets import RouteView
from libdnsapi.sources.objects.annotations import (
    Annotations,
    SourceFinding,
    choice_problem,
    spelled_out,
    ttl_problem,
    ttl_seconds,
)
from libdnsapi.sources.objects.cloudflare import PROXIED, CloudflareOptions
from libdnsapi.sources.objects.endpoints import SourceEndpoint

_TTL = "ttl"


@dataclass(frozen=True, slots=True)
class Inherited:
    """The values as they are written. "" means that there is nothing to inherit."""

    ttl: str = ""
    proxied: str = ""

    def apply(self, endpoints: tuple[SourceEndpoint, ...]) -> tuple[SourceEndpoint, ...]:
        """Return a route's endpoints with these settings. They all have the same options."""
        if not endpoints or not (self.ttl or self.proxied):
            return endpoints
        own = endpoints[0].options
        options = replace(
            own,
            ttl=own.ttl or ttl_seconds(self.ttl),
            cloudflare=own.cloudflare.over(CloudflareOptions.read({PROXIED: self.proxied}.get)),
            differences=(*own.differences, Difference.GATEWAY_SETTINGS),
        )
        return tuple(replace(endpoint, options=options) for endpoint in endpoints)


def read_inherited(view: RouteView, attachment: Attachment) -> Inherited:
    """Return what a route inherits at one of its Gateways."""
    _, ttl = _find_annotation(view, attachment, _TTL)
    _, proxied = _find_annotation(view, attachment, PROXIED)
    return Inherited(ttl, proxied)


def report_invalid_settings(view: RouteView, attachments: Iterable[Attachment]) -> tuple[SourceFinding, ...]:
    """Report the values that a route would inherit if they were valid."""
    findings = []
    for attachment in attachments:
        parent, ttl = _find_annotation(view, attachment, _TTL)
        if ttl:
            findings.append(ttl_problem(f"{parent}: ttl", ttl))
        parent, proxied = _find_annotation(view, attachment, PROXIED)
        if proxied:
            findings.append(choice_problem(f"{parent}: {PROXIED}", PROXIED, spelled_out(PROXIED, proxied)))
    return tuple(dict.fromkeys(filter(None, findings)))


def _find_annotation(view: RouteView, attachment: Attachment, name: str) -> tuple[str, str]:
    """Return the parent that gives a route an annotation, and its value. Both are "" if none does."""
    if view.claimant.annotations.get(name) is not None:
        return "", ""
    parents: list[tuple[str, KubernetesObject]] = [(GATEWAY, attachment.gateway)]
    if attachment.listener_set is not None:
        parents.insert(0, (LISTENER_SET, view.parents.sets.found[attachment.listener_set]))
    for kind, parent in parents:
        if text := Annotations(parent.metadata.annotations).get(name):
            return f"{kind} {parent.key}", text
    return "", ""
