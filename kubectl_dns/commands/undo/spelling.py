"""How a rebuilt RecordSet names its Zone.

In the Zone's own namespace, `zoneRef` may omit the namespace. The history does not tell which spelling a RecordSet had,
and the API server refuses a change from one to the other. So a wrong guess would block a later apply from Git.
"""

from collections import Counter
from collections.abc import Sequence

from kubectl_dns.commands.undo.notes import Note, Remark
from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document, ZoneKey


def like_the_others(
    zone: ZoneKey, made: Sequence[Document], existing: Sequence[Document]
) -> tuple[list[Document], list[Note]]:
    """Write `zoneRef` in new manifests as most RecordSets in the Zone's namespace do. Add a note if it is a guess."""
    namespace, name = zone
    own = [one for one in existing if one["metadata"]["namespace"] == namespace and claims.zone_of(one) == zone]
    new = {key for key in map(claims.key_of, made) if key[0] == namespace} - set(map(claims.key_of, own))
    is_long = Counter("namespace" in one["spec"]["zoneRef"] for one in own)
    reference = {"name": name} if is_long[False] > is_long[True] else {"namespace": namespace, "name": name}
    spelt = [
        one | {"spec": one["spec"] | {"zoneRef": {**reference}}} if claims.key_of(one) in new else one for one in made
    ]
    written = ", ".join(f"{field}: {value}" for field, value in reference.items())
    return spelt, [Note(Remark.SPELLING, f"zoneRef: {{{written}}}")] if new and len(is_long) != 1 else []
