"""What a private zone's status says about its networks."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from libdnsapi.api.reasons import Reason
from libdnsapi.engine.adapter import Network, NetworkAction
from libdnsapi.engine.failures import consequence_of, failure_message
from libdnsapi.engine.zone.model.actions import ChangeNetwork
from libdnsapi.engine.zone.model.items import ConditionValue
from libdnsapi.engine.zone.model.observation import ObservedNetworks
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.plan.zone.assembly import zone_unprogrammed

_SHOWN = 5
"""How many networks a message names."""
_DONE = {
    NetworkAction.ASSOCIATE: "associated",
    NetworkAction.DISASSOCIATE: "disassociated",
    NetworkAction.AUTHORIZE: "authorized",
    NetworkAction.REVOKE: "deauthorized",
}


class Difference(NamedTuple):
    """How the zone differs from its class."""

    changes: tuple[ChangeNetwork, ...]
    """The calls that are needed, additions first."""
    awaited: tuple[Network, ...]
    """Authorized networks that their accounts have not associated yet."""
    kept: tuple[Network, ...]
    """Our networks that the class no longer lists. They stay until all listed ones are associated."""


def network_condition(snapshot: ZoneSnapshot, observed: ObservedNetworks, found: Difference) -> ConditionValue | None:
    """Return Programmed=False with all remaining differences, or None if the zone matches its class."""
    problems = list(_problems(snapshot, observed, found))
    return zone_unprogrammed(snapshot, problems[0][0], " ".join(text for _, text in problems)) if problems else None


def named(snapshot: ZoneSnapshot, networks: Sequence[Network]) -> str:
    """Return some networks for a message, such as `VPC vpc-1 (eu-west-1)`."""
    shown = ", ".join(
        f"{network.id} ({network.region})" if network.region else network.id for network in networks[:_SHOWN]
    )
    more = f" and {len(networks) - _SHOWN} more" if len(networks) > _SHOWN else ""
    return f"{snapshot.dialect.words.network}{'s' if len(networks) > 1 else ''} {shown}{more}"


def _problems(snapshot: ZoneSnapshot, observed: ObservedNetworks, found: Difference) -> Iterator[tuple[Reason, str]]:
    word = snapshot.dialect.words.network
    failed = [change for change in found.changes if change.network in observed.failures]
    if failed:
        first, *others = failed
        error = observed.failures[first.network].error
        text = f"The {named(snapshot, [first.network])} could not be {_DONE[first.action]}: {failure_message(error)}."
        also = f" Also failed: {named(snapshot, [change.network for change in others])}." if others else ""
        yield consequence_of(error).reason, text + also
    elif found.changes and observed.reading is not None:
        error = observed.reading.error
        yield consequence_of(error).reason, f"The {word}s could not be read: {failure_message(error)}."
    elif found.changes:
        yield Reason.PROVIDER_CHANGE_PENDING, f"The {word}s of the {snapshot.dialect.words.zone} are being changed."
    if found.kept:
        yield Reason.PROVIDER_CHANGE_PENDING, f"Keeping {named(snapshot, found.kept)} until the new ones are added."
    if found.awaited:
        yield Reason.PROVIDER_CHANGE_PENDING, _awaited(snapshot, found.awaited)


def _awaited(snapshot: ZoneSnapshot, networks: Sequence[Network]) -> str:
    dialect = snapshot.dialect
    text = f"Waiting for another {dialect.words.account} to associate {named(snapshot, networks)}."
    command = dialect.association_command(snapshot.state.zone_id, networks[0])
    if not command:
        return text
    return f"{text} {'Its owner runs' if len(networks) == 1 else 'Each owner runs a command like'}: {command}"
