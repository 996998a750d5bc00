"""Every other provider, through the bridge: the instance with the provider's container, and the zones. Pure."""

from collections.abc import Mapping
from typing import get_args

from kubectl_dns.commands.migrate.external_dns.bridge import instance, server, sidecar, zones
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.flags import Given
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.providers.ttls import seconds
from kubectl_dns.commands.migrate.external_dns.reading.shapes import text
from kubectl_dns.terminal import manual
from libdnsapi.api.externaldns.dnsprovider import DEFAULT_TTL
from libdnsapi.api.externaldns.pipeline_types.bridge import INSTANCE, RECORD_TYPES, TXT, TYPE
from libdnsapi.api.providers.bridge.identity import DEFAULT_TYPES, BridgeType

_BARE_TXT = ("adguard", "mikrotik", "unifi")
"""Words in the images of webhooks that take TXT values without quotes."""
_HIDDEN = {"unifi": "MX"}


def translate(draft: Draft, given: Mapping[str, Given]) -> None:
    """Set the pipeline's default TTL. Without --zone, also set its bridge instance and zones."""
    is_built_in = draft.get_value("provider") != TYPE
    _ttl(draft)
    if draft.spec.pop("zoneIDFilter", None):
        words = "the instance of the Zones decides" if is_built_in else "ExternalDNS ignores it with this provider"
        draft.revise("zone-id-filter", SettingOutcome.NOT_NEEDED, words)
    dry_run = given.get("dry-run")
    if dry_run is not None and "true" in dry_run.values and not is_built_in:
        draft.notes = [note for note in draft.notes if note.subject != dry_run.subject]
        words = "ExternalDNS does not pass it to a webhook, which may have written. dnsapi writes once the preview ends"
        draft.note(SettingOutcome.WIDER, dry_run.subject, words)
    if not draft.request.zones:
        zones.translate(draft)
        _instance(draft, given, is_built_in=is_built_in)
    words = f"is best effort, and passes on no annotations such as webhook-*; see {manual.page('how-to/migrate.md')}"
    draft.note(SettingOutcome.REMARK, "the bridge", words)


def _ttl(draft: Draft) -> None:
    ttl = seconds(draft, "min-ttl")
    draft.put("spec.defaults.ttl", ttl or DEFAULT_TTL)
    if not ttl:
        words = f"records keep theirs; new and edited ones get {DEFAULT_TTL}. For another, add --set min-ttl=60s"
        draft.note(SettingOutcome.REMARK, "TTL", words)


def _types(draft: Draft, image: str) -> None:
    """Let the identity have the types that ExternalDNS published, and write TXT as this webhook needs it."""
    hidden = {type_ for word, type_ in _HIDDEN.items() if word in image}
    published = draft.spec["allowedRecords"]["types"]
    known = set(get_args(BridgeType)) - hidden
    for name in (name for name in published if name not in known):
        cause = "this webhook does not list the type" if name in hidden else "the bridge has no such type"
        words = f"{cause}. Its records stay, and nobody updates them"
        draft.note(SettingOutcome.UNSUPPORTED, f"--managed-record-types={name}", words)
    if more := [name for name in published if name in known and name not in DEFAULT_TYPES]:
        draft.put(f"spec.config.{RECORD_TYPES}", ",".join((*DEFAULT_TYPES, *more)))
    if any(word in image for word in _BARE_TXT):
        draft.put(f"spec.config.{TXT}", "Bare")


def _instance(draft: Draft, given: Mapping[str, Given], *, is_built_in: bool) -> None:
    port = sidecar.PORT if is_built_in else sidecar.port(draft)
    if port is None:
        return
    container = server.container(draft, given) if is_built_in else sidecar.container(draft)
    if container is not None:
        _types(draft, "" if is_built_in else text(container, "image").rpartition("/")[2])
        name = instance.name_of(draft.name)
        original = draft.installation.container if is_built_in else container
        draft.put(f"spec.config.{INSTANCE}", name)
        draft.put(f"bridge.instances.{name}", instance.values(draft, container, original, port))
