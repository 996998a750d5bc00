"""The settings in `spec.config` for a pipeline of the type `webhook`."""

import re
from collections.abc import Iterator, Mapping
from typing import get_args

from pydantic import ValidationError

from libdnsapi.api.externaldns.pipeline_types.settings import PipelineType, Setting
from libdnsapi.api.provider_table import INSTANCE_PATTERN
from libdnsapi.api.providers.bridge.identity import (
    MAX_ZONES,
    BridgeIdentitySpec,
    BridgeType,
    BridgeZone,
    TxtForm,
    Witness,
)
from libdnsapi.api.providers.bridge.names import INSTANCE_WORDS

TYPE = "webhook"
INSTANCE, ZONES, RECORD_TYPES, TXT = "webhook-instance", "webhook-zones", "webhook-types", "webhook-txt"
ZONE_WORDS = "DOMAIN=NAME/TYPE, such as example.com=_dnsapi/TXT"
_LABEL = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?"
_ZONE = re.compile(rf"(?P<domain>{_LABEL}(\.{_LABEL})*)\.?=(?P<name>[^/]+)/(?P<type>[^/]+)")
_ANY_TYPE = "|".join(get_args(BridgeType))


def entries(text: str) -> list[str]:
    """Return the entries of a setting, which commas or white space separate."""
    return text.replace(",", " ").split()


def zone_of(entry: str) -> BridgeZone | None:
    """Parse an entry of `webhook-zones` into a domain and its known record (witness). None if it is malformed."""
    if (match := _ZONE.fullmatch(entry.lower())) is None:
        return None
    try:
        return BridgeZone(domain=match["domain"], witness=Witness(name=match["name"], type=match["type"].upper()))
    except ValidationError:
        return None


def zones_of(config: Mapping[str, str]) -> tuple[BridgeZone, ...]:
    """Return the zones that `webhook-zones` names correctly."""
    return tuple(filter(None, map(zone_of, entries(config.get(ZONES, "")))))


def zone_problems(text: str) -> Iterator[str]:
    """Yield what is wrong with a value of `webhook-zones`."""
    listed, zones = entries(text), zones_of({ZONES: text})
    if wrong := [entry for entry in listed if zone_of(entry) is None]:
        yield f'has "{wrong[0][:253]}": write {ZONE_WORDS}, where NAME is relative to DOMAIN, or @'
    elif not 1 <= len(zones) <= MAX_ZONES:
        yield f"must name 1 to {MAX_ZONES} zones, each as {ZONE_WORDS}"
    else:
        for path, words in BridgeIdentitySpec(instance="any", zones=zones).problems():
            position, _, member = path.partition("[")[2].partition("]")
            yield f'has "{listed[int(position)]}": the {"witness" if "witness" in member else "domain"} {words}'


def _problems(config: Mapping[str, str], has_secret: bool) -> Iterator[tuple[str, str]]:
    if has_secret:
        yield INSTANCE, "has its own credentials: remove spec.credentialsRef"
    if ZONES in config:
        yield from ((ZONES, words) for words in zone_problems(config[ZONES]))


TYPES = {
    TYPE: PipelineType(
        settings={
            INSTANCE: Setting(
                INSTANCE_PATTERN[1:-1], INSTANCE_WORDS, is_required=True, names_account=True, is_immutable=True
            ),
            TXT: Setting("|".join(get_args(TxtForm)), f"must be one of {', '.join(get_args(TxtForm))}"),
            RECORD_TYPES: Setting(
                rf"\s*({_ANY_TYPE})([\s,]+({_ANY_TYPE}))*\s*",
                f"must list some of {', '.join(get_args(BridgeType))}, with commas",
            ),
            ZONES: Setting("(?s).*", "", is_required=True),  # `problems` names the entry that is wrong
        },
        has_private_zones=False,
        problems=_problems,
    )
}
