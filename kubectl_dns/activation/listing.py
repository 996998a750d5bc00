"""Reads the list that a person confirms."""

from collections.abc import Container
from dataclasses import dataclass, replace
from hashlib import sha256

from kubectl_dns.activation import warnings
from kubectl_dns.activation.comparison import compare_zones
from kubectl_dns.activation.switches import Switch, describe_switch, plan_switch
from kubectl_dns.client.cluster import Cluster
from kubectl_dns.explain.view import read_view
from kubectl_dns.objects import ledgers
from kubectl_dns.objects.claims import ZoneKey
from kubectl_dns.restores import survey, takeovers
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError


@dataclass(frozen=True, slots=True)
class Listing:
    """The switches of all Zones, their lines, and the sentences about what is missing from them."""

    switches: list[Switch]
    lines: list[str]
    unchecked: list[str]
    left_out: list[str]

    @property
    def code(self) -> str:
        """What a person types to confirm it. It covers every line, and each Zone's ledger and turn."""
        parts = [*self.lines, *(switch.role.get("token", "") for switch in self.switches)]
        return sha256(repr(parts).encode()).hexdigest()[: takeovers.CODE_DIGITS]

    @property
    def needs_consent(self) -> bool:
        """False if all Zones are active, and nothing can be taken over."""
        return any(switch.offers or "token" in switch.role for switch in self.switches)

    @property
    def doubtful(self) -> list[takeovers.Takeover]:
        """The takeovers that also need their own code."""
        return [offer for switch in self.switches for offer in switch.offers if offer.is_doubtful]

    def choose(self, codes: Container[str]) -> list[Switch]:
        """Return the switches without the doubtful takeovers whose codes are missing."""
        chosen = []
        for switch in self.switches:
            offers = [offer for offer in switch.offers if not offer.is_doubtful or offer.code in codes]
            chosen.append(replace(switch, offers=offers))
        return chosen

    def show(self) -> None:
        """Print the list."""
        for line in self.lines:
            output.line(line)
        for sentence in (*self.unchecked, *self.left_out):
            output.say(sentence)
        if self.doubtful:
            output.say("With --confirm, a row that needs its own confirmation takes one more, with the row's code.")


def read_listing(cluster: Cluster, namespace: str, only: ZoneKey | None, patience: float) -> Listing:
    """Compare one Zone, or those of a namespace ("" for all), and return their list."""
    zones = [cluster.get("zones", only[1], only[0])] if only else cluster.list("zones", namespace)
    if not (zones := [zone for zone in zones if "activePassive" in zone["spec"]]):
        subject = f"Zone {'/'.join(only)} lacks" if only else f"no Zone in {namespace or 'this cluster'} has"
        raise CommandError(f"{subject} spec.activePassive", "Only a Zone's owner can set it, and activate a cluster.")
    output.say(f"Comparing {output.count(len(zones), 'Zone')} with the provider...")
    obstacles = compare_zones(cluster, zones, patience)
    ready = sorted(key for key, obstacle in obstacles.items() if not obstacle)
    late = survey.settled(cluster, namespace, patience, lambda seen: seen.uncompared.isdisjoint(ready)).uncompared
    view, switches, lines = read_view(cluster, namespace, None), list[Switch](), list[str]()
    found = {ledger.key: ledger for ledger in ledgers.read(cluster, namespace)}
    for key in ready:
        if key in found and ledgers.is_in_review(found[key].unit):
            obstacles[key] = f"its restore is not finished. First run: {spell_dns('restore', namespace=key[0])}"
        elif key not in found or "activePassive" not in takeovers.zone_status(found[key]):
            obstacles[key] = f"its controller reports no role. Run: {spell_dns('check')}"
        else:
            switches.append(plan_switch(found[key], view))
            lines += describe_switch(switches[-1])
            lines += ["  warning: Some RecordSets are still pending, and may be missing here."] if key in late else []
    keys = [switch.key for switch in switches]
    lines += sorted(warnings.warn_of_sources(view, keys))
    left_out = [f"Zone {'/'.join(key)} is left out: {obstacle}" for key, obstacle in obstacles.items() if obstacle]
    return Listing(switches, lines, list(warnings.name_unchecked(view, keys)), left_out)
