"""Reads ExternalDNS's settings for routing policies, and converts them to RecordSet options. Pure."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Self

from pydantic import JsonValue

from libdnsapi.api.meta import JsonObject

ANNOTATION, PROPERTY = "aws-", "aws/"
"""The prefix of a setting's name in an annotation, and in a property of a DNSEndpoint."""
_CONTINENT, _COUNTRY, _SUBDIVISION = (f"geolocation-{part}-code" for part in ("continent", "country", "subdivision"))
_MULTIVALUE, _HEALTH_CHECK = "multi-value-answer", "health-check-id"
_IDENTIFIER_MAX_LENGTH = 128


@dataclass(frozen=True, slots=True)
class _Setting:
    """A setting's place in a RecordSet's options, and its valid values in upper or lower case."""

    option: str
    pattern: str
    expected: str
    convert: Callable[[str], JsonValue] = str.upper
    part: str = ""


SETTINGS: Mapping[str, _Setting] = {
    "weight": _Setting("weight", r"\+?0{0,9}(1?[0-9]?[0-9]|2[0-4][0-9]|25[0-5])", "a whole number from 0 to 255", int),
    "failover": _Setting("failover", "primary|secondary", "PRIMARY or SECONDARY", str.capitalize),
    "region": _Setting("latencyRegion", r"[a-z]{1,9}(-[a-z]{1,16}){1,3}-[0-9]", "a region like us-east-1", str.lower),
    _CONTINENT: _Setting("geolocation", "AF|AN|AS|EU|NA|OC|SA", "AF, AN, AS, EU, NA, OC or SA", part="continent"),
    _COUNTRY: _Setting("geolocation", r"[A-Z]{2}|\*", "a country code like DE, or *", part="country"),
    _SUBDIVISION: _Setting("geolocation", "[A-Z0-9]{1,3}", "a code like CA", part="subdivision"),
    _MULTIVALUE: _Setting("multiValueAnswer", "true", "true or false", bool),
    _HEALTH_CHECK: _Setting("healthCheckID", "[-0-9a-z]{1,64}", "the id of a health check", str.lower),
}
_UNSUPPORTED = tuple(f"geoproximity-{part}" for part in ("region", "bias", "coordinates", "local-zone-group"))


class RoutingWishError(ValueError):
    """The settings do not describe a valid member. The text is for the object's owner."""


@dataclass(frozen=True, slots=True)
class RoutingOptions:
    """The set identifier and the routing settings of an object, as written; both empty for a simple record."""

    identifier: str = ""
    settings: tuple[tuple[str, str], ...] = ()
    prefix: str = ANNOTATION

    @classmethod
    def read(cls, identifier: str, prefix: str, get: Callable[[str], str | None]) -> Self:
        """Read the settings of a routing policy. `get` looks up a setting by its prefixed name."""
        given = ((name, get(prefix + name)) for name in (*SETTINGS, *_UNSUPPORTED))
        settings = tuple((name, text.strip()) for name, text in given if text is not None)
        return cls(identifier, tuple((name, text) for name, text in settings if text or name == _MULTIVALUE), prefix)

    def over(self, other: RoutingOptions) -> RoutingOptions:
        """Return these routing settings, with `other` as the default for unset fields."""
        if not self.identifier and not self.settings:
            return other
        settings = dict(other.settings) | dict(self.settings)
        return RoutingOptions(self.identifier or other.identifier, tuple(settings.items()), self.prefix)

    @property
    def written(self) -> list[str]:
        """The settings that are set, under the names that the object's owner used."""
        return [self.prefix + name for name in self._given()]

    @property
    def is_geoproximity(self) -> bool:
        """True if the settings ask for geoproximity routing, which dnsapi does not support."""
        return any(name in _UNSUPPORTED for name, _ in self.settings)

    def options(self) -> JsonObject:
        """Return the member's part of a RecordSet's options. Raises RoutingWishError."""
        given = self._given()
        options: JsonObject = {}
        for name, text in given.items():
            value, setting = self._value(name, text), SETTINGS[name]
            there = options.get(setting.option)
            parts = there if isinstance(there, dict) else {}
            options[setting.option] = {**parts, setting.part: value} if setting.part else value
        if problem := self._identifier_problem() or self._policy_problem(given):
            raise RoutingWishError(problem)
        return options

    def _given(self) -> dict[str, str]:
        """Return the routing settings that take effect.

        ExternalDNS documents a blank `multi-value-answer`, but charts write blanks for unset values. So it counts only
        for a member that has no other policy.
        """
        given = dict(self.settings)
        multivalue = given.pop(_MULTIVALUE, "false")
        if not multivalue and self.identifier and given.keys() <= {_HEALTH_CHECK}:
            multivalue = "true"
        return given if multivalue.lower() in {"", "false"} else {**given, _MULTIVALUE: multivalue}

    def _value(self, name: str, text: str) -> JsonValue:
        setting = SETTINGS.get(name)
        if setting is None:
            problem = f"{self.prefix}{name} is not supported"
        elif not re.fullmatch(setting.pattern, text, re.IGNORECASE | re.ASCII):
            problem = f"{self.prefix}{name} is {text[:40]!r}, but must be {setting.expected}"
        else:
            return setting.convert(text)
        raise RoutingWishError(problem)

    @property
    def identifier_name(self) -> str:
        """The name of the set identifier setting, as the object's owner writes it."""
        return "set-identifier" if self.prefix == ANNOTATION else "setIdentifier"

    def _identifier_problem(self) -> str | None:
        if len(self.identifier) > _IDENTIFIER_MAX_LENGTH or not self.identifier.isprintable():
            return f"{self.identifier_name} must be one line of at most {_IDENTIFIER_MAX_LENGTH} characters"
        return None

    def _policy_problem(self, given: Mapping[str, str]) -> str | None:
        policies = [self.prefix + name for name in given if name not in (_HEALTH_CHECK, _SUBDIVISION)]
        if _SUBDIVISION in given and given.get(_COUNTRY, "*") == "*":
            return f"{self.prefix}{_SUBDIVISION} needs a country in {self.prefix}{_COUNTRY}"
        if not policies:
            return f"{self.identifier_name} needs a routing policy, such as {self.prefix}weight"
        return f"set only one of {', '.join(policies)}" if len(policies) > 1 else None


SIMPLE = RoutingOptions()
