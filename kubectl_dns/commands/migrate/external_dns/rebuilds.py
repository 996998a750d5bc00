"""Translates `--rebuildable`: ExternalDNS finds its records again after a rebuild, and a plain Zone does not. Pure."""

import json
import re
from hashlib import sha256

from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.flags import DEFAULTS
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.target import Target
from kubectl_dns.commands.migrate.external_dns.zones import label_of
from kubectl_dns.objects import reading
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.accounts import rebuilds
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api.dns.fields.active_passive import MAX_GROUP
from libdnsapi.api.provider_table import BUILT_IN, PIPELINE_PROVIDERS
from libdnsapi.api.source_metadata.names import PIPELINE_LABEL

OPTION = "--rebuildable"
(_DEFAULT_OWNER,) = DEFAULTS["txt-owner-id"]
_HASH_LENGTH = 8


def translate(draft: Draft, installed: Target) -> None:
    """Make a pipeline's Zones rebuildable, or say that they are not. Call this when its Zones are chosen."""
    provider = PIPELINE_PROVIDERS[draft.spec["type"]]
    if "zones" in draft.spec and not draft.request.zones:
        return  # the Zones are those of another pipeline of this call
    if draft.request.zones and not _list_unprepared(draft, installed):
        return

    if not draft.request.rebuildable:
        _tell_of_loss(draft, has_option=provider.can_be_passive)
    elif not provider.can_be_passive:
        draft.note(SettingOutcome.REFUSED, OPTION, rebuilds.describe_unsupported(provider))
    elif _has_plain_preview(draft, installed):
        words = (
            "the Zones of an earlier preview lack this option, and would publish nothing if they got it now. "
            f"Abandon that preview first: see {manual.page('how-to/migrate.md')}"
        )
        draft.note(SettingOutcome.REFUSED, OPTION, words)
    else:
        _add_field(draft, installed)
        draft.needs_cluster_name = not any(installed.setting(row.name, "cluster-name") for row in BUILT_IN)


def derive_group(owner_id: str) -> str:
    """Return a valid group for an owner id: `prod` stays, and `EKS_Prod` becomes `eks-prod-` and a hash."""
    readable = re.sub(r"[^a-z0-9-]+", "-", owner_id.lower()).strip("-")
    if readable == owner_id and 0 < len(readable) <= MAX_GROUP:
        return owner_id

    # Only one cluster of a group publishes, so two owner ids must not get the same group.
    digest = sha256(owner_id.encode()).hexdigest()[:_HASH_LENGTH]
    beginning = readable[: MAX_GROUP - _HASH_LENGTH - 1]
    return f"{beginning}-{digest}".lstrip("-")


def _tell_of_loss(draft: Draft, *, has_option: bool) -> None:
    words = (
        "ExternalDNS takes its records back by itself. After the switch, they keep their old addresses until you run "
        f"`{spell_dns('take-over')}`"
    )
    if has_option:
        words += f". To need no command, add {OPTION} before you apply the preview"
    draft.note(SettingOutcome.REMARK, "a rebuilt cluster", words)


def _add_field(draft: Draft, installed: Target) -> None:
    owner_id = draft.get_value("txt-owner-id") or _DEFAULT_OWNER
    field = rebuilds.build_active_passive(derive_group(owner_id))
    if draft.request.zones:
        # A Zone that gets the field before it owns a record becomes passive.
        words = (
            f"this Zone is not rebuildable yet. After the switch, set spec.activePassive to {json.dumps(field)} in its "
            "manifest, or in the pipeline that made it. If it has a group, keep that"
        )
        for name in _list_unprepared(draft, installed):
            draft.note(SettingOutcome.REMARK, name, words)
    else:
        draft.spec["activePassive"] = field

    price = (
        "any new cluster with these Zones, their credentials and the same cluster name takes the names, even while "
        "this one runs. That includes a test copy, so give each copy its own cluster name"
    )
    draft.note(SettingOutcome.REMARK, OPTION, price)
    if owner_id == _DEFAULT_OWNER:
        words = (
            f"the group is {_DEFAULT_OWNER}, like the owner id of many clusters, and only one cluster of a group "
            "publishes. If another cluster writes into these zones, choose a group of your own before you apply it"
        )
        draft.note(SettingOutcome.NARROWER, "spec.activePassive.group", words)


def _list_unprepared(draft: Draft, installed: Target) -> list[str]:
    """Return the Zones of `--zone` that are not known to be rebuildable."""
    prepared = {str(zone.key) for zone in installed.zones if _is_rebuildable(zone)}
    return [name for name in dict.fromkeys(draft.request.zones) if name not in prepared]


def _has_plain_preview(draft: Draft, installed: Target) -> bool:
    """Return True if a preview of this pipeline has made Zones without the field. Only a new Zone activates itself."""
    existing = reading.index_by_key(installed.pipelines).get(draft.key)
    if draft.request.zones or (existing is not None and not existing.spec.preview):
        return False
    own = [zone for zone in installed.zones if zone.metadata.labels.get(PIPELINE_LABEL) == label_of(draft)]
    return not all(map(_is_rebuildable, own))


def _is_rebuildable(zone: Zone) -> bool:
    return zone.spec.active_passive is not None and zone.spec.active_passive.is_automatic
