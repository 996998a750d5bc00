"""What a record set publishes, in a form in which its spellings are equal. Core and `kubectl dns` share it. Pure.

For example, `2001:0db8::0001` equals `2001:db8::1`, and `proxied: false` equals no option. A provider's controller
compares in its own dialect instead. `test_one_comparison.py` checks that all agree.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from libdnsapi.api.providers.azure.resources import ALIAS_TO
from libdnsapi.dns import rdata, shown_values
from libdnsapi.dns.shown_values import ALIAS
from libdnsapi.dns.targets import normalized

Spec = Mapping[str, Any]
"""The spec of a RecordSet, its item in the ledger, or the content of a record at the provider."""
_WITHOUT_EFFECT = frozenset({"ttl", "options.ttl", "options.comment", "options.tags", "options.alias.hostedZoneID"})
"""The fields that do not change which values clients get. The name of an alias's target decides, not its zone."""
_HEALTH = "options.alias.evaluateTargetHealth"


@dataclass(frozen=True, slots=True)
class Content:
    """Two contents are equal if a provider's controller would not write to turn one into the other."""

    type: str
    values: frozenset[str]
    """The results of `read_value`."""
    fields: Mapping[str, object] = field(default_factory=dict)
    """The TTL and the options by path, such as `options.alias.dnsName`. An option that is off or empty is missing."""
    is_member: bool = field(default=False, compare=False)
    """True in a routing group. The set identifier says which record set this is, and is no part of its content."""

    def compare_fields(self, other: Content) -> dict[str, tuple[object, object]]:
        """Return this content's value and the other's, for each field that differs."""
        differing = {}
        for path in {**self.fields, **other.fields}:
            ours = self.fields.get(path)
            theirs = other.fields.get(path)
            if ours != theirs:
                differing[path] = ours, theirs
        return differing

    def answers_like(self, other: Content) -> bool:
        """Return True if clients get the same values from both, with any TTL."""
        if self.type != other.type or self.values != other.values:
            return False
        differing = self.compare_fields(other).keys() - _WITHOUT_EFFECT
        # A target's health only chooses among the members of a group. A record set that is alone always answers.
        if not self.is_member and not other.is_member:
            differing.discard(_HEALTH)
        return not differing

    def has_same_targets(self, other: Content) -> bool:
        """Return True if both have the same values, whatever their options. A CNAME equals an alias with its target."""
        if self.host or other.host:
            return self.host == other.host
        return self.type == other.type and self.values == other.values

    @property
    def host(self) -> str:
        """The name that a CNAME or an alias leads to, or "". An alias of an Azure resource has none."""
        if len(self.values) != 1:
            return ""
        (value,) = self.values
        if value.startswith(ALIAS):
            return value.removeprefix(ALIAS)
        is_cname = self.type == "CNAME" and not value.startswith(ALIAS_TO)
        return value if is_cname else ""

    @property
    def alias_target(self) -> str:
        """The name or the resource id in a spec's alias, or ""."""
        return str(self.fields.get("options.alias.dnsName") or self.fields.get("options.alias.resourceID") or "")


def read_content(spec: Spec) -> Content:
    """Return the content of a spec. If its body has the wrong form or an unknown type, the content has no values."""
    type_ = str(spec.get("type"))
    options = _normalise_options(spec.get("options") or {})
    try:
        texts = shown_values.values({**spec, "options": options})
    except AttributeError, KeyError, TypeError:
        texts = ()
    values = frozenset(read_value(type_, str(text)) for text in texts)

    fields: dict[str, object] = {"ttl": spec.get("ttl")}
    fields.update(_list_set_fields("options", options))
    return Content(type_, values, fields, is_member=bool(spec.get("setIdentifier")))


def read_shown_content(type_: str, texts: Iterable[str]) -> Content:
    """Return the content of values as `kubectl dns records` shows them, such as a DNS answer. It has no fields."""
    return Content(type_, frozenset(read_value(type_, text) for text in texts))


def read_value(type_: str, text: str) -> str:
    """Return one text for all spellings of a shown value. A value that cannot be read equals only itself."""
    from libdnsapi.dns.presentation import meaning  # noqa: PLC0415 — simple commands start without dnspython

    if text.startswith(ALIAS):
        return ALIAS + normalized(text.removeprefix(ALIAS))
    if rdata.is_text(type_):
        return text  # A shown text has only one spelling, and may be longer than a zone file's strings.
    (value,) = meaning(type_, [text]) or [text]
    return value


def has_same_values(spec: Spec, other: Spec) -> bool:
    """Return True if all clients of one record set would get the same values from the other.

    A member of a routing group answers only some clients, and the values of `fromZone` are not in the spec.
    """
    for record_set in (spec, other):
        if record_set.get("setIdentifier") or shown_values.child_of(record_set, ""):
            return False
    content = read_content(spec)
    return bool(content.values) and content.answers_like(read_content(other))


def find_wildcard_answer(spec: Spec, asked_types: Collection[str], wildcard: Sequence[Spec]) -> int | None:
    """Return which of a wildcard's address records answers as a spec asks, or None.

    `asked_types` are all that the spec's namespace wants at the host. Its clients must not get other addresses in a
    family that it has not asked for.
    """
    content = read_content(spec)
    found = None
    for index, other in enumerate(wildcard):
        has_same_host = bool(content.host) and content.host == read_content(other).host
        if other["type"] not in asked_types and not has_same_host:
            return None
        if has_same_values(spec, other) or (has_same_host and _can_replace_alias(other, spec)):
            found = index
    return found


def _can_replace_alias(cname: Spec, alias: Spec) -> bool:
    """Return True for a simple CNAME and a simple alias. With one target, the CNAME gives all that the alias would."""
    is_simple = not cname.get("setIdentifier") and not alias.get("setIdentifier")
    return is_simple and cname["type"] == "CNAME" and alias["type"] != "CNAME"


def hides_values(spec: Spec) -> bool:
    """Return True if DNS answers with the addresses of a proxy, and so hides the record's own values."""
    return bool((spec.get("options") or {}).get("proxied"))


def _normalise_options(written: Spec) -> dict[str, Any]:
    options = dict(written)
    if isinstance(options.get("alias"), dict):
        options["alias"] = _normalise_alias(options["alias"])
    if isinstance(options.get("tags"), list):
        options["tags"] = _normalise_tags(options["tags"])
    return options


def _normalise_alias(written: Spec) -> dict[str, Any]:
    """Give an alias one spelling. Names and resource ids have no case, and `/hostedzone/Z1` equals `Z1`."""
    alias = dict(written)
    for name in ("dnsName", "resourceID"):
        if name in alias:
            alias[name] = normalized(str(alias[name]))
    if "hostedZoneID" in alias:
        alias["hostedZoneID"] = str(alias["hostedZoneID"]).rpartition("/")[2]
    return alias


def _normalise_tags(written: Iterable[object]) -> list[str]:
    from libdnsapi.dns.presentation import split_tag  # noqa: PLC0415 — simple commands start without dnspython

    return sorted({":".join(split_tag(str(tag))) for tag in written})


def _list_set_fields(path: str, value: object) -> Iterator[tuple[str, object]]:
    """Yield the path and value of each field inside a value, unless it is off or empty."""
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from _list_set_fields(f"{path}.{name}", inner)
        return
    is_unset = value is None or value is False or value in ("", [])  # but a weight of 0 counts
    if not is_unset:
        yield path, value
