"""The times and limits of the controller for zones. Pure."""

from dataclasses import dataclass, field
from datetime import timedelta

from libdnsapi.engine.budget.pacing_limits import PENDING_QUIET


@dataclass(frozen=True, slots=True)
class ZoneUnitSettings:
    """The settings of the controller."""

    controller_name: str
    """This controller manages the ZoneClasses with this controllerName."""
    provider_name: str
    """The Provider that this controller implements."""
    drift_interval: timedelta = timedelta(minutes=10)
    """The time between two complete lists of a zone.

    It also limits the wait after failures that somebody must solve.
    """
    version_interval: timedelta = timedelta(seconds=30)
    """The time between two checks of a zone's version, if the provider has versions.

    A new version causes a complete list.
    """
    drift_jitter: float = 0.2
    """The maximum random part added to `drift_interval`, so that zones are not all listed at the same time."""
    change_poll_first: timedelta = timedelta(seconds=2)
    """The time from sending a change to the first poll of its state. Later waits are longer."""
    change_poll_limit: timedelta = timedelta(seconds=15)
    """The longest time between two polls of a pending change."""
    pending_quiet: timedelta = PENDING_QUIET
    """A change is reported in slices only if it has been pending for this long."""
    unconfirmed_wait: timedelta = timedelta(seconds=30)
    """How long a call without an answer may still take effect."""
    longest_call: timedelta = field(default=timedelta(), kw_only=True)
    """The timeout of calls, if it can exceed `unconfirmed_wait`. A crashed process may have just begun one."""
    read_lag: timedelta = field(default=timedelta(minutes=10), kw_only=True)
    """How long reads may show the state before a change, as a secondary DNS server does."""
    restore_lull: timedelta = timedelta(seconds=10)
    """A restored ledger counts as complete if nothing new has arrived for this long."""
    propagation: timedelta = timedelta(seconds=60)
    """The maximum time until a new zone or a change reaches all name servers, if the provider cannot be asked."""
    retry_first: timedelta = timedelta(seconds=2)
    """The first wait after a failure that may pass soon (`Recovery.SOON`). It doubles with each further failure."""
    retry_limit: timedelta = timedelta(minutes=1)
    """The longest wait after such failures."""
    later_first: timedelta = timedelta(minutes=1)
    """The first wait after other failures (`Recovery.LATER`). It doubles up to `drift_interval`."""
    deletion_window: timedelta = timedelta(minutes=10)
    """The period in which the guard against mass deletion counts."""
    max_delete_count: int = 100
    """The number of deletions in this period above which further ones may be held. 0 turns the guard off."""
    max_delete_percent: int = 50
    """The percentage of managed record sets that must also be exceeded before deletions are held.

    0 turns the guard off.
    """
    state_limit: int = 512 * 1024
    """The maximum size of the pending changes in the ZoneUnit, in bytes.

    It is enough for more than 15,000 record sets.
    """
    cluster_name: str = field(default="", kw_only=True)
    """What an active cluster calls itself, for people."""
