"""Tells whether the RecordSets of a request show the present version of its object.

The list of problems overlooks a small difference, such as a second address, because the name works. `wait` must not.
"""

from collections.abc import Sequence
from datetime import datetime

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.managed_fields import list_managed_fields
from kubectl_dns.objects.models import Stored
from kubectl_dns.objects.source_kinds import Source
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.sources.forecast.outcomes import Outcome
from libdnsapi.sources.objects.annotations import Annotations, spelled_out, ttl_seconds, yes_or_no
from libdnsapi.sources.records.published import targets_of
from libdnsapi.sources.records.recordsets import DesiredRecordSet

_PROXIED = "cloudflare-proxied"


def is_followed(source: Source, outcome: Outcome, *, is_assumed: bool) -> bool:
    """Return True if the sources have nothing left to write. With `is_assumed`, the pipeline's defaults are unknown."""
    if outcome.entries:
        return _follows_entries(outcome, is_assumed=is_assumed)

    for wanted in outcome.wanted:
        in_zone = [stored for stored in outcome.stored if stored.zone_key == wanted.zone]
        if in_zone and wanted.pipeline.policy == "create-only":
            continue
        if not any(_is_written(wanted, stored, source, is_assumed=is_assumed) for stored in in_zone):
            return False

    # With the policy sync, a RecordSet of a type that is no longer wanted must be gone too.
    if {wanted.pipeline.policy for wanted in outcome.wanted} != {"sync"}:
        return True
    types = {wanted.type for wanted in outcome.wanted}
    return all(stored.spec.type in types for stored in outcome.stored)


def _follows_entries(outcome: Outcome, *, is_assumed: bool) -> bool:
    """Compare a DNSEndpoint with its RecordSets, which carry a digest of its entries."""
    zones = {stored.zone_key for stored in outcome.stored}
    has_all_zones = is_assumed or all(wanted.zone in zones for wanted in outcome.wanted)
    return has_all_zones and all(map(outcome.is_followed_by, outcome.stored))


def _is_written(wanted: DesiredRecordSet, stored: RecordSet, source: Source, *, is_assumed: bool) -> bool:
    if stored.spec.to_json() == wanted.spec:
        return True
    if stored.spec.type is not wanted.type:
        return False
    new = RecordSet.model_validate(wanted.body())
    if targets_of(stored) != targets_of(new):
        return False

    old_options = stored.spec.options or {}
    annotations = Annotations(source.document["metadata"].get("annotations") or {})
    knows_proxy = not is_assumed or _chooses_proxy(annotations)
    if not _has_options(old_options, new.spec.options or {}, knows_proxy=knows_proxy):
        return False

    # A proxied record has the provider's TTL, whatever the object says.
    knows_ttl = not is_assumed or (_chooses_ttl(annotations) and not old_options.get("proxied"))
    return not knows_ttl or stored.spec.ttl == new.spec.ttl


def _has_options(stored: Document, wanted: Document, *, knows_proxy: bool) -> bool:
    """Return True if the wanted options are stored. An alias is compared as a target, and False counts as absent."""
    names = [name for name, value in wanted.items() if value and name != "alias"]
    if knows_proxy:
        names.append("proxied")
    return all((stored.get(name) or None) == (wanted.get(name) or None) for name in names)


def _chooses_proxy(annotations: Annotations) -> bool:
    """Return False also for an invalid value, because the pipeline's default then applies."""
    return yes_or_no(spelled_out(_PROXIED, annotations.get(_PROXIED) or "")) is not None


def _chooses_ttl(annotations: Annotations) -> bool:
    return ttl_seconds(annotations.get("ttl") or "") is not None


def is_written_after(record_sets: Sequence[Stored], source: Source) -> bool:
    """Return True if the sources wrote a spec after the object's last change, so that they have seen this version.

    What still differs then comes from a setting that the user cannot see. The times have only whole seconds.
    """
    changed = find_last_change(source)
    if changed is None:
        return False
    for record_set in record_sets:
        for write in list_managed_fields(record_set.document):
            if write.has_spec and write.time is not None and write.time >= changed:
                return True
    return False


def find_last_change(source: Source) -> datetime | None:
    """Return when an object or its status was last written, if the API server has noted that."""
    return max((write.time for write in list_managed_fields(source.document) if write.time is not None), default=None)
