"""Has the Zones compared, and reads what their activation would do."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.activate import comparison, warnings
from kubectl_dns.commands.activate.listing import Switch, plan_switch
from kubectl_dns.objects import ledgers, reading
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.diagnosis.view import View, read_view
from kubectl_dns.shared.takeovers import comparing, folding, over_quota, survey
from kubectl_dns.shared.takeovers.folding import Note
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError
from libdnsapi.api.domains import is_below
from libdnsapi.api.meta import ObjectKey

OWNERS = "Only a Zone's owner can activate it. If you own the Zones of one namespace, name it with --namespace."
ADD_FIELD = (
    "Add `activePassive: {group: prod}` to the Zone's spec, or to the managed pipeline that creates it. Use the same "
    "group in both clusters, if the other one still runs. Then run this command again."
)
FOLLOWS = (
    "has no zone at the provider yet. It follows the other Zones of its namespace and group: once they are active "
    "here, so is it, unless another cluster has published it by then."
)
NEEDS_NO_COMMAND = (
    "is about to become active by itself. If you activate it now, no receipt of a lost cluster counts, and each "
    "takeover needs your confirmation."
)
SKIPPED_SHOWN = 5


@dataclass(frozen=True, slots=True)
class Activation:
    """The switches of the compared Zones, and what is left out."""

    switches: Sequence[Switch] = ()
    failures: Mapping[ObjectKey, str] = field(default_factory=dict)
    """Why a Zone with spec.activePassive cannot be switched."""
    unchecked: Sequence[Note] = ()
    children: Sequence[ObjectKey] = ()
    """The Zones without spec.activePassive that are below a switched one."""
    skipped: Sequence[ObjectKey] = ()
    """The other Zones without it, in the chosen namespace."""
    following: Sequence[ObjectKey] = ()
    """The failures that need no switch of their own, because their first role is still open."""

    @property
    def turns(self) -> list[str]:
        """The tokens of the Zones that are not active here."""
        return [switch.token for switch in self.switches if switch.token]

    @property
    def offers(self) -> list[Takeover]:
        """The takeovers of all Zones."""
        offers = []
        for switch in self.switches:
            offers += switch.offers
        return offers

    @property
    def is_partial(self) -> bool:
        """True if no confirmation makes the switch complete."""
        return bool(self.failures) or any(switch.is_partial for switch in self.switches)

    def list_notes(self) -> list[Note]:
        """Return the lines of the list that are no takeovers. Warnings come last."""
        notes = []
        for switch in self.switches:
            notes += switch.notes
        return sorted(notes)

    def list_zone_warnings(self) -> Iterator[Note]:
        """Yield the warnings about whole Zones. They end the list."""
        for key in self.children:
            text = f"warning: the child Zone {key} lacks spec.activePassive, so its names do not switch. Add the field."
            yield Note("child", str(key), text)
        for switch in self.switches:
            if switch.group_warning:
                yield Note("group", str(switch.key), f"warning: Zone {switch.key}: {switch.group_warning}")
            if switch.is_activating_itself:
                yield Note("automatic", str(switch.key), f"warning: Zone {switch.key} {NEEDS_NO_COMMAND}")

    def list_remarks(self, *, everything: bool, is_named: bool) -> Iterator[str]:
        """Yield what was not checked, and the Zones that do not switch. `is_named`: only one Zone was asked for."""
        yield from folding.fold_notes(self.unchecked, everything=everything)
        if self.skipped and not is_named:
            names = folding.name_some(list(map(str, self.skipped)), len(self.skipped) if everything else SKIPPED_SHOWN)
            yield f"Skipped {output.count(len(self.skipped), 'Zone')} without spec.activePassive: {names}"
        yield from self.list_failures()

    def list_failures(self) -> list[str]:
        """Return a sentence for each Zone that cannot be switched."""
        sentences = []
        for key, cause in self.failures.items():
            if key in self.following:
                sentences.append(f"Zone {key} {FOLLOWS}")
            else:
                sentences.append(f"Zone {key} is left out: {cause}")
        return sentences


def list_zones_with_roles(cluster: Cluster, namespace: str, name: str) -> list[ObjectKey]:
    """Return the named Zone, or all with spec.activePassive. Raises CommandError if there is none."""
    with _explain_refusal():
        if name:
            zones = [reading.get_object(cluster, Zone, ObjectKey(namespace, name))]
        else:
            zones = reading.list_objects(cluster, Zone, namespace)
    if not zones:
        raise CommandError("found no Zone", "Apply your manifests in this cluster, or check --namespace and --context.")
    keys = sorted(zone.key for zone in zones if zone.spec.active_passive is not None)
    if not keys:
        names = folding.name_some([str(zone.key) for zone in zones], SKIPPED_SHOWN)
        problem = f"Zone {name} lacks spec.activePassive" if name else f"no Zone has spec.activePassive: {names}"
        raise CommandError(problem, ADD_FIELD)
    return keys


def compare_and_read(
    cluster: Cluster, namespace: str, keys: list[ObjectKey], patience: float, *, replaces: bool
) -> Activation:
    """Compare these Zones with the provider, and plan their switches."""
    output.say(f"Comparing {output.count(len(keys), 'Zone')} with the provider...")
    with _explain_refusal():
        failures = comparing.compare_zones(cluster, keys, patience)
    compared = [key for key in keys if key not in failures]
    return read_activation(cluster, namespace, compared, patience, replaces=replaces, uncompared=failures)


def read_activation(
    cluster: Cluster,
    namespace: str,
    keys: Sequence[ObjectKey],
    patience: float,
    *,
    replaces: bool,
    uncompared: Mapping[ObjectKey, str] | None = None,
) -> Activation:
    """Plan the switches of these Zones, once their new RecordSets have a result."""
    failures = dict(uncompared or {})
    if not (keys or failures):
        return Activation()

    surveyed = survey.await_survey(cluster, namespace, patience, lambda found: found.uncompared.isdisjoint(keys))
    for key in surveyed.quotas.pending.intersection(keys):
        failures[key] = over_quota.PENDING

    view = read_view(cluster, namespace, None)
    requests = list(warnings.list_open_requests(view))
    ledger_of = {ledger.key: ledger for ledger in ledgers.read_ledgers(cluster, namespace)}

    # A Zone that has failed already is looked at too, because an obstacle names the cause of that failure.
    for key in sorted({*keys, *failures}):
        if obstacle := comparison.find_obstacle(cluster, view.zones.get(key), ledger_of.get(key)):
            failures[key] = obstacle

    switching = sorted(set(keys) - failures.keys())
    switches = []
    for key in switching:
        own_requests = [request for request in requests if request.zone == key]
        switches.append(plan_switch(ledger_of[key], view, own_requests, replaces=replaces))

    children, skipped = _find_zones_without_roles(view, switching, namespace)
    return Activation(
        switches=switches,
        failures=failures,
        unchecked=list(warnings.name_unchecked(view, switching)),
        children=children,
        skipped=skipped,
        following=_find_waiting_for_first_role(view, failures),
    )


def _find_zones_without_roles(
    view: View, switching: Sequence[ObjectKey], namespace: str
) -> tuple[list[ObjectKey], list[ObjectKey]]:
    """Return the Zones that lack spec.activePassive: those below a switching Zone, and the namespace's others."""
    domains = [view.zones[key].spec.domain_name for key in switching]
    children = []
    skipped = []
    for key, zone in sorted(view.zones.items()):
        if zone.spec.active_passive is not None:
            continue
        if any(is_below(zone.spec.domain_name, domain) for domain in domains):
            children.append(key)
        elif namespace in {"", key.namespace}:
            skipped.append(key)
    return children, skipped


def _find_waiting_for_first_role(view: View, failed: Iterable[ObjectKey]) -> list[ObjectKey]:
    """Return the failed Zones that become active by themselves, once the others of their group are."""
    waiting = []
    for key in failed:
        zone = view.zones.get(key)
        if zone is not None and comparison.waits_for_first_role(zone, view.zones.values()):
            waiting.append(key)
    return waiting


@contextmanager
def _explain_refusal() -> Iterator[None]:
    try:
        yield
    except RequestError as error:
        hints = [OWNERS] if error.status == FORBIDDEN else []
        raise CommandError(error.message, *hints) from error
