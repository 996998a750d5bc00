"""The networks of a private zone: add those of its class, then remove those that we added earlier.

A network is stored in the state before the call that adds it, and only stored networks are removed. A round makes one
call, so records never wait for a long list. An authorized network counts as added once its account has associated it.
"""

from collections.abc import Iterable

from libdnsapi.api.reasons import Reason
from libdnsapi.engine._zone.model.actions import ChangeNetwork
from libdnsapi.engine._zone.model.items import ConditionValue
from libdnsapi.engine._zone.model.observation import Observation, ObservedNetworks
from libdnsapi.engine._zone.model.snapshot import ZoneSnapshot, earliest
from libdnsapi.engine._zone.model.state import UnitState
from libdnsapi.engine._zone.model.work import ZoneWork, is_shared, pause_message, paused, previewed, zone_notice
from libdnsapi.engine._zone.plan.zone.assembly import zone_unprogrammed
from libdnsapi.engine._zone.plan.zone.network_status import Difference, named, network_condition
from libdnsapi.engine.adapter import Network, NetworkAction, ProviderZone, ZonePolicy


def work_on_networks(
    snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork, zone: ProviderZone
) -> ConditionValue | None:
    """Plan the next change of a private zone's networks. Return Programmed=False if they differ from the class."""
    policy, observed = snapshot.parameters, observation.networks
    if not isinstance(policy, ZonePolicy) or not (policy.networks or policy.authorized) or previewed(snapshot):
        return None
    is_known = not observed.in_doubt and observation.reading is None
    if is_shared(snapshot, observation.zone):
        _give_up_unlisted(snapshot, work, policy, zone)
    elif is_known and observed.unanswered_until is None:
        work.state = _without_absent(work.state, policy, zone)
    found = difference(policy, zone, observed.authorized or frozenset(), work.state)
    if found.changes and paused(snapshot):
        message = pause_message(snapshot, f"its {snapshot.dialect.words.network}s differ and are not changed")
        return zone_unprogrammed(snapshot, Reason.PROVIDER_CHANGE_PENDING, message)
    holds = (observed.failures.get(change.network) for change in found.changes)
    times = (
        observed.look_at,
        observed.unanswered_until,
        *(hold.until for hold in (observed.reading, *holds) if hold is not None),
    )
    work.wake_at = earliest(work.wake_at, *(time for time in times if time is not None and time > snapshot.now))
    due = next((change for change in found.changes if _is_due(change, observed, snapshot)), None)
    if due is not None and is_known:
        work.state = with_intent(work.state, due.action, due.network)
        work.actions.append(due)
    return network_condition(snapshot, observed, found)


def difference(policy: ZonePolicy, zone: ProviderZone, authorized: frozenset[Network], state: UnitState) -> Difference:
    """Compare a zone and its authorizations with the class."""
    present, listed = set(zone.networks), {*policy.networks, *policy.authorized}
    missing = [network for network in policy.authorized if network not in present]
    additions = [
        *((NetworkAction.ASSOCIATE, network) for network in policy.networks if network not in present),
        *((NetworkAction.AUTHORIZE, network) for network in missing if network not in authorized),
    ]
    revoked = [network for network in map(Network.of, state.authorizations) if network not in policy.authorized]
    unlisted = [network for network in map(Network.of, state.networks) if network in present and network not in listed]
    going = [] if additions or missing else unlisted[: max(len(present) - 1, 0)]
    steps = (
        *additions,
        *((NetworkAction.REVOKE, network) for network in revoked),
        *((NetworkAction.DISASSOCIATE, network) for network in going),
    )
    return Difference(
        changes=tuple(ChangeNetwork(zone.id, action, network) for action, network in steps),
        awaited=tuple(network for network in missing if network in authorized),
        kept=tuple(unlisted[len(going) :]),
    )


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
    state, words, listed = work.state, snapshot.dialect.words, _keys((*policy.networks, *policy.authorized))
    standing = _keys(zone.networks).union(state.authorizations)
    if left := [Network.of(key) for key in state.networks if key in standing and key not in listed]:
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
