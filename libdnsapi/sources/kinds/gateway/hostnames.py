"""The annotation `hostname` on a Gateway, which has no effect: only routes and Services ask for names. Pure."""

from collections.abc import Mapping

from libdnsapi.sources.objects.annotations import Annotations
from libdnsapi.sources.objects.endpoints import legal_hostnames

ADVICE = (
    "The annotation hostname has no effect on a Gateway. Put the name into spec.hostnames of a route, or move the"
    " annotation to spec.infrastructure.annotations, so that the Gateway's Service gets it"
)


def list_ignored_names(annotations: Mapping[str, str]) -> tuple[str, ...]:
    """Return the names in a Gateway's annotation `hostname`, unless the Gateway is for another controller."""
    parsed = Annotations(annotations)
    if not parsed.is_for_us:
        return ()
    names, _ = legal_hostnames(parsed.items("hostname"))
    return names
