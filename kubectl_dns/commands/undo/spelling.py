"""How a rebuilt RecordSet names its Zone.

In the Zone's own namespace, `zoneRef` may omit the namespace. The history does not tell which spelling a RecordSet had,
and the API server refuses a change from one to the other. So a wrong guess would block a later apply from Git.
"""

from collections.abc import Sequence

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo.manifests import read_key
from kubectl_dns.commands.undo.notes import Note, Remark
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.models import RecordSet
from libdnsapi.api.meta import ObjectKey


def spell_zone_references(
    zone: ObjectKey, manifests: Sequence[Document], existing: Sequence[RecordSet]
) -> tuple[list[Document], list[Note]]:
    """Write `zoneRef` in new manifests as most RecordSets in the Zone's namespace do. Add a note if it is a guess."""
    own = [claim for claim in existing if claim.metadata.namespace == zone.namespace and claim.zone_key == zone]
    short_count = sum(claim.spec.zone_ref.namespace is None for claim in own)
    long_count = len(own) - short_count
    reference = {"name": zone.name} if short_count > long_count else as_reference(zone)

    own_keys = {claim.key for claim in own}
    spelt = []
    has_new = False
    for manifest in manifests:
        key = read_key(manifest)
        if key.namespace == zone.namespace and key not in own_keys:
            has_new = True
            spelt.append(manifest | {"spec": manifest["spec"] | {"zoneRef": dict(reference)}})
        else:
            spelt.append(manifest)

    is_unanimous = bool(own) and 0 in {short_count, long_count}
    if is_unanimous or not has_new:
        return spelt, []
    written = ", ".join(f"{field}: {value}" for field, value in reference.items())
    return spelt, [Note(Remark.SPELLING, f"zoneRef: {{{written}}}")]
