"""Public and private hosted zones: which of them ExternalDNS served, and whether named Zones fit that. Pure."""

from collections import Counter
from collections.abc import Sequence

from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.shapes import text
from kubectl_dns.objects.models import Zone
from libdnsapi.api.externaldns.pipeline_types.table import DESCRIBED

FLAG = "aws-zone-type"
BOTH = frozenset({"public", "private"})
_SUBJECT = "private hosted zones"


def translate(draft: Draft) -> None:
    """Set the pipeline's zone type. It is always written, because the default would select only public zones."""
    given = draft.get_value(FLAG)
    if given and given not in BOTH:
        draft.revise(
            FLAG, SettingOutcome.REFUSED, "must be public or private. ExternalDNS finds no zone with another value"
        )
        return
    draft.put(f"spec.config.{FLAG}", given or "any")
    if given != "public":
        words = (
            "ExternalDNS wrote a name into all that match; dnsapi uses only the one with the longest domain. For "
            "several, translate once for each, with --set zone-id-filter=ID and --name"
        )
        draft.note(SettingOutcome.REMARK, _SUBJECT, words)


def types_of(draft: Draft) -> frozenset[str]:
    """Return the types of zones that a pipeline uses."""
    if described := DESCRIBED.get(draft.spec.get("type", "")):
        is_managed = "zones" not in draft.spec and not draft.request.zones
        return BOTH & {described.wanted_visibility(draft.spec.get("config", {}), is_managed=is_managed)} or BOTH
    return BOTH & {text(draft.spec, f"config.{FLAG}")} or BOTH


def type_of(zone: Zone) -> str:
    """Return the type of a Zone."""
    return (zone.status.visibility or "public").lower()


def check_named(draft: Draft, zones: Sequence[Zone]) -> None:
    """Report the Zones of `--zone` that the pipeline would not use, and a type for which none is named."""
    alike = Counter((zone.spec.domain_name, type_of(zone)) for zone in zones)
    described = DESCRIBED.get(draft.spec["type"])
    flag = (described.visibility_key or "provider") if described else FLAG
    for zone in zones:
        if type_of(zone) not in types_of(draft):
            draft.note(
                SettingOutcome.REFUSED, f"--zone {zone.key}", f"this Zone is {type_of(zone)}, and --{flag} excludes it"
            )
        elif alike[zone.spec.domain_name, type_of(zone)] > 1:
            words = "a pipeline has one Zone of a domain and type. Translate once for each, with --name"
            draft.note(SettingOutcome.REFUSED, f"--zone {zone.key}", words)
    if text(draft.spec, f"config.{FLAG}") == "any" and {type_ for _, type_ in alike} != BOTH:
        words = "ExternalDNS served public and private hosted zones. One that has no Zone here gets no more updates"
        draft.note(SettingOutcome.REMARK, "--zone", words)
