"""What a follower's own RecordSet may replace, and whether it answers like a record that cannot be copied."""

from collections.abc import Iterable, Sequence
from hashlib import sha256
from typing import NamedTuple

from libdnsapi.api._providers import is_standby
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import ObjectKey
from libdnsapi.contract._follower_copies import HOST_TYPES, Original, ZonePair, alias_target
from libdnsapi.dns._other_zones import ZoneVisibility, visibility_of
from libdnsapi.dns.records import canonical_values

_NAMED = 4


class Mismatch(NamedTuple):
    """Overrides are not known to answer like their original."""

    token: str
    """The value of the annotation that accepts them. It changes with the originals' targets."""
    is_certain: bool
    """False if the answers may be the same, as for an alias and fixed addresses."""


def can_replace(override: str, original: str) -> bool:
    """Return True if a record of the first type serves the clients of the second."""
    return override == original or {override, original} <= HOST_TYPES


def describe_removal(type_: str, records: Iterable[tuple[str, ObjectKey]]) -> str:
    """Return the refusal of an override that excludes these types and RecordSets, and cannot replace them."""
    found = [f"{other} (RecordSet {key})" for other, key in sorted(set(records))]
    named = ", ".join(found[:_NAMED]) + " and more" * bool(found[_NAMED:])
    way = "Use A and AAAA records instead" if type_ == RecordType.CNAME else "Override those first"
    return f"This {type_} would remove records from the follower: {named}. {way}, or remove them at the leader."


def find_mismatch(
    pair: ZonePair, original: Original, at_name: Sequence[Original], overrides: Sequence[Original], accepted: set[str]
) -> Mismatch | None:
    """Compare overrides with an original that cannot be copied. `accepted` has the tokens in their annotations."""
    theirs = _targets(pair.written_for.name, [one for one in at_name if one.type is original.type])
    ours = _targets(pair.provider.name, overrides)
    replaced = {one.type for one in at_name} & HOST_TYPES if original.type in HOST_TYPES else {original.type}
    groups = ([one for one in at_name if one.type is type_] for type_ in replaced)
    targets = sorted({each for group in groups for each in _targets(pair.written_for.name, group)})
    token = "t" + sha256(repr(targets).encode()).hexdigest()[:11]  # YAML must not read it as a number
    if original.type is RecordType.A:  # this prefix of AWS's load balancers only adds IPv6
        ours, theirs = ({(kind, one.removeprefix("dualstack.")) for kind, one in side} for side in (ours, theirs))
    is_same = ours <= theirs if original.set_identifier else ours == theirs
    if is_same or token in accepted or visibility_of(pair.follower) is ZoneVisibility.PRIVATE:
        return None
    is_comparable = {kind for kind, _ in ours} == {kind for kind, _ in theirs} != {"resource"}
    return Mismatch(token, (is_comparable or bool(accepted)) and not (original.options or {}).get("proxied"))


def _targets(provider: str, group: Sequence[Original]) -> set[tuple[str, str]]:
    """Return the kinds and values that clients get while all members of a group are healthy."""
    found = set[tuple[str, str]]()
    for one in [one for one in group if not is_standby(provider, one.options)] or group:
        alias = (one.options or {}).get("alias")
        if host := one.cname.target if one.cname else alias_target(one):
            found.add(("host", host))
        elif isinstance(alias, dict):
            found.add(("resource", str(alias.get("resourceID")).lower()))
        else:
            found.update(("value", str(value)) for value in canonical_values(one.type, one))
    return found
