"""What the objects of a story ask for: its source objects, or its hand-written RecordSets."""

from collections.abc import Sequence
from typing import Protocol

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.simulation.judge.objects import condition
from tests.simulation.judge.resolver import Served, is_within
from tests.simulation.reports.truth import Ask, Heard, Truth, compare
from tests.simulation.sources.judge import SourcesJudge
from tests.simulation.sources.world import SourcesWorld
from tests.simulation.world.records import DOMAIN, alias_target
from tests.simulation.world.world import World


class Askers(Protocol):
    def list_asks(self) -> list[Ask]: ...

    def compare(self, ask: Ask, asks: Sequence[Ask]) -> Heard: ...

    def is_left_out(self, ask: Ask) -> bool:
        """Return True if somebody has chosen that dnsapi does not publish the name."""

    def lacks_pipeline(self, ask: Ask) -> bool: ...

    def has_our_record(self, ask: Ask, heard: Heard) -> bool:
        """Return True if the name answers from a record that dnsapi once wrote for this object."""

    def has_record_set(self, ask: Ask) -> bool:
        """Return True if the object has a RecordSet at the name that is not deleted."""

    def must_delete(self, ask: Ask) -> bool:
        """Return True if the RecordSet of a name that is no longer asked for should go, and has not."""


class SourceObjects:
    """Reads the objects as if there were no pipeline. With an inside view, a name has an ask for each view."""

    def __init__(self, world: SourcesWorld) -> None:
        self._world = world

    def list_asks(self) -> list[Ask]:
        asks = []
        for judge in self._world.judges:
            asks += [Ask(*wish[:6], is_inside=judge.view.is_inside) for wish in judge.objects.list_unfiltered()]
        return asks

    def _find_judge(self, ask: Ask) -> SourcesJudge:
        return self._world.judges[ask.is_inside]

    def compare(self, ask: Ask, asks: Sequence[Ask]) -> Heard:
        child = self._world.child
        in_view = [other for other in asks if other.is_inside == ask.is_inside]
        heard = compare(self._find_judge(ask).zones, child.domain if child.vpcs else "", ask, in_view)
        if heard.truth is Truth.NONE and not ask.targets and self._answers_in_other_view(ask):
            return Heard(Truth.OPEN)  # only its next address will show which views are meant
        if heard.truth is Truth.OTHER and _leaves_inside_to_others(ask, heard, in_view):
            return Heard(Truth.OPEN, heard.records)
        return heard

    def _answers_in_other_view(self, ask: Ask) -> bool:
        others = (judge for judge in self._world.judges if judge.view.is_inside != ask.is_inside)
        return any(compare(judge.zones, "", ask, []).records for judge in others)

    def is_left_out(self, ask: Ask) -> bool:
        objects = self._find_judge(ask).objects
        label = f"tier={objects.find(ask.kind, ask.namespace, ask.name)['metadata']['labels']['tier']}"
        for pipeline in objects.moments[-1].pipelines:
            spec = pipeline["spec"]
            is_excluded = any(is_within(ask.host, name) for name in spec["domainFilter"]["exclude"])
            is_selected = ask.namespace in spec.get("namespaces", [ask.namespace])
            if is_excluded or not is_selected or spec.get("labelFilter", label) != label:
                return True
        return False

    def lacks_pipeline(self, ask: Ask) -> bool:
        moment = self._find_judge(ask).objects.moments[-1]
        is_selected = any(wish.selected for wish in moment.wishes if wish.source == ask.source)
        return not is_selected or not moment.policies(ask.namespace, ask.host) or moment.is_cut_off(ask.host)

    def has_our_record(self, ask: Ask, heard: Heard) -> bool:
        judge = self._find_judge(ask)
        ours = {record.key for record in heard.records - judge.strangers - judge.marked}
        made = [each for each in judge.published.at(ask.host) if each.key in ours and each.comes_from(ask.source)]
        made = [each for each in made if not heard.records.isdisjoint(judge.zones[each.domain].records.values())]
        reasons = [condition(each.document.get("status", {}), "Accepted")["reason"] for each in made]
        return any(reason != "RecordSetConflict" for reason in reasons)

    def has_record_set(self, ask: Ask) -> bool:
        return self._find_judge(ask).published.has(ask)

    def must_delete(self, ask: Ask) -> bool:
        judge = self._find_judge(ask)
        is_synced = judge.objects.moments[-1].policies(ask.namespace, ask.host) == ["sync"]
        is_orphan = any(made.is_orphan for made in judge.published.at(ask.host) if made.comes_from(ask.source))
        return is_synced and not is_orphan and ask.kind not in judge.objects.removed_kinds and self.has_record_set(ask)


def _leaves_inside_to_others(ask: Ask, heard: Heard, in_view: Sequence[Ask]) -> bool:
    """An object with only public targets is meant for outside, if its namespace gives the name a private address."""
    private = set()
    for other in in_view:
        if (other.namespace, other.host) == (ask.namespace, ask.host):
            private.update(target for target in other.targets if target.startswith("10."))
    return ask.is_inside and private.isdisjoint(ask.targets) and bool(heard.targets) and heard.targets <= private


class RecordSets:
    """Reads the RecordSets of the first zone."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._objects = world.judge.objects

    def list_asks(self) -> list[Ask]:
        asks = []
        for claim in self._objects.claims.values():
            if claim.deleting:
                continue
            values = claim.values[max(claim.values)]
            targets = tuple(alias_target(claim.wanted._replace(value=value)) or value for value in values)
            name, type_, member = claim.key
            asks.append(Ask(RECORD_SETS.kind, claim.namespace, claim.name, name, targets, member, type_))
        return asks

    def compare(self, ask: Ask, asks: Sequence[Ask]) -> Heard:
        zone = self._world.zone
        return compare({DOMAIN: Served(zone.name_servers, zone.records)}, "", ask, asks)

    def is_left_out(self, ask: Ask) -> bool:
        claim = self._objects.claims[ask.namespace, ask.name]
        return claim.is_preview or claim.is_passive

    def lacks_pipeline(self, ask: Ask) -> bool:
        del ask
        return False

    def has_our_record(self, ask: Ask, heard: Heard) -> bool:
        ownership = self._world.judge.ownership
        for record in heard.records:
            owners = ownership.owners[record.key] if record.id in ownership.ours else ()
            if any((owner.namespace, owner.name) == (ask.namespace, ask.name) for owner in owners):
                return True
        return False

    def has_record_set(self, ask: Ask) -> bool:
        del ask
        return True

    def must_delete(self, ask: Ask) -> bool:
        """A deleted RecordSet shows by itself that it stays."""
        del ask
        return False
