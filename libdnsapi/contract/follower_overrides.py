"""What a follower's own RecordSet may replace, and whether it answers like a record that cannot be copied."""

from collections.abc import Iterable, Sequence
from hashlib import sha256
from typing import NamedTuple

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.provider_table import is_standby
from libdnsapi.contract.content import read_content
from libdnsapi.contract.follower_copies import HOST_TYPES, Original, ZonePair
from libdnsapi.dns.records import canonical_values
from libdnsapi.rules.zones.other_zones import ZoneVisibility, visibility_of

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
    named = ", ".join(found[:_NAMED])
    if len(found) > _NAMED:
        named += " and more"
    way = "Use A and AAAA records instead" if type_ == RecordType.CNAME else "Override those first"
    return f"This {type_} would remove records from the follower: {named}. {way}, or remove them at the leader."


def find_mismatch(
    pair: ZonePair, original: Original, at_name: Sequence[Original], overrides: Sequence[Original], accepted: set[str]
) -> Mismatch | None:
    """Compare overrides with an original that cannot be copied. `accepted` has the tokens in their annotations."""
    theirs = _targets(pair.written_for.name, _select_type(at_name, original.type))
    ours = _targets(pair.provider.name, overrides)
    if original.type is RecordType.A:
        theirs = _strip_dualstack(theirs)
        ours = _strip_dualstack(ours)

    # A client of a routing group gets only some of its values, so the overrides need not have all.
    is_same = ours <= theirs if original.set_identifier else ours == theirs
    if is_same:
        return None
    token = _compute_token(pair, original, at_name)
    if token in accepted:
        return None
    if visibility_of(pair.follower) is ZoneVisibility.PRIVATE:
        return None  # a private follower is there to give other answers, such as an internal address

    if (original.options or {}).get("proxied"):  # clients get the proxy's addresses, which the override may have
        return Mismatch(token, is_certain=False)
    # An annotation with another token means that the original's targets have changed since somebody accepted them.
    return Mismatch(token, is_certain=bool(accepted) or _are_comparable(ours, theirs))


def _select_type(originals: Sequence[Original], type_: RecordType) -> list[Original]:
    return [original for original in originals if original.type is type_]


def _strip_dualstack(targets: set[tuple[str, str]]) -> set[tuple[str, str]]:
    """Remove the prefix of AWS's load balancers that only adds IPv6."""
    return {(kind, value.removeprefix("dualstack.")) for kind, value in targets}


def _compute_token(pair: ZonePair, original: Original, at_name: Sequence[Original]) -> str:
    """Return a hash of the targets of all originals that the same overrides replace."""
    if original.type in HOST_TYPES:
        replaced_types = {other.type for other in at_name} & HOST_TYPES
    else:
        replaced_types = {original.type}
    targets: set[tuple[str, str]] = set()
    for type_ in replaced_types:
        targets |= _targets(pair.written_for.name, _select_type(at_name, type_))
    return "t" + sha256(repr(sorted(targets)).encode()).hexdigest()[:11]  # YAML must not read it as a number


def _are_comparable(ours: set[tuple[str, str]], theirs: set[tuple[str, str]]) -> bool:
    """Return True if other targets mean other answers. No host is resolved, and Azure's resources are not read."""
    our_kinds = {kind for kind, _ in ours}
    their_kinds = {kind for kind, _ in theirs}
    return our_kinds == their_kinds and their_kinds != {"resource"}


def _targets(provider: str, group: Sequence[Original]) -> set[tuple[str, str]]:
    """Return the kinds and values that clients get while all members of a group are healthy."""
    serving = [member for member in group if not is_standby(provider, member.options)]
    found = set[tuple[str, str]]()
    for member in serving or group:
        host = read_content(member.to_json()).host
        alias = (member.options or {}).get("alias")
        if host:
            found.add(("host", host))
        elif isinstance(alias, dict):
            found.add(("resource", str(alias.get("resourceID")).lower()))
        else:
            found.update(("value", str(value)) for value in canonical_values(member.type, member))
    return found
