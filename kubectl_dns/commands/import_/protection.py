"""What an import into a protected Zone needs: the Zone's manifest with the field, and the permission to adopt."""

from collections.abc import Iterator, Sequence

from kubectl_dns.objects import sharing, zone_facts
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.exports.manifests import written_metadata
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, API_VERSION


def protected(zone: Document) -> Document | None:
    """Return the manifest that protects a stored Zone, or None if it is protected already."""
    if zone_facts.is_protected(zone):
        return None
    if zone_facts.is_managed(zone):
        raise CommandError(f"--protect: a pipeline manages {zone_facts.title(zone)}", "Set spec.protection there.")
    spec = zone["spec"] | {"protection": {}}
    return {"apiVersion": API_VERSION, "kind": "Zone", "metadata": written_metadata(zone), "spec": spec}


def notes(zone: Document, record_sets: Sequence[Document], *, is_printed: bool) -> Iterator[str]:
    """Yield the lines for the summary. `zone` is the Zone as it is after the import. The RecordSets adopt."""
    if is_printed:
        yield f"the result has {zone_facts.title(zone)} with spec.protection; it replaces your manifest of that Zone"
    adopting = {one["metadata"].get("namespace", "other namespaces") for one in record_sets}
    if needy := sorted(one for one in adopting if sharing.needs_permission(zone, one)):
        yield f"to let {', '.join(needy)} adopt, the Zone needs the annotation {ALLOW_ADOPTION_ANNOTATION}=true"
