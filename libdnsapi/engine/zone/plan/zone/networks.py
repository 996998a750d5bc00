"""The networks of a private zone: add those of its class, then remove those that we added earlier.

A network is stored in the state before the call that adds it, and only stored networks are removed. A round makes one
call, so records never wait for a long list. An authorized network counts as added once its account has associated it.
"""

from collections.abc import Iterable
from datetime import datetime

from libdnsapi.api.reasons import Reason
from libdnsapi.engine.adapter import Network, NetworkAction, ProviderZone, ZonePolicy
from libdnsapi.engine.zone.model.actions import ChangeNetwork
from libdnsapi.engine.zone.model.items import ConditionValue
from libdnsapi.engine.zone.model.observation import Observation, ObservedNetworks
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine.zone.model.state import UnitState
from libdnsapi.engine.zone.model.work import ZoneWork, is_shared, pause_message, paused, previewed, zone_notice
from libdnsapi.engine.zone.plan.zone.assembly import zone_unprogrammed
from libdnsapi.engine.zone.plan.zone.network_status import Difference, named, network_condition


def work_on_networks(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, zone: ProviderZone
) -> ConditionValue | None:
    """Plan the next change of a private zone's networks. Return Programmed=False if they differ from the class."""
    policy = snapshot.parameters
    if not isinstance(policy, ZonePolicy) or not (policy.networks or policy.authorized):
        return None
    if previewed(snapshot):
        return None

    observed = observation.networks
    is_known = not observed.in_doubt and observation.reading is None
    if is_shared(snapshot, observation.zone):
        _give_up_unlisted(snapshot, work, policy, zone)
    elif is_known and observed.unanswered_until is None:
        # A call without an answer may still add a network. If we had forgotten that one, nobody would remove it.
        work.state = _without_absent(work.state, policy, zone)

    difference = _compare_networks(policy, zone, observed.authorized or frozenset(), work.state)
    if difference.changes and paused(snapshot):
        message = pause_message(snapshot, f"its {snapshot.dialect.words.network}s differ and are not changed")
        return zone_unprogrammed(snapshot, Reason.PROVIDER_CHANGE_PENDING, message)

    work.wake_at = earliest(work.wake_at, _find_next_check(observed, difference, snapshot.now))
    due = next((change for change in difference.changes if _is_due(change, observed, snapshot)), None)
    if due is not None and is_known:
        work.state = with_intent(work.state, due.action, due.network)
        work.actions.append(due)
    return network_condition(snapshot, observed, difference)


def _find_next_check(observed: ObservedNetworks, difference: Difference, now: datetime) -> datetime | None:
    """Return the next time at which the networks are read again, or a failed call is repeated."""
    times = [observed.look_at, observed.unanswered_until]
    if observed.reading is not None:
        times.append(observed.reading.until)
    for change in difference.changes:
        failure = observed.failures.get(change.network)
        if failure is not None:
            times.append(failure.until)
    return min((time for time in times if time is not None and time > now), default=None)


def _compare_networks(
    policy: ZonePolicy, zone: ProviderZone, authorized: frozenset[Network], state: UnitState
) -> Difference:
    """Compare a zone and its authorizations with the class."""
    present = set(zone.networks)
    changes = []
    awaited = []
    for network in policy.networks:
        if network not in present:
            changes.append(ChangeNetwork(zone.id, NetworkAction.ASSOCIATE, network))
    for network in policy.authorized:
        if network in present:
            continue
        if network in authorized:
            awaited.append(network)
        else:
            changes.append(ChangeNetwork(zone.id, NetworkAction.AUTHORIZE, network))
    has_all_listed = not changes and not awaited

    # Only what the state has is ours to remove. A stranger's association or authorization stays.
    for network in map(Network.of, state.authorizations):
        if network not in policy.authorized:
            changes.append(ChangeNetwork(zone.id, NetworkAction.REVOKE, network))
    listed = {*policy.networks, *policy.authorized}
    unlisted = [network for network in map(Network.of, state.networks) if network in present and network not in listed]

    # An old network stays until its replacement has the zone. The last one always stays: a private zone needs one.
    removable = max(len(present) - 1, 0) if has_all_listed else 0
    for network in unlisted[:removable]:
        changes.append(ChangeNetwork(zone.id, NetworkAction.DISASSOCIATE, network))
    return Difference(changes=tuple(changes), awaited=tuple(awaited), kept=tuple(unlisted[removable:]))


def with_intent(state: UnitState, action: NetworkAction, network: Network) -> UnitState:
    """Return the state to store before a network call. A network that we associate or authorize counts as ours."""
    if action is NetworkAction.AUTHORIZE:
        state = state.model_copy(update={"authorizations": tuple(sorted({*state.authorizations, network.key}))})
    if action in (NetworkAction.ASSOCIATE, NetworkAction.AUTHORIZE):
        state = state.model_copy(update={"networks": tuple(sorted({*state.networks, network.key}))})
    return state


def _without_absent(state: UnitState, policy: ZonePolicy, zone: ProviderZone) -> UnitState:
    """Forget the networks that the ZoneClass does not list, if they are neither associated nor authorized."""
    alive = _keys((*policy.networks, *policy.authorized, *zone.networks)).union(state.authorizations)
    return state.model_copy(update={"networks": tuple(key for key in state.networks if key in alive)})


def _give_up_unlisted(snapshot: ZoneSnapshot, work: ZoneWork, policy: ZonePolicy, zone: ProviderZone) -> None:
    """Stop managing a shared zone's networks that the ZoneClass no longer lists. Other clusters may need them."""
    state = work.state
    words = snapshot.dialect.words
    listed = _keys((*policy.networks, *policy.authorized))
    existing = _keys(zone.networks).union(state.authorizations)
    if left := [Network.of(key) for key in state.networks if key in existing and key not in listed]:
        note = f"Keeping {named(snapshot, left)}, because {words.zone} {zone.id} is shared."
        work.notices.append(zone_notice(snapshot, "ExternalResourceRetained", note, words.zone_action("Retain")))
    networks = tuple(key for key in state.networks if key in listed)
    authorizations = tuple(sorted(_keys(policy.authorized).intersection(state.authorizations)))
    work.state = state.model_copy(update={"networks": networks, "authorizations": authorizations})


def _is_due(change: ChangeNetwork, observed: ObservedNetworks, snapshot: ZoneSnapshot) -> bool:
    if change.action is NetworkAction.AUTHORIZE and observed.authorized is None:
        return False  # somebody else may have authorized it
    if change.action is NetworkAction.REVOKE and observed.unanswered_until is not None:
        return False  # the authorization could arrive after its removal
    hold = observed.failures.get(change.network)
    return hold is None or hold.until <= snapshot.now


def _keys(networks: Iterable[Network]) -> frozenset[str]:
    return frozenset(network.key for network in networks)
