"""What an import needs of the Zone: its manifest with spec.protection, and its owner's consent to adoptions."""

from collections.abc import Iterator, Sequence

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import sharing, zone_facts
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.exports.manifests import written_metadata
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.names import API_VERSION


def protected(zone: Zone) -> Document | None:
    """Return the manifest that protects a stored Zone, or None if it is protected already."""
    if zone_facts.is_protected(zone):
        return None
    if zone_facts.is_managed(zone):
        raise CommandError(f"--protect: a pipeline manages {zone_facts.title(zone)}", "Set spec.protection there.")
    spec = zone.document["spec"] | {"protection": {}}
    return {"apiVersion": API_VERSION, "kind": "Zone", "metadata": written_metadata(zone), "spec": spec}


def list_notes(stored: Zone, printed: Document | None, adopting: Sequence[Document]) -> Iterator[str]:
    """Yield the lines for the summary. `printed` is the result of `protected`, and `adopting` are RecordSets."""
    zone = stored
    if printed is not None:
        zone = Zone.read(printed)  # the Zone as it is after the import
        yield f"the result has {zone_facts.title(zone)} with spec.protection; it replaces your manifest of that Zone"
    namespaces = {manifest["metadata"].get("namespace", "other namespaces") for manifest in adopting}
    if needy := sorted(namespace for namespace in namespaces if sharing.needs_permission(zone, namespace)):
        take_over = spell_dns("take-over", namespace=zone.key.namespace)
        yield f"after you apply it, the Zone's owner confirms the adoptions of {', '.join(needy)} with: {take_over}"
