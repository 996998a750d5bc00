"""Reads and writes the annotation allow-marker-adoption. Core, the engine, the sources and the plugin share it.

All four settings must be the permitted ones. With a prefix or a wildcard replacement of its own choice, a team could
pass off the marker of one record as that of another.
"""

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import lru_cache
from typing import Self

from pydantic import ValidationError

from libdnsapi.api.dns.fields.adoption import MarkerSettings
from libdnsapi.api.dns.fields.marker_report import marker_settings
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import ALLOW_MARKER_ADOPTION_ANNOTATION


@dataclass(frozen=True, slots=True)
class PermittedMarkers:
    """The marker settings by which RecordSets may adopt in a Zone."""

    texts: frozenset[str] = frozenset()
    """Each as JSON, in the one spelling that equal settings have."""

    @property
    def settings(self) -> tuple[MarkerSettings, ...]:
        """The permitted settings, in a fixed order."""
        return tuple(MarkerSettings.model_validate_json(text) for text in sorted(self.texts))

    def covers(self, settings: MarkerSettings | None) -> bool:
        """Return True if these settings are among the permitted ones."""
        return settings is not None and _spell_settings(settings) in self.texts

    def covers_adoption(self, adoption: JsonObject | None) -> bool:
        """Return True if a RecordSet's `adoption` takes only records that have a permitted marker."""
        if not self.texts or adoption is None:
            return False
        try:
            return self.covers(MarkerSettings.model_validate(adoption.get("marker")))
        except ValidationError:  # it has no marker, or one of an outside provider's own form
            return False

    def extend(self, further: Iterable[MarkerSettings]) -> Self:
        """Return a permission that also covers these settings."""
        return type(self)(self.texts.union(map(_spell_settings, further)))

    def spell(self) -> str:
        """Return the annotation's value, such as `{"txtOwnerId":"prod"}`. Several settings are a list."""
        joined = ",".join(sorted(self.texts))
        return joined if len(self.texts) == 1 else f"[{joined}]"


NO_MARKERS = PermittedMarkers()


def read_permitted_markers(annotations: Mapping[str, str]) -> PermittedMarkers:
    """Return what the annotations of a Zone or ZoneUnit permit. A value with any mistake permits nothing."""
    text = annotations.get(ALLOW_MARKER_ADOPTION_ANNOTATION)
    return NO_MARKERS if text is None else _parse_value(text)


@lru_cache(maxsize=64)  # planners ask for each RecordSet
def _parse_value(text: str) -> PermittedMarkers:
    try:
        value = json.loads(text)
    except ValueError, RecursionError:
        return NO_MARKERS

    found = []
    for entry in value if isinstance(value, list) else [value]:
        settings = marker_settings(json.dumps(entry))
        if settings is None:
            return NO_MARKERS
        found.append(settings)
    return NO_MARKERS.extend(found)


def _spell_settings(settings: MarkerSettings) -> str:
    # To ExternalDNS, an empty flag is the same as none.
    given = {name: value for name, value in settings.to_json().items() if value}
    return json.dumps(given, sort_keys=True, separators=(",", ":"))
