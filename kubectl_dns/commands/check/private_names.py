"""Lists the names of private Zones that a public Zone still publishes, although no object asks for that."""

from collections import defaultdict
from collections.abc import Iterable, Iterator

from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.diagnosis.record_index import Pair
from kubectl_dns.shared.installation.finding import Finding
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.private_names import PrivateNameRole, read_role


def findings(pairs: Iterable[Pair]) -> Iterator[Finding]:
    """Yield a finding for each public Zone. It has all names, because no other command lists them."""
    names = defaultdict[ObjectKey, set[str]](set)
    for claim, record in pairs:
        is_kept = read_role(claim.metadata.annotations) is PrivateNameRole.KEPT
        if is_kept and not record.deleted and not record.is_copy:
            names[record.zone].add(record.name)

    for zone in sorted(names):
        message = (
            f"the public Zone {zone} still publishes names of a private Zone: {', '.join(sorted(names[zone]))}. "
            "To withdraw a name, delete its RecordSets in the public Zone"
        )
        yield Finding("private-names", ExplanationResult.INFO, message, "how-to/child-zones.md")
