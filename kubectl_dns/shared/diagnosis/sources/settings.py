"""Tells whether the RecordSets of a request have all that its object asks for beside the targets, such as a TTL."""

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.source_kinds import Source
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.sources.forecast.outcomes import Outcome, RequestOutcome
from libdnsapi.sources.objects.annotations import Annotations, spelled_out, ttl_seconds, yes_or_no
from libdnsapi.sources.records.recordsets import DesiredRecordSet

_PROXIED = "cloudflare-proxied"


def are_written(source: Source, outcome: Outcome, *, is_assumed: bool) -> bool:
    """Return True if the sources have no setting left to write. With `is_assumed`, the pipeline is unknown."""
    if outcome.fate in {RequestOutcome.REFUSED, RequestOutcome.NO_ADDRESS}:
        return outcome.lacks_pipeline and bool(outcome.values)
    if outcome.fate is RequestOutcome.NOT_OURS:
        return bool(outcome.values)
    updated = [wanted for wanted in outcome.wanted if wanted.pipeline.policy != "create-only"]
    if outcome.entries and (updated or is_assumed):
        # What the assumed pipeline ignores with a remark, the real one may apply.
        is_guess = is_assumed and any(remark.entry in outcome.entries for remark in outcome.remarks)
        specs = [] if is_guess else [wanted.spec for wanted in updated]
        if not all(outcome.is_followed_by(old) or old.spec.to_json() in specs for old in outcome.stored):
            return False

    for wanted in updated:
        alike = [old for old in outcome.stored if old.zone_key == wanted.zone and old.spec.type is wanted.type]
        if not alike and not is_assumed:  # another pipeline may choose other Zones and types
            return False
        if alike and not outcome.entries and not _has_settings(alike[0], wanted, source, is_assumed=is_assumed):
            return False
    return True


def _has_settings(stored: RecordSet, wanted: DesiredRecordSet, source: Source, *, is_assumed: bool) -> bool:
    if stored.spec.to_json() == wanted.spec:
        return True
    new = RecordSet.model_validate(wanted.body())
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
